// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.daemon.datapath.replication.CopySettings;
import io.kmirrord.daemon.datapath.replication.FetchRounds;
import io.kmirrord.daemon.datapath.replication.LimitedTopics;
import io.kmirrord.daemon.source.OutageLog;
import io.kmirrord.daemon.source.SourceAdmin;
import io.kmirrord.daemon.source.SourceView;
import io.kmirrord.daemon.source.SourceWatcher;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.model.settings.SourceSettings;
import io.kmirrord.statetopic.kafka.Threads;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The runtime of a mirror in this daemon: its source, and the parts that the shards need. Confined to the node queue, except for
 * {@link #copy}, {@link #view} and {@link #unlessLost}.
 */
final class MirrorRuntime implements AutoCloseable {

    private final String name;
    private final ExecutorService checks;
    private final MirrorSource source;
    private final SourcePositions positions;
    private final SourceConnection connection;
    private final SourceAdmin admin;
    private final SourceWatcher watcher;
    private final FetchRounds rounds;
    private final SourceRetentions retentions;
    private final Set<String> topics = ConcurrentHashMap.newKeySet();
    private volatile SourceView view = SourceView.NONE;

    /**
     * Creates and starts the runtime.
     *
     * @param connection to the source, closed with this
     * @param listener called with each new view, on the node queue
     */
    MirrorRuntime(
            String name,
            SourceSettings settings,
            SourceConnection connection,
            EngineParts parts,
            OutageLog outages,
            Consumer<SourceView> listener) {
        this.name = name;
        this.connection = connection;
        checks = Threads.pool("kmirrord-check-" + name, 1);
        rounds = new FetchRounds(parts.pace().of(name).interval(), parts.bridge());
        positions = new SourcePositions(
                connection.client(),
                connection.stateConfig(parts.stateConfig()),
                parts.topic().clusterId());
        admin = connection.admin(name, settings);
        retentions =
                new SourceRetentions(wanted -> Calls.start(() -> admin.configs().read(wanted)), System::nanoTime);
        source = new MirrorSource(
                connection.client(), admin, positions, connection.profile().policy());
        watcher = new SourceWatcher(
                parts.node(),
                connection.client(),
                () -> Set.copyOf(topics),
                java.time.Duration.ofMillis(settings.metadataPollMs()),
                seen -> {
                    view = seen;
                    listener.accept(seen);
                },
                problem -> outages.failed(
                        settings.profile().isEmpty() ? String.join(",", settings.bootstrap()) : settings.profile(),
                        connection.client().clusterId(),
                        problem));
        watcher.start();
    }

    String name() {
        return name;
    }

    MirrorSource source() {
        return source;
    }

    /** Returns the digest of the profile from which its clients were created. */
    String profileDigest() {
        return connection.profile().digest();
    }

    /** Returns whether its client may have connected to another cluster. */
    boolean mayKnowAnother(String clusterId) {
        return !source.clusterId().equals(clusterId);
    }

    SourceView view() {
        return view;
    }

    /** See {@link SourceWatcher#unlessLost}. */
    CompletableFuture<MirrorSource> unlessLost() {
        return watcher.unlessLost().thenApply(_ -> source);
    }

    void retryAuthentication() {
        connection.retryAuthentication();
    }

    /** Stops requesting the metadata of topics. */
    void forget(Set<String> gone) {
        topics.removeAll(gone);
        retentions.forget(gone);
    }

    /** Starts following more topics. */
    void follow(List<String> more) {
        if (topics.addAll(more)) {
            watcher.refresh();
        }
    }

    /**
     * Returns the parts that the mirror partitions of one shard share.
     *
     * @param compacted whether a topic is compacted on the destination, or may be soon; thread-safe
     */
    CopySettings copy(EngineParts parts, Predicate<String> compacted, LimitedTopics limited) {
        SourceEffects comparisons = new SourceEffects(
                new BridgeEffects(parts.bridge()), mirror -> CompletableFuture.completedFuture(source));
        return new CopySettings(
                parts.bridge(),
                connection.client(),
                target -> comparisons.cancellable(logs -> logs.lastBatch(MirrorPartition.of(target))),
                (target, epoch, end) ->
                        comparisons.cancellable(logs -> logs.isCompacted(MirrorPartition.of(target), epoch, end)),
                parts.limits(),
                parts.fetchOptions(),
                parts.partitionMaxBytes(),
                parts.pace().of(name),
                rounds,
                watcher::refresh,
                watcher::answer,
                watcher::awaySinceMs,
                source::blocked,
                compacted,
                retentions::of,
                limited,
                checks,
                new java.util.SplittableRandom(),
                parts.metrics());
    }

    @Override
    public void close() {
        checks.shutdown();
        watcher.stop();
        positions.close();
        admin.close();
        connection.close();
    }
}
