// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.client;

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
import io.kmirrord.protocol.WireConfig;
import io.kmirrord.protocol.net.Futures;
import io.kmirrord.protocol.net.NettyResources;
import io.kmirrord.protocol.net.SharedRequests;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/** Implements {@link WireClient} on Netty. Thread-safe. */
public final class NettyWireClient implements WireClient {

    private final WireConfig config;
    private final NettyResources resources;
    private final KnownCluster cluster;
    private final Links links;
    private final LeaderWatch watch;
    private final SharedLookups<OffsetSpec, ListedOffset> offsets;
    private final SharedLookups<EpochQuery, EpochEnd> epochEnds;
    private final SharedRequests<Set<String>, Map<String, ClusterMetadata.Topic>> leaders =
            new SharedRequests<>(this::topics);
    private final Set<NettyFetchSession> sessions = ConcurrentHashMap.newKeySet();
    private final Set<NettyParallelFetches> parallel = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    private NettyWireClient(WireConfig config, NettyResources resources) {
        this.config = config;
        this.resources = resources;
        this.cluster = new KnownCluster(config.clusterId());
        this.links = new Links(config, resources, cluster);
        this.watch = new LeaderWatch(this, cluster, resources.nextLoop());
        this.offsets = new SharedLookups<>(new ListOffsetsLookup(links, config.requestTimeout()));
        this.epochEnds = new SharedLookups<>(new EpochEndLookup(links, config.requestTimeout()));
    }

    /**
     * Creates a client; nothing is connected before the first request.
     *
     * @param resources shared with other clients; not closed with this one
     */
    public static WireClient create(WireConfig config, NettyResources resources) {
        return new NettyWireClient(config, resources);
    }

    WireConfig config() {
        return config;
    }

    @Override
    public CompletableFuture<ClusterMetadata> metadata(TopicSelection topics) {
        CompletableFuture<ClusterMetadata> result = new CompletableFuture<>();
        Futures.pipe(
                links.sendToAny(() -> MetadataCodec.call(topics, config.requestTimeout()))
                        .thenApply(answer -> {
                            ClusterMetadata metadata = MetadataCodec.read(answer);
                            cluster.update(metadata);
                            cluster.forgetDeleted(topics, metadata, System.nanoTime());
                            return metadata;
                        }),
                result);
        return result;
    }

    /** Refreshes the leaders of topics in a request that lookups share, and returns all topics of the response by name. */
    CompletableFuture<Map<String, ClusterMetadata.Topic>> refreshLeaders(Set<String> topics) {
        return leaders.send(topics);
    }

    private CompletableFuture<Map<String, ClusterMetadata.Topic>> topics(List<Set<String>> wanted) {
        Set<String> names = wanted.stream().flatMap(Set::stream).collect(Collectors.toSet());
        return metadata(new TopicSelection.Names(names)).thenApply(response -> {
            Map<String, ClusterMetadata.Topic> byName = new HashMap<>();
            for (ClusterMetadata.Topic topic : response.topics()) {
                if (topic.name() != null) {
                    byName.putIfAbsent(topic.name(), topic);
                }
            }
            return byName;
        });
    }

    @Override
    public CompletableFuture<Map<TopicPartition, ListedOffset>> listOffsets(
            Map<TopicPartition, OffsetSpec> partitions) {
        return lookUp(partitions, offsets);
    }

    @Override
    public CompletableFuture<Map<TopicPartition, EpochEnd>> endOffsetsForEpoch(
            Map<TopicPartition, EpochQuery> partitions) {
        return lookUp(partitions, epochEnds);
    }

    @Override
    public CompletableFuture<Optional<byte[]>> exchange(int brokerId, int tag, byte[] payload) {
        CompletableFuture<Optional<byte[]>> result = new CompletableFuture<>();
        Futures.pipe(new EpochEndLookup(links, config.requestTimeout()).exchange(brokerId, tag, payload), result);
        return result;
    }

    private <Q, A> CompletableFuture<Map<TopicPartition, A>> lookUp(
            Map<TopicPartition, Q> partitions, LeaderLookup.Question<Q, A> question) {
        return new LeaderLookup<>(this, resources.nextLoop(), question, config.apiTimeout()).start(partitions);
    }

    @Override
    public FetchSession openSession(int brokerId, FetchOptions options) {
        if (options.maxBytes() > resources.budget().limitBytes()) {
            throw new IllegalArgumentException("a fetch of " + options.maxBytes() + " bytes; accepted: at most "
                    + resources.budget().limitBytes() + " (fetch.memory.bytes)");
        }
        NettyFetchSession session = new NettyFetchSession(
                brokerId,
                options,
                links.newLink(brokerId),
                resources.budget(),
                config.requestTimeout(),
                watch,
                sessions::remove);
        sessions.add(session);
        if (closed) {
            session.close();
        }
        return session;
    }

    @Override
    public ParallelFetches parallelFetches(int brokerId) {
        NettyParallelFetches fetches = new NettyParallelFetches(
                () -> links.newLink(brokerId), resources.budget(), config.requestTimeout(), parallel::remove);
        parallel.add(fetches);
        if (closed) {
            fetches.close();
        }
        return fetches;
    }

    @Override
    public Optional<PartitionLeader> leader(TopicPartition partition) {
        return cluster.leader(partition);
    }

    /** See {@link KnownCluster#doubt}. */
    void doubtLeaders(Set<TopicPartition> partitions) {
        cluster.doubt(partitions);
    }

    @Override
    public CompletableFuture<Void> probe() {
        return links.probe();
    }

    @Override
    public long timeouts() {
        return links.timeouts();
    }

    @Override
    public Optional<String> clusterId() {
        return cluster.clusterId();
    }

    @Override
    public void close() {
        closed = true;
        watch.close();
        List.copyOf(sessions).forEach(NettyFetchSession::close);
        List.copyOf(parallel).forEach(NettyParallelFetches::close);
        links.close();
    }
}
