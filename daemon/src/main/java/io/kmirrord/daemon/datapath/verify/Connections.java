// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.verify;

import io.kmirrord.daemon.coordinator.sync.configs.ClusterConfigs;
import io.kmirrord.daemon.coordinator.sync.configs.ConfigAnswer;
import io.kmirrord.daemon.coordinator.sync.configs.ConfigRefusal;
import io.kmirrord.daemon.coordinator.sync.configs.DeclaredConfigs;
import io.kmirrord.daemon.coordinator.sync.configs.TopicConfigs;
import io.kmirrord.daemon.datapath.partition.SourceConnection;
import io.kmirrord.daemon.source.DestinationClient;
import io.kmirrord.daemon.source.SourceAdmin;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.permission.Role;
import io.kmirrord.model.settings.ConfigSettings;
import io.kmirrord.protocol.ClusterMetadata;
import io.kmirrord.protocol.FetchOptions;
import io.kmirrord.protocol.ListedOffset;
import io.kmirrord.protocol.OffsetSpec;
import io.kmirrord.protocol.TopicSelection;
import io.kmirrord.protocol.WireClient;
import io.kmirrord.protocol.WireException;
import io.kmirrord.protocol.net.Futures;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Connections of one mirror to its source and to the destination's brokers. For one thread, which the calls block. */
final class Connections implements AutoCloseable {
    private static final String POLICY = "cleanup.policy";

    /** The ISR of an older lookup may no longer be true. */
    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final SourceConnection source;
    private final SourceAdmin admin;
    private final SourceCompaction compaction;
    private final DestinationClient here;
    private final ClusterConfigs configsHere;
    private final FetchOptions options;
    private final Map<Broker, BrokerReader> readers = new HashMap<>();
    private final Map<Broker, SharedFetches> shared = new HashMap<>();
    private final Map<Role, Map<TopicPartition, Found>> foundAhead = new EnumMap<>(Role.class);
    private List<TopicPartition> upcoming = List.of();

    /**
     * Connects to nothing yet.
     *
     * @param source closed with this, like the other clients
     * @param maxBytes of one fetch
     */
    Connections(
            SourceConnection source,
            SourceAdmin admin,
            DestinationClient here,
            ClusterConfigs configsHere,
            int maxBytes) {
        this.source = source;
        this.admin = admin;
        this.compaction = new SourceCompaction(admin.configs(), this::upcomingTopics);
        this.here = here;
        this.configsHere = configsHere;
        // Do not wait for data: a broker that has none responds immediately.
        this.options = new FetchOptions(0, 0, maxBytes);
    }

    private record Broker(Role role, int id) {}

    /** A partition in one of the two clusters. */
    record Found(TopicIdPartition partition, ClusterMetadata.Partition metadata, long highWatermark, long atNanos) {}

    /** Names the partitions that follow, so that small ones share their lookups and fetches. */
    void expect(List<TopicPartition> partitions) {
        upcoming = partitions;
    }

    private List<String> upcomingTopics() {
        return upcoming.stream()
                .map(TopicPartition::topic)
                .filter(topic -> refusal(topic) == null)
                .toList();
    }

    Found atSource(TopicPartition partition) throws InterruptedException {
        return find(source.client(), Role.MIRROR, partition);
    }

    Found here(TopicPartition partition) throws InterruptedException {
        return find(here.client(), Role.DAEMON, partition);
    }

    private Found find(WireClient client, Role role, TopicPartition partition) throws InterruptedException {
        Map<TopicPartition, Found> ahead = foundAhead.computeIfAbsent(role, _ -> new HashMap<>());
        Found known = ahead.remove(partition);
        long nowNanos = System.nanoTime();
        if (known != null && nowNanos - known.atNanos() < FRESH_NANOS) {
            return known;
        }
        Set<TopicPartition> wanted = Stream.concat(Stream.of(partition), upcoming.stream())
                .filter(one -> refusal(one.topic()) == null)
                .collect(Collectors.toSet());
        ClusterMetadata response = await(client.metadata(new TopicSelection.Names(
                wanted.stream().map(TopicPartition::topic).collect(Collectors.toSet()))));
        ClusterMetadata.Topic topic = response.topic(partition.topic());
        if (topic == null || topic.error() != Errors.NONE) {
            throw answered(topic == null ? Errors.UNKNOWN_TOPIC_OR_PARTITION : topic.error(), role, partition);
        }
        int leader = topic.partitions().stream()
                .filter(one -> one.partition() == partition.partition())
                .findFirst()
                .orElseThrow(() -> answered(Errors.UNKNOWN_TOPIC_OR_PARTITION, role, partition))
                .leaderId();
        // Only those of the same leader, because a lookup waits for one that is down.
        Map<TopicPartition, LongFunction<Found>> led = new HashMap<>();
        for (ClusterMetadata.Topic other : response.topics()) {
            for (ClusterMetadata.Partition one : other.partitions()) {
                TopicPartition name = new TopicPartition(other.name(), one.partition());
                if (one.leaderId() == leader && wanted.contains(name)) {
                    led.put(name, end -> new Found(new TopicIdPartition(other.id(), name), one, end, nowNanos));
                }
            }
        }
        Map<TopicPartition, ListedOffset> ends = await(client.listOffsets(
                led.keySet().stream().collect(Collectors.toMap(name -> name, _ -> OffsetSpec.latest()))));
        led.forEach((name, at) -> {
            ListedOffset end = Objects.requireNonNull(ends.get(name));
            if (end.error() == Errors.NONE) {
                ahead.put(name, at.apply(end.offset()));
            }
        });
        Found found = ahead.remove(partition);
        if (found == null) {
            throw answered(Objects.requireNonNull(ends.get(partition)).error(), role, partition);
        }
        return found;
    }

    private WireException answered(Errors error, Role role, TopicPartition partition) {
        return WireException.found(
                error,
                role.cluster() + " returned " + error + " for " + partition
                        + (error == Errors.TOPIC_AUTHORIZATION_FAILED ? advice(role, partition.topic()) : ""));
    }

    /** {@link PartitionCheck} adds the daemons' principal. */
    private String advice(Role role, String topic) {
        String name = role == Role.MIRROR
                ? source.profile().policy().names().source(topic).orElse(topic)
                : topic;
        return "; "
                + admin.grantee()
                        .complete(Role.MIRROR, Permission.onTopic(role, name).advice(role));
    }

    /** Returns why this host may not read a topic of the source, null if it may. */
    @Nullable
    String refusal(String topic) {
        return source.profile().policy().refusal(topic);
    }

    /** Reads from one of the source's brokers, leader or follower. */
    ReplicaReader source(int brokerId, Found found) throws InterruptedException {
        Broker broker = new Broker(Role.MIRROR, brokerId);
        ReplicaReader own = reader(source.client(), broker, "source").of(found.partition());
        // Only the followers of compacted topics are read, so the following partitions probably do not need this
        // broker.
        return brokerId == found.metadata().leaderId()
                ? shared(source.client(), broker)
                        .of(found, () -> following(broker.role(), next -> next.leaderId() == brokerId), own)
                : own;
    }

    /** Reads from one of the destination's brokers, leader or follower. */
    ReplicaReader replica(int nodeId, Found found) throws InterruptedException {
        Broker broker = new Broker(Role.DAEMON, nodeId);
        ReplicaReader own = reader(here.client(), broker, "destination").of(found.partition());
        return shared(here.client(), broker)
                .of(found, () -> following(broker.role(), next -> next.isr().contains(nodeId)), own);
    }

    private BrokerReader reader(WireClient client, Broker broker, String cluster) {
        return readers.computeIfAbsent(
                broker,
                _ -> new BrokerReader(
                        "broker " + broker.id() + " of the " + cluster,
                        client.openSession(broker.id(), options),
                        topic -> advice(broker.role(), topic)));
    }

    private SharedFetches shared(WireClient client, Broker broker) {
        return shared.computeIfAbsent(broker, _ -> new SharedFetches(client.openSession(broker.id(), options)));
    }

    private List<Found> following(Role role, Predicate<ClusterMetadata.Partition> isRead) {
        return foundAhead.getOrDefault(role, Map.of()).values().stream()
                .filter(found -> isRead.test(found.metadata()))
                .toList();
    }

    /** Returns whether the source compacts a topic, or the destination does as the mirror's settings declare. */
    boolean isCompacted(String topic, @Nullable DeclaredConfigs declared) throws InterruptedException {
        TopicConfigs there = required(compaction.confirmed(topic), Role.MIRROR, topic);
        return there.isCompacted()
                || (declared != null && declared.compactsAsExpected(there, configs(Role.DAEMON, topic)));
    }

    /** Returns whether the source compacts a topic. If its configs cannot be read, it may. */
    boolean mayCompactOnSource(String topic) throws InterruptedException {
        return compaction.isPossible(topic);
    }

    /** Returns whether the source is known to compact a topic. */
    boolean compactsOnSource(String topic) throws InterruptedException {
        return compaction.isCertain(topic);
    }

    /** Returns whether a topic has tiered storage on either side. */
    boolean isTiered(String topic) throws InterruptedException {
        return configs(Role.DAEMON, topic).isTrue(ConfigSettings.REMOTE_STORAGE)
                || configs(Role.MIRROR, topic).isTrue(ConfigSettings.REMOTE_STORAGE);
    }

    private TopicConfigs configs(Role role, String topic) throws InterruptedException {
        ClusterConfigs cluster = role == Role.MIRROR ? admin.configs() : configsHere;
        return required(read(cluster, topic), role, topic);
    }

    /** Reads a topic's configs, and fails as {@link #await} does. */
    static ConfigAnswer read(ClusterConfigs cluster, String topic) throws InterruptedException {
        return Objects.requireNonNull(
                await(Calls.start(() -> cluster.read(Set.of(topic)))).get(topic));
    }

    private TopicConfigs required(ConfigAnswer answer, Role role, String topic) {
        TopicConfigs configs = answer.configs();
        if (configs == null) {
            ConfigRefusal refusal = Objects.requireNonNull(answer.refusal());
            throw WireException.found(
                    Errors.TOPIC_AUTHORIZATION_FAILED,
                    "differences were found, but the topic's " + POLICY + " cannot be read: " + refusal.text()
                            + (refusal.kind() == ConfigRefusal.Kind.DENIED ? advice(role, topic) : ""));
        }
        return configs;
    }

    /** Waits for a response; a failure is thrown as a {@link WireException}. */
    static <T> T await(CompletableFuture<T> answer) throws InterruptedException {
        try {
            return answer.get();
        } catch (ExecutionException e) {
            throw Futures.unwrap(Objects.requireNonNull(e.getCause()));
        }
    }

    @Override
    public void close() {
        shared.values().forEach(SharedFetches::close);
        readers.values().forEach(BrokerReader::close);
        admin.close();
        source.close();
        here.close();
    }
}
