// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.verify;

import io.kmirrord.daemon.partition.SourceConnection;
import io.kmirrord.daemon.source.DestinationClient;
import io.kmirrord.daemon.source.SourceAdmin;
import io.kmirrord.daemon.sync.configs.ClusterConfigs;
import io.kmirrord.daemon.sync.configs.ConfigAnswer;
import io.kmirrord.daemon.sync.configs.DeclaredConfigs;
import io.kmirrord.daemon.sync.configs.TopicConfigs;
import io.kmirrord.protocol.ClusterMetadata;
import io.kmirrord.protocol.FetchOptions;
import io.kmirrord.protocol.ListedOffset;
import io.kmirrord.protocol.OffsetSpec;
import io.kmirrord.protocol.TopicSelection;
import io.kmirrord.protocol.WireClient;
import io.kmirrord.protocol.WireException;
import io.kmirrord.protocol.net.Futures;
import io.kmirrord.statemachine.settings.ConfigSettings;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Connections of one mirror to its source and to the destination's brokers. For one thread, which the calls block. */
final class Connections implements AutoCloseable {
    private static final String POLICY = "cleanup.policy";

    private final SourceConnection source;
    private final SourceAdmin admin;
    private final SourceCompaction compaction;
    private final DestinationClient here;
    private final ClusterConfigs configsHere;
    private final FetchOptions options;
    private final Map<Integer, BrokerReader> sourceReaders = new HashMap<>();
    private final Map<Integer, BrokerReader> readers = new HashMap<>();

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
        this.compaction = new SourceCompaction(admin.configs());
        this.here = here;
        this.configsHere = configsHere;
        // Do not wait for data: a broker that has none responds immediately.
        this.options = new FetchOptions(0, 0, maxBytes);
    }

    /** A partition in one of the two clusters. */
    record Found(TopicIdPartition partition, ClusterMetadata.Partition metadata, long highWatermark) {}

    Found atSource(TopicPartition partition) throws InterruptedException {
        return find(source.client(), "the source", partition);
    }

    Found here(TopicPartition partition) throws InterruptedException {
        return find(here.client(), "the destination", partition);
    }

    private static Found find(WireClient client, String name, TopicPartition partition) throws InterruptedException {
        ClusterMetadata.Topic topic =
                await(client.metadata(TopicSelection.names(partition.topic()))).topic(partition.topic());
        if (topic == null || topic.error() != Errors.NONE) {
            throw answered(topic == null ? Errors.UNKNOWN_TOPIC_OR_PARTITION : topic.error(), name, partition);
        }
        ClusterMetadata.Partition metadata = topic.partitions().stream()
                .filter(one -> one.partition() == partition.partition())
                .findFirst()
                .orElseThrow(() -> answered(Errors.UNKNOWN_TOPIC_OR_PARTITION, name, partition));
        ListedOffset end = Objects.requireNonNull(await(client.listOffsets(Map.of(partition, OffsetSpec.latest())))
                .get(partition));
        if (end.error() != Errors.NONE) {
            throw answered(end.error(), name, partition);
        }
        return new Found(new TopicIdPartition(topic.id(), partition), metadata, end.offset());
    }

    private static WireException answered(Errors error, String name, TopicPartition partition) {
        return WireException.found(error, name + " returned " + error + " for " + partition);
    }

    /** Returns why this host may not read a topic of the source, null if it may. */
    @Nullable
    String refusal(String topic) {
        return source.profile().policy().refusal(topic);
    }

    /** Reads from one of the source's brokers, leader or follower. */
    ReplicaReader source(int brokerId, Found found) {
        return sourceReaders
                .computeIfAbsent(
                        brokerId,
                        id -> new BrokerReader(
                                "broker " + id + " of the source",
                                source.client().openSession(id, options)))
                .of(found.partition());
    }

    /** Reads from one of the destination's brokers, leader or follower. */
    ReplicaReader replica(int nodeId, Found found) {
        return readers.computeIfAbsent(
                        nodeId,
                        id -> new BrokerReader(
                                "broker " + id + " of the destination",
                                here.client().openSession(id, options)))
                .of(found.partition());
    }

    /** Returns whether the source compacts a topic, or the destination does as the mirror's settings declare. */
    boolean isCompacted(String topic, @Nullable DeclaredConfigs declared) throws InterruptedException {
        TopicConfigs there = required(compaction.confirmed(topic));
        return there.isCompacted()
                || (declared != null && declared.compactsAsExpected(there, configs(configsHere, topic)));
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
        return configs(configsHere, topic).isTrue(ConfigSettings.REMOTE_STORAGE)
                || configs(admin.configs(), topic).isTrue(ConfigSettings.REMOTE_STORAGE);
    }

    private static TopicConfigs configs(ClusterConfigs cluster, String topic) throws InterruptedException {
        return required(
                Objects.requireNonNull(await(cluster.read(Set.of(topic))).get(topic)));
    }

    private static TopicConfigs required(ConfigAnswer answer) {
        TopicConfigs configs = answer.configs();
        if (configs == null) {
            throw WireException.found(
                    Errors.TOPIC_AUTHORIZATION_FAILED,
                    "differences were found, but the topic's " + POLICY + " cannot be read: " + answer.refusal());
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
        sourceReaders.values().forEach(BrokerReader::close);
        readers.values().forEach(BrokerReader::close);
        admin.close();
        source.close();
        here.close();
    }
}
