// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source.prefix;

import io.kmirrord.model.settings.TopicNames;
import io.kmirrord.protocol.ClusterMetadata;
import io.kmirrord.protocol.EpochEnd;
import io.kmirrord.protocol.EpochQuery;
import io.kmirrord.protocol.FetchOptions;
import io.kmirrord.protocol.FetchSession;
import io.kmirrord.protocol.ListedOffset;
import io.kmirrord.protocol.OffsetSpec;
import io.kmirrord.protocol.ParallelFetches;
import io.kmirrord.protocol.PartitionLeader;
import io.kmirrord.protocol.TopicSelection;
import io.kmirrord.protocol.WireClient;
import io.kmirrord.protocol.WireException;
import io.kmirrord.protocol.net.Futures;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;

/**
 * A client of a source that accepts and returns the destination's topic names. Source topics without such a name are not
 * listed. A requested name that no source topic can have is UNKNOWN_TOPIC_OR_PARTITION. Thread-safe.
 */
public final class PrefixedWireClient implements WireClient {
    private static final Errors UNKNOWN = Errors.UNKNOWN_TOPIC_OR_PARTITION;

    private final WireClient source;
    private final TopicNames names;
    private final Renaming<String> topics;
    private final Renaming<TopicPartition> partitions;
    private final PrefixedFetches fetches;

    /** @param source closed with this client */
    public PrefixedWireClient(WireClient source, TopicNames names) {
        this.source = source;
        this.names = names;
        this.topics = Renaming.ofTopics(names);
        this.partitions = Renaming.ofPartitions(names);
        this.fetches = new PrefixedFetches(partitions);
    }

    /** Also fails, as FATAL, if the source reports no topic ids: only the id shows that two names are the same topic. */
    @Override
    public CompletableFuture<ClusterMetadata> metadata(TopicSelection selection) {
        if (selection instanceof TopicSelection.Names requested) {
            return Futures.map(
                    source.metadata(new TopicSelection.Names(topics.source(requested.names()))),
                    response -> local(response, topics.unmapped(requested.names())));
        }
        return Futures.map(source.metadata(selection), response -> local(response, List.of()));
    }

    private ClusterMetadata local(ClusterMetadata response, List<String> unmapped) {
        List<ClusterMetadata.Topic> local = new ArrayList<>();
        for (ClusterMetadata.Topic topic : response.topics()) {
            Optional.ofNullable(topic.name()).flatMap(names::local).ifPresent(name -> {
                requireId(topic);
                local.add(new ClusterMetadata.Topic(
                        name, topic.id(), topic.error(), topic.internal(), topic.partitions()));
            });
        }
        unmapped.forEach(name -> local.add(new ClusterMetadata.Topic(name, Uuid.ZERO_UUID, UNKNOWN, false, List.of())));
        return new ClusterMetadata(response.clusterId(), response.brokers(), local);
    }

    private void requireId(ClusterMetadata.Topic topic) {
        if (topic.error() == Errors.NONE && topic.id().equals(Uuid.ZERO_UUID)) {
            throw WireException.found(
                    Errors.UNSUPPORTED_VERSION,
                    "the source reports no topic id for '" + topic.name() + "', and " + names.text()
                            + " requires topic ids; upgrade the source to Kafka 2.8 or later, or create the mirror without a prefix");
        }
    }

    @Override
    public CompletableFuture<Map<TopicPartition, ListedOffset>> listOffsets(Map<TopicPartition, OffsetSpec> requested) {
        Set<TopicPartition> keys = new HashSet<>(requested.keySet());
        return Futures.map(
                source.listOffsets(partitions.source(requested)),
                response -> partitions.local(response, keys, new ListedOffset(UNKNOWN, -1)));
    }

    @Override
    public CompletableFuture<Map<TopicPartition, EpochEnd>> endOffsetsForEpoch(
            Map<TopicPartition, EpochQuery> requested) {
        Set<TopicPartition> keys = new HashSet<>(requested.keySet());
        return Futures.map(
                source.endOffsetsForEpoch(partitions.source(requested)),
                response -> partitions.local(response, keys, new EpochEnd(UNKNOWN, -1, -1)));
    }

    @Override
    public CompletableFuture<Optional<byte[]>> exchange(int brokerId, int tag, byte[] payload) {
        return source.exchange(brokerId, tag, payload);
    }

    @Override
    public FetchSession openSession(int brokerId, FetchOptions options) {
        return fetches.of(source.openSession(brokerId, options));
    }

    @Override
    public ParallelFetches parallelFetches(int brokerId) {
        return fetches.of(source.parallelFetches(brokerId));
    }

    @Override
    public Optional<PartitionLeader> leader(TopicPartition partition) {
        return partitions.toSource().apply(partition).flatMap(source::leader);
    }

    @Override
    public CompletableFuture<Void> probe() {
        return source.probe();
    }

    @Override
    public long timeouts() {
        return source.timeouts();
    }

    @Override
    public Optional<String> clusterId() {
        return source.clusterId();
    }

    @Override
    public void close() {
        source.close();
    }
}
