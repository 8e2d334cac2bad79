// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.kafka;

import io.kmirrord.statemachine.brokers.BrokerConfig;
import io.kmirrord.statemachine.brokers.FeatureLevel;
import io.kmirrord.statemachine.brokers.GroupFeature;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.DescribeLogDirsOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsResult;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads broker settings through Kafka's Admin client.
 *
 * @param admin created or supplied for each request; not closed here
 */
public record AdminBrokers(Supplier<CompletableFuture<Admin>> admin) implements ClusterBrokers {
    private static final Logger LOG = LoggerFactory.getLogger(AdminBrokers.class);
    /** Shorter than the callers' limits, so that a silent broker does not cost them the other responses. */
    private static final int BROKER_TIMEOUT_MS = 10_000;

    private static final String DEAD_LETTER_TOPIC = "errors.deadletterqueue.topic.name";

    @Override
    public CompletableFuture<Map<Integer, Map<String, BrokerConfig>>> configs() {
        return admin.get()
                .thenCompose(client ->
                        Answers.future(client.describeCluster().nodes()).thenCompose(nodes -> describe(client, nodes)));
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
    public CompletableFuture<Set<String>> hiddenTopics(Set<String> names) {
        return admin.get()
                .thenCompose(client -> Topics.describeEach(client, names, new DescribeTopicsOptions()))
                .thenApply(described -> {
                    for (Throwable problem : described.failed().values()) {
                        if (!(problem instanceof AuthorizationException)) {
                            throw new CompletionException(problem);
                        }
                    }
                    return Set.copyOf(described.failed().keySet());
                });
    }

    @Override
    public CompletableFuture<Map<String, Integer>> runningReplicas(Set<String> topics) {
        return admin.get()
                .thenCompose(client -> Answers.future(client.describeCluster().nodes())
                        .thenCompose(nodes -> readable(
                                "log directories",
                                client.describeLogDirs(
                                                nodes.stream().map(Node::id).toList(),
                                                new DescribeLogDirsOptions().timeoutMs(BROKER_TIMEOUT_MS))
                                        .descriptions())))
                .thenApply(brokers -> {
                    Map<TopicPartition, Integer> replicas = new HashMap<>();
                    brokers.values().stream()
                            .flatMap(dirs -> dirs.values().stream())
                            .flatMap(dir -> dir.replicaInfos().entrySet().stream())
                            .filter(replica -> topics.contains(replica.getKey().topic())
                                    && !replica.getValue().isFuture())
                            .forEach(replica -> replicas.merge(replica.getKey(), 1, Integer::sum));
                    return replicas.entrySet().stream()
                            .collect(Collectors.toMap(one -> one.getKey().topic(), Map.Entry::getValue, Math::min));
                });
    }

    @Override
    public CompletableFuture<Map<String, FeatureLevel>> features() {
        return admin.get()
                .thenCompose(client -> Answers.future(client.describeFeatures().featureMetadata()))
                .thenApply(metadata -> {
                    Map<String, FeatureLevel> features = new TreeMap<>();
                    metadata.supportedFeatures().forEach((name, supported) -> {
                        FinalizedVersionRange finalized =
                                metadata.finalizedFeatures().get(name);
                        features.put(
                                name,
                                new FeatureLevel(
                                        finalized == null ? 0 : finalized.maxVersionLevel(), supported.maxVersion()));
                    });
                    return features;
                });
    }

    @Override
    public CompletableFuture<Groups> groups(Predicate<String> selected) {
        Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
        return admin.get().thenCompose(client -> {
            ListGroupsResult listing = client.listGroups();
            return Answers.future(listing.errors())
                    .thenAccept(failures::addAll)
                    .thenCompose(_ -> Answers.future(listing.valid()))
                    .thenCompose(listed -> {
                        Map<GroupFeature, Set<String>> groups = new EnumMap<>(GroupFeature.class);
                        Set<String> share = ids(listed, GroupType.SHARE, selected);
                        groups.put(GroupFeature.CONSUMER, ids(listed, GroupType.CONSUMER, selected));
                        groups.put(GroupFeature.STREAMS, ids(listed, GroupType.STREAMS, selected));
                        groups.put(GroupFeature.SHARE, share);
                        return withDeadLetterQueue(client, share, failures).thenApply(found -> {
                            groups.put(GroupFeature.DEAD_LETTER_QUEUE, found);
                            groups.values().removeIf(Set::isEmpty);
                            return new Groups(
                                    groups,
                                    failures.stream()
                                            .map(Throwable::toString)
                                            .distinct()
                                            .toList());
                        });
                    });
        });
    }

    private static Set<String> ids(Collection<GroupListing> groups, GroupType type, Predicate<String> selected) {
        return groups.stream()
                .filter(group -> group.type().equals(Optional.of(type)))
                .map(GroupListing::groupId)
                .filter(selected)
                .collect(Collectors.toSet());
    }

    private static CompletableFuture<Set<String>> withDeadLetterQueue(
            Admin client, Set<String> groups, Queue<Throwable> failures) {
        Set<String> found = ConcurrentHashMap.newKeySet();
        List<CompletableFuture<?>> responses = new ArrayList<>();
        client.describeConfigs(groups.stream()
                        .map(group -> new ConfigResource(ConfigResource.Type.GROUP, group))
                        .toList())
                .values()
                .forEach((group, response) -> responses.add(Answers.future(response)
                        .thenAccept(config -> Optional.ofNullable(config.get(DEAD_LETTER_TOPIC))
                                .map(ConfigEntry::value)
                                .filter(topic -> !topic.isBlank())
                                .ifPresent(_ -> found.add(group.name())))
                        // Without this permission the group's configs are not synced, which the group sync reports.
                        .exceptionally(problem -> {
                            if (!(problem.getCause() instanceof AuthorizationException)) {
                                failures.add(problem);
                            }
                            return null;
                        })));
        return CompletableFuture.allOf(responses.toArray(CompletableFuture[]::new))
                .thenApply(_ -> found);
    }

    private static CompletableFuture<Map<Integer, Map<String, BrokerConfig>>> describe(
            Admin client, Collection<Node> brokers) {
        Map<Integer, KafkaFuture<Config>> responses = new TreeMap<>();
        client.describeConfigs(
                        brokers.stream()
                                .map(broker -> new ConfigResource(ConfigResource.Type.BROKER, broker.idString()))
                                .toList(),
                        new DescribeConfigsOptions().timeoutMs(BROKER_TIMEOUT_MS))
                .values()
                .forEach((broker, response) -> responses.put(Integer.valueOf(broker.name()), response));
        return readable("configs", responses).thenApply(found -> {
            Map<Integer, Map<String, BrokerConfig>> configs = new TreeMap<>();
            found.forEach((broker, config) -> configs.put(
                    broker,
                    config.entries().stream().collect(Collectors.toMap(ConfigEntry::name, AdminBrokers::config))));
            return configs;
        });
    }

    /** Omits the brokers that fail, like those that are down. Fails only if all of them do. */
    static <T> CompletableFuture<Map<Integer, T>> readable(String what, Map<Integer, KafkaFuture<T>> requested) {
        Map<Integer, CompletableFuture<T>> responses = new TreeMap<>();
        requested.forEach((broker, response) -> responses.put(broker, Answers.future(response)));
        return CompletableFuture.allOf(responses.values().toArray(CompletableFuture[]::new))
                .handle((_, problem) -> {
                    if (problem != null
                            && responses.values().stream().allMatch(CompletableFuture::isCompletedExceptionally)) {
                        throw new CompletionException(Problems.unwrap(problem));
                    }
                    Map<Integer, T> found = new TreeMap<>();
                    responses.forEach((broker, response) -> {
                        if (response.isCompletedExceptionally()) {
                            LOG.warn(
                                    "cannot read the {} of broker {}, and continues without them: {}",
                                    what,
                                    broker,
                                    Problems.text(response.exceptionNow()));
                        } else {
                            found.put(broker, response.join());
                        }
                    });
                    return found;
                });
    }
}
