// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.cluster;

import io.kmirrord.model.brokers.BrokerConfig;
import io.kmirrord.model.brokers.FeatureLevel;
import io.kmirrord.model.brokers.GroupFeature;
import io.kmirrord.statetopic.kafka.Problems;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.FeatureMetadata;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsResult;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads broker settings through Kafka's Admin client.
 *
 * @param cluster created or supplied for each request; not closed here
 */
public record AdminBrokers(Supplier<Cluster> cluster) implements ClusterBrokers {
    private static final Logger LOG = LoggerFactory.getLogger(AdminBrokers.class);
    /** Shorter than the callers' limits, so that a silent broker does not cost them the other responses. */
    private static final Duration BROKER_TIMEOUT = Duration.ofSeconds(10);

    private static final String DEAD_LETTER_TOPIC = "errors.deadletterqueue.topic.name";

    @Override
    public Map<Integer, Map<String, BrokerConfig>> configs() {
        Cluster client = cluster.get();
        List<ConfigResource> brokers = client.brokers().stream()
                .map(broker -> new ConfigResource(ConfigResource.Type.BROKER, broker.idString()))
                .toList();
        Map<Integer, Map<String, BrokerConfig>> found = new TreeMap<>();
        readable(client, "configs", client.within(BROKER_TIMEOUT).configs(brokers))
                .forEach((broker, config) -> found.put(
                        Integer.valueOf(broker.name()),
                        config.entries().stream().collect(Collectors.toMap(ConfigEntry::name, AdminBrokers::config))));
        return found;
    }

    private static BrokerConfig config(ConfigEntry entry) {
        BrokerConfig.Origin origin = switch (entry.source()) {
            case DEFAULT_CONFIG -> BrokerConfig.Origin.DEFAULT;
            case DYNAMIC_DEFAULT_BROKER_CONFIG -> BrokerConfig.Origin.CLUSTER;
            case DYNAMIC_BROKER_CONFIG -> BrokerConfig.Origin.BROKER;
            default -> BrokerConfig.Origin.FILE;
        };
        return new BrokerConfig(
                Objects.requireNonNullElse(entry.value(), ""),
                entry.isSensitive() && origin != BrokerConfig.Origin.DEFAULT,
                origin);
    }

    @Override
    public Set<String> hiddenTopics(Set<String> names) {
        Cluster client = cluster.get();
        return client.require(
                        "describing topics",
                        client.topics(names),
                        problem -> !(problem instanceof AuthorizationException))
                .failed()
                .keySet();
    }

    @Override
    public Map<String, Integer> runningReplicas(Set<String> topics) {
        Cluster client = cluster.get();
        List<Integer> brokers = client.brokers().stream().map(Node::id).toList();
        Map<TopicPartition, Integer> replicas = new HashMap<>();
        readable(client, "log directories", client.within(BROKER_TIMEOUT).logDirs(brokers)).values().stream()
                .flatMap(dirs -> dirs.values().stream())
                .flatMap(dir -> dir.replicaInfos().entrySet().stream())
                .filter(replica -> topics.contains(replica.getKey().topic())
                        && !replica.getValue().isFuture())
                .forEach(replica -> replicas.merge(replica.getKey(), 1, Integer::sum));
        return replicas.entrySet().stream()
                .collect(Collectors.toMap(one -> one.getKey().topic(), Map.Entry::getValue, Math::min));
    }

    @Override
    public Map<String, FeatureLevel> features() {
        FeatureMetadata metadata = cluster.get().features();
        Map<String, FeatureLevel> features = new TreeMap<>();
        metadata.supportedFeatures().forEach((name, supported) -> {
            FinalizedVersionRange finalized = metadata.finalizedFeatures().get(name);
            features.put(
                    name,
                    new FeatureLevel(finalized == null ? 0 : finalized.maxVersionLevel(), supported.maxVersion()));
        });
        return features;
    }

    @Override
    public Groups groups(Predicate<String> selected) {
        Cluster client = cluster.get();
        ListGroupsResult listing = client.admin().listGroups();
        List<Throwable> failures = new ArrayList<>(client.await("listing groups", listing.errors()));
        Collection<GroupListing> listed = client.await("listing groups", listing.valid());
        Set<String> share = ids(listed, GroupType.SHARE, selected);
        Results<ConfigResource, Config> configs = client.configs(share.stream()
                .map(group -> new ConfigResource(ConfigResource.Type.GROUP, group))
                .toList());
        // Without this permission the group's configs are not synced, which the group sync reports.
        configs.failed().values().stream()
                .filter(problem -> !(problem instanceof AuthorizationException))
                .forEach(failures::add);
        Map<GroupFeature, Set<String>> groups = new EnumMap<>(GroupFeature.class);
        groups.put(GroupFeature.CONSUMER, ids(listed, GroupType.CONSUMER, selected));
        groups.put(GroupFeature.STREAMS, ids(listed, GroupType.STREAMS, selected));
        groups.put(GroupFeature.SHARE, share);
        groups.put(
                GroupFeature.DEAD_LETTER_QUEUE,
                configs.found().entrySet().stream()
                        .filter(group -> hasDeadLetterQueue(group.getValue()))
                        .map(group -> group.getKey().name())
                        .collect(Collectors.toSet()));
        groups.values().removeIf(Set::isEmpty);
        return new Groups(
                groups, failures.stream().map(Throwable::toString).distinct().toList());
    }

    private static Set<String> ids(Collection<GroupListing> groups, GroupType type, Predicate<String> selected) {
        return groups.stream()
                .filter(group -> group.type().equals(Optional.of(type)))
                .map(GroupListing::groupId)
                .filter(selected)
                .collect(Collectors.toSet());
    }

    private static boolean hasDeadLetterQueue(Config group) {
        ConfigEntry topic = group.get(DEAD_LETTER_TOPIC);
        return topic != null && topic.value() != null && !topic.value().isBlank();
    }

    /** Omits the brokers that fail, like those that are down. Fails only if all of them do. */
    static <K, T> Map<K, T> readable(Cluster client, String what, Results<K, T> read) {
        client.require("reading " + what, read, _ -> read.found().isEmpty())
                .failed()
                .forEach((broker, problem) -> LOG.warn(
                        "cannot read the {} of broker {}, and continues without them: {}",
                        what,
                        broker instanceof ConfigResource resource ? resource.name() : broker,
                        Problems.text(problem)));
        return read.found();
    }
}
