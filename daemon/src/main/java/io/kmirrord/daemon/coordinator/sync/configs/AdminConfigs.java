// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.configs;

import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.statetopic.cluster.Cluster;
import io.kmirrord.statetopic.cluster.Results;
import io.kmirrord.statetopic.kafka.Problems;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * Accesses topic or group configs through Kafka's Admin client, in batches.
 *
 * @param cluster created or supplied for each request; not closed here
 * @param type of the resources
 * @param overridden whether to read the defaults that a resource overrides, which almost doubles each response; otherwise they are empty
 */
public record AdminConfigs(Supplier<Cluster> cluster, ConfigResource.Type type, boolean overridden)
        implements ClusterConfigs {
    private static final int AT_ONCE = 200;
    private static final Set<ConfigEntry.ConfigSource> OWN =
            Set.of(ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG, ConfigEntry.ConfigSource.DYNAMIC_GROUP_CONFIG);

    /** For topics. */
    public AdminConfigs(Supplier<Cluster> cluster) {
        this(cluster, ConfigResource.Type.TOPIC, true);
    }

    @Override
    public Map<String, ConfigAnswer> read(Set<String> topics) {
        Map<String, ConfigAnswer> answers = new HashMap<>();
        for (List<String> some : Cluster.parts(topics, AT_ONCE)) {
            Cluster client = cluster.get();
            List<ConfigResource> resources =
                    some.stream().map(topic -> new ConfigResource(type, topic)).toList();
            Results<ConfigResource, Config> read = client.each(
                    "reading configs",
                    client.admin()
                            .describeConfigs(resources, new DescribeConfigsOptions().includeSynonyms(overridden))
                            .values());
            read.found().forEach((topic, config) -> answers.put(topic.name(), new ConfigAnswer(configs(config), null)));
            read.failed()
                    .forEach((topic, problem) -> answers.put(topic.name(), new ConfigAnswer(null, refusal(problem))));
        }
        return answers;
    }

    @Override
    public Map<String, ConfigRefusal> alter(Map<String, ConfigChange> changes) {
        Map<String, ConfigRefusal> refused = new HashMap<>();
        for (List<Map.Entry<String, ConfigChange>> some : Cluster.parts(changes.entrySet(), AT_ONCE)) {
            Cluster client = cluster.get();
            refused.putAll(harmful(client, some));
            Map<ConfigResource, Collection<AlterConfigOp>> wanted = some.stream()
                    .filter(change -> !refused.containsKey(change.getKey()))
                    .collect(Collectors.toMap(
                            change -> new ConfigResource(type, change.getKey()),
                            change -> operations(change.getValue())));
            client.each(
                            "changing configs",
                            client.admin().incrementalAlterConfigs(wanted).values())
                    .failed()
                    .forEach((topic, problem) -> refused.put(topic.name(), refusal(problem)));
        }
        return refused;
    }

    /**
     * Finds harmful changes: each change of min.insync.replicas makes the controller forget which replicas may lead a partition that has
     * none in sync (KIP-966), and it would stay without a leader permanently.
     */
    private static Map<String, ConfigRefusal> harmful(Cluster client, List<Map.Entry<String, ConfigChange>> changes) {
        Results<String, TopicDescription> described = client.topics(changes.stream()
                .filter(change -> change.getValue().concerns(MinInSyncRules.KEY))
                .map(Map.Entry::getKey)
                .toList());
        Map<String, ConfigRefusal> held = new HashMap<>();
        described
                .failed()
                .forEach((topic, problem) -> held.put(
                        topic,
                        notNow("is not changed while the topic's leaders are unknown: " + Problems.text(problem))));
        described.found().values().stream()
                .filter(topic -> topic.partitions().stream().anyMatch(partition -> partition.leader() == null))
                .forEach(topic ->
                        held.put(topic.name(), notNow("is changed once every partition of the topic has a leader")));
        return held;
    }

    private static ConfigRefusal notNow(String why) {
        return new ConfigRefusal(ConfigRefusal.Kind.NOT_NOW, MinInSyncRules.KEY + " " + why);
    }

    private static List<AlterConfigOp> operations(ConfigChange change) {
        List<AlterConfigOp> operations = new ArrayList<>();
        change.set()
                .forEach((key, value) ->
                        operations.add(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET)));
        change.removed()
                .forEach(key ->
                        operations.add(new AlterConfigOp(new ConfigEntry(key, ""), AlterConfigOp.OpType.DELETE)));
        return operations;
    }

    /** An error that is not specific to a topic fails the whole call. */
    private static ConfigRefusal refusal(Throwable cause) {
        ConfigRefusal.Kind kind = switch (cause) {
            case AuthorizationException _ -> ConfigRefusal.Kind.DENIED;
            case UnknownTopicOrPartitionException _, InvalidTopicException _ -> ConfigRefusal.Kind.MISSING;
            case Throwable _ when Problems.isOfOneItem(cause) -> ConfigRefusal.Kind.INVALID;
            default -> throw Calls.failure("accessing configs", cause);
        };
        return new ConfigRefusal(kind, Problems.text(cause));
    }

    private static TopicConfigs configs(Config config) {
        Map<String, String> own = new HashMap<>();
        Map<String, String> inherited = new HashMap<>();
        for (ConfigEntry entry : config.entries()) {
            String value = entry.value();
            if (!OWN.contains(entry.source())) {
                inherited.put(entry.name(), value == null ? "" : value);
                continue;
            }
            inherited.put(entry.name(), inherited(entry));
            if (value != null) {
                own.put(entry.name(), value);
            }
        }
        return new TopicConfigs(own, inherited);
    }

    private static String inherited(ConfigEntry entry) {
        for (ConfigEntry.ConfigSynonym synonym : entry.synonyms()) {
            if (!OWN.contains(synonym.source()) && synonym.value() != null) {
                return synonym.value();
            }
        }
        return "";
    }
}
