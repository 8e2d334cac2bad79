// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.sync.configs;

import io.kmirrord.statetopic.kafka.Answers;
import io.kmirrord.statetopic.kafka.Problems;
import io.kmirrord.statetopic.kafka.Topics;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * Accesses topic or group configs through Kafka's Admin client, in batches.
 *
 * @param admin created or supplied for each request; not closed here
 * @param type of the resources
 * @param overridden whether to read the defaults that a resource overrides, which almost doubles each response; otherwise they are empty
 */
public record AdminConfigs(Supplier<CompletableFuture<Admin>> admin, ConfigResource.Type type, boolean overridden)
        implements ClusterConfigs {
    private static final int AT_ONCE = 200;
    private static final Set<ConfigEntry.ConfigSource> OWN =
            Set.of(ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG, ConfigEntry.ConfigSource.DYNAMIC_GROUP_CONFIG);

    /** For topics. */
    public AdminConfigs(Supplier<CompletableFuture<Admin>> admin) {
        this(admin, ConfigResource.Type.TOPIC, true);
    }

    @Override
    public CompletableFuture<Map<String, ConfigAnswer>> read(Set<String> topics) {
        return inParts(
                List.copyOf(topics), new HashMap<>(), some -> admin.get().thenCompose(made -> describe(made, some)));
    }

    @Override
    public CompletableFuture<Map<String, ConfigRefusal>> alter(Map<String, ConfigChange> changes) {
        return inParts(
                List.copyOf(changes.keySet()),
                new HashMap<>(),
                some -> admin.get().thenCompose(made -> safely(made, some, changes)));
    }

    /**
     * Omits harmful changes: each change of min.insync.replicas makes the controller forget which replicas may lead a partition that has
     * none in sync (KIP-966), and it would stay without a leader permanently.
     */
    private CompletableFuture<Map<String, ConfigRefusal>> safely(
            Admin admin, List<String> topics, Map<String, ConfigChange> changes) {
        Set<String> delicate = topics.stream()
                .filter(topic -> Objects.requireNonNull(changes.get(topic)).concerns(MinInSyncRules.KEY))
                .collect(Collectors.toSet());
        if (delicate.isEmpty()) {
            return change(admin, topics, changes);
        }
        return Topics.describeEach(admin, delicate, new DescribeTopicsOptions()).thenCompose(described -> {
            Map<String, ConfigRefusal> held = new HashMap<>();
            described
                    .failed()
                    .forEach((topic, problem) -> held.put(
                            topic,
                            new ConfigRefusal(
                                    ConfigRefusal.Kind.NOT_NOW,
                                    MinInSyncRules.KEY + " is not changed while the topic's leaders are unknown: "
                                            + Problems.text(problem))));
            described.found().values().stream()
                    .filter(topic -> topic.partitions().stream().anyMatch(partition -> partition.leader() == null))
                    .forEach(topic -> held.put(
                            topic.name(),
                            new ConfigRefusal(
                                    ConfigRefusal.Kind.NOT_NOW,
                                    MinInSyncRules.KEY
                                            + " is changed once every partition of the topic has a leader")));
            List<String> rest =
                    topics.stream().filter(topic -> !held.containsKey(topic)).toList();
            return change(admin, rest, changes).thenApply(refused -> {
                held.putAll(refused);
                return held;
            });
        });
    }

    /** Sends the requests sequentially. */
    private static <V> CompletableFuture<Map<String, V>> inParts(
            List<String> topics, Map<String, V> sum, Function<List<String>, CompletableFuture<Map<String, V>>> ask) {
        if (topics.isEmpty()) {
            return CompletableFuture.completedFuture(sum);
        }
        int end = Math.min(AT_ONCE, topics.size());
        return ask.apply(topics.subList(0, end)).thenCompose(some -> {
            sum.putAll(some);
            return inParts(topics.subList(end, topics.size()), sum, ask);
        });
    }

    private CompletableFuture<Map<String, ConfigAnswer>> describe(Admin admin, List<String> topics) {
        Map<ConfigResource, KafkaFuture<Config>> requested = admin.describeConfigs(
                        resources(topics), new DescribeConfigsOptions().includeSynonyms(overridden))
                .values();
        return answers(
                requested,
                config -> Optional.of(new ConfigAnswer(configs(config), null)),
                refusal -> new ConfigAnswer(null, refusal));
    }

    private CompletableFuture<Map<String, ConfigRefusal>> change(
            Admin admin, List<String> topics, Map<String, ConfigChange> changes) {
        Map<ConfigResource, Collection<AlterConfigOp>> wanted = new HashMap<>();
        resources(topics).forEach(resource -> {
            ConfigChange change = changes.get(resource.name());
            List<AlterConfigOp> operations = new ArrayList<>();
            if (change != null) {
                change.set()
                        .forEach((key, value) -> operations.add(
                                new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET)));
                change.removed()
                        .forEach(key -> operations.add(
                                new AlterConfigOp(new ConfigEntry(key, ""), AlterConfigOp.OpType.DELETE)));
            }
            wanted.put(resource, operations);
        });
        return answers(admin.incrementalAlterConfigs(wanted).values(), done -> Optional.empty(), refusal -> refusal);
    }

    private List<ConfigResource> resources(List<String> topics) {
        return topics.stream().map(topic -> new ConfigResource(type, topic)).toList();
    }

    /** Waits for all results; an error that is not specific to a topic fails the whole call. */
    private static <T, V> CompletableFuture<Map<String, V>> answers(
            Map<ConfigResource, KafkaFuture<T>> requested,
            Function<T, Optional<V>> answered,
            Function<ConfigRefusal, V> refused) {
        Map<String, CompletableFuture<Optional<V>>> answers = new HashMap<>();
        requested.forEach((resource, future) ->
                answers.put(resource.name(), Answers.future(future).handle((value, problem) -> {
                    if (problem == null) {
                        return answered.apply(value);
                    }
                    Throwable cause = Problems.unwrap(problem);
                    ConfigRefusal.Kind kind = kind(cause).orElseThrow(() -> new CompletionException(cause));
                    return Optional.of(refused.apply(new ConfigRefusal(kind, Problems.text(cause))));
                })));
        return CompletableFuture.allOf(answers.values().toArray(new CompletableFuture<?>[0]))
                .thenApply(nothing -> {
                    Map<String, V> found = new HashMap<>();
                    answers.forEach((topic, answer) -> answer.join().ifPresent(value -> found.put(topic, value)));
                    return found;
                });
    }

    private static Optional<ConfigRefusal.Kind> kind(Throwable cause) {
        if (cause instanceof AuthorizationException) {
            return Optional.of(ConfigRefusal.Kind.DENIED);
        }
        if (cause instanceof UnknownTopicOrPartitionException || cause instanceof InvalidTopicException) {
            return Optional.of(ConfigRefusal.Kind.MISSING);
        }
        return Problems.isOfOneItem(cause) ? Optional.of(ConfigRefusal.Kind.INVALID) : Optional.empty();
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
