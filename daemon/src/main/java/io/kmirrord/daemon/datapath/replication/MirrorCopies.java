// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import io.kmirrord.daemon.datapath.limits.Allowance;
import io.kmirrord.daemon.datapath.limits.Retention;
import io.kmirrord.daemon.source.PartitionFailures;
import io.kmirrord.daemon.source.SourceLeader;
import io.kmirrord.daemon.source.SourceTopic;
import io.kmirrord.daemon.source.SourceView;
import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.protocol.BatchHeader;
import io.kmirrord.protocol.FetchPosition;
import io.kmirrord.protocol.FetchedPartition;
import io.kmirrord.protocol.RecordBatches;
import io.kmirrord.protocol.WireException;
import io.kmirrord.statemachine.decision.Failure;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/** The replicating partitions of one mirror on one shard, and the fetchers that they share. Confined to the shard's queue. */
public final class MirrorCopies implements AutoCloseable {
    private static final long QUIET_MS = 2_000;
    /** The minimum fetch size of a partition, however low a rate limit is; also used before the partition's size is known. */
    private static final int LEAST_BYTES = 64 << 10;

    private static final int FETCHES_PER_SECOND = 4;

    private final EventQueue queue;
    private final CopySettings settings;
    private final CopyMachine machine;
    private final CopyBridge bridge;
    private final SourceQueries queries;
    private final HighWatermarks highWatermarks;
    private final AwaitedCommits awaited;
    private final SourceEnds sourceEnds;
    private final ContentChecks checks;
    private final Set<CopyRunner> runners = new LinkedHashSet<>();

    private final Map<Integer, BrokerFetcher> fetchers = new HashMap<>();
    private final Map<CopyRunner, Fetching> fetching = new HashMap<>();
    /** Runners that started while a blocker was recorded, which the source has not confirmed since, and the awaited metadata. */
    private final Map<CopyRunner, CompletableFuture<Void>> doubting = new HashMap<>();

    private final ContinuityChecks proofs;
    private SourceView view = SourceView.NONE;
    private Map<String, Failure> blocked = Map.of();
    private boolean closed;

    public MirrorCopies(EventQueue queue, CopySettings settings) {
        this.queue = queue;
        this.settings = settings;
        machine = new CopyMachine(settings.limits());
        bridge = new CopyBridge(settings.bridge());
        queries = new SourceQueries(queue, settings);
        highWatermarks = new HighWatermarks(queue, settings.bridge(), settings.limited());
        awaited = new AwaitedCommits(queue, settings.bridge());
        sourceEnds = new SourceEnds(queue, settings.source());
        checks = new ContentChecks(queue, settings);
        proofs = new ContinuityChecks(this, queue);
    }

    /** Applies a newer view of the source. */
    public void view(SourceView now) {
        view = now;
        List.copyOf(runners).forEach(this::reportSource);
    }

    /** Sets the topics that must not be replicated into, regardless of the source's metadata, with the reasons. */
    public void blocked(Map<String, Failure> topics) {
        if (topics.equals(blocked)) {
            return;
        }
        blocked = topics;
        List.copyOf(runners).forEach(this::reportSource);
    }

    /**
     * Starts replicating a partition. Reports go to the listener, on the queue.
     *
     * @param allowance of the partition; it outlives the runner, so that it covers an outage that ended the previous runner
     */
    public CopyRunner start(
            CopyRunner.Target target, Allowance allowance, Tombstones tombstones, Consumer<CopyReport> listener) {
        CopyRunner runner = new CopyRunner(target, allowance, machine, settings.random(), this, tombstones, listener);
        runners.add(runner);
        if (sourceStatus(runner).blocker() == null) {
            // Posted, so that the caller is ready for an immediate report.
            queue.post(() -> reportSource(runner));
        } else {
            // The view is older than this runner, and an operator may have fixed the cause since. So the runner waits
            // for new source metadata, however long that takes.
            CompletableFuture<Void> metadata = settings.answer().get();
            doubting.put(runner, metadata);
            queue.then(metadata, (answered, problem) -> {
                if (doubting.remove(runner) != null) {
                    reportSource(runner);
                }
            });
        }
        return runner;
    }

    /** Stops replicating a partition; completes when none of its appends is in flight. */
    public CompletableFuture<Void> stop(CopyRunner runner) {
        runners.remove(runner);
        highWatermarks.remove(runner);
        Optional.ofNullable(doubting.remove(runner)).ifPresent(metadata -> metadata.cancel(false));
        stopFetch(runner);
        return runner.stop();
    }

    private void reportSource(CopyRunner runner) {
        SourceTopic topic = view.topics().get(runner.target().topic());
        Uuid before = runner.sourceId();
        long attempt = runner.attempt();
        runner.sourceId(topic == null ? Uuid.ZERO_UUID : topic.idThere());
        runner.handle(new CopyEvent.SourceChanged(sourceStatus(runner)));
        if (runner.attempt() == attempt && !runner.sourceId().equals(before)) {
            runner.handle(new CopyEvent.SourceInterrupted("the source's topic id appeared or disappeared"));
        }
    }

    /** The broker may have been restarted with other data, and with the same leader epochs (hazards.md#restored-source). */
    private void interrupted(int brokerId) {
        CopyEvent event =
                new CopyEvent.SourceInterrupted("the connection to source broker " + brokerId + " was interrupted");
        runners.stream().filter(runner -> runner.readsFrom(brokerId)).toList().forEach(runner -> runner.handle(event));
    }

    private SourceStatus sourceStatus(CopyRunner runner) {
        CopyRunner.Target target = runner.target();
        SourceStatus status = Blockers.status(target.partition(), target.topic(), target.sourceClusterId(), view);
        Failure recorded = blocked.get(target.topic());
        Failure blocker = recorded == null ? settings.blocked().apply(target.topic()) : recorded;
        if (blocker != null) {
            return new SourceStatus(status.source(), blocker);
        }
        if (status.blocker() == null && runner.sourceIdChanged()) {
            return new SourceStatus(status.source(), Blockers.changedId());
        }
        return status.blocker() != null && doubting.containsKey(runner) ? new SourceStatus(null, null) : status;
    }

    /** The wall-clock time of the source's last response; -1 while the source is reachable. */
    public long sourceAwaySinceMs() {
        return settings.awaySinceMs().getAsLong();
    }

    /** Returns how long a healthy source may omit a partition without new records, in milliseconds. */
    public long quietMs() {
        return settings.fetchOptions().maxWaitMs() + unchangedEvery().toMillis() + QUIET_MS;
    }

    private Duration unchangedEvery() {
        Duration longest = Duration.ZERO;
        for (BrokerFetcher fetcher : fetchers.values()) {
            Duration one = fetcher.unchangedEvery();
            longest = one.compareTo(longest) > 0 ? one : longest;
        }
        return longest;
    }

    void wantsHighWatermark(CopyRunner runner, Progress progress) {
        highWatermarks.add(runner, progress);
    }

    /** An append has completed, or the high watermark has risen. */
    void advanced(CopyRunner runner, Progress progress, boolean committed) {
        if (settings.limited().isSynchronous(runner.target().partition().topicId())) {
            if (committed) {
                settings.limited().committed(runner.target().partition(), progress.log());
            }
            if (progress.wantsHighWatermark()) {
                awaited.add(runner);
            }
        }
    }

    /** Counts bytes that a high watermark has passed, if it lagged as far behind the source as in a catch-up. */
    void committed(long bytes, long behind) {
        if (isFarBehind(behind)) {
            settings.pace().committed(bytes);
        }
    }

    /** Requests the local high watermarks that no append will report. The future completes when the request has ended, and never fails. */
    public CompletableFuture<Void> refreshHighWatermarks() {
        highWatermarks.poll();
        return highWatermarks.reported();
    }

    /** Requests the offsets that no fetch or append will report soon, and ends overdue waits; to be called once a second. */
    public void poll() {
        highWatermarks.poll();
        sourceEnds.poll(runners, System.nanoTime(), unchangedEvery());
        proofs.expire(System.nanoTime());
        fetchers.values().forEach(BrokerFetcher::expire);
    }

    boolean isFarBehind(long bytes) {
        return bytes > settings.partitionMaxBytes();
    }

    /** Appends fetched data. If the source has no topic ids, first validates that the data continues the local log. */
    void append(CopyRunner runner, CopyEffect.Append append, FetchedPartition data, int batches) {
        ContinuityChecks.Data fetched = new ContinuityChecks.Data(append, data, batches);
        BatchHeader ours = hasIds(runner) ? null : runner.last();
        if (ours == null || !ContinuityChecks.possible(ours, data)) {
            send(runner, fetched);
        } else {
            proofs.prove(runner, new TopicIdPartition(runner.sourceId(), name(runner)), ours, fetched);
        }
    }

    private static boolean hasIds(CopyRunner runner) {
        return !runner.sourceId().equals(Uuid.ZERO_UUID);
    }

    /** Appends data that continues the local log. */
    void send(CopyRunner runner, ContinuityChecks.Data fetched) {
        FetchedPartition data = fetched.fetched();
        int bytes = data.records().readableBytes();
        if (!hasIds(runner)) {
            List<BatchHeader> headers = RecordBatches.headers(data.records());
            runner.last(headers.get(headers.size() - 1));
        }
        boolean urgent = bytes >= FetchLane.LARGE_BYTES || runner.bytesBehind() > 0;
        settings.rounds().append(() -> write(runner, fetched, bytes), urgent);
    }

    /** Runs on any thread. */
    private void write(CopyRunner runner, ContinuityChecks.Data fetched, int bytes) {
        FetchedPartition data = fetched.fetched();
        long begun = System.nanoTime();
        bridge.append(
                runner.target(),
                fetched.append(),
                data.records().nioBuffer(),
                data::close,
                outcome -> queue.post(() -> {
                    if (!closed && outcome instanceof CopyEvent.Appended) {
                        settings.meter()
                                .appended(
                                        runner.target().ref().mirror(),
                                        bytes,
                                        fetched.batches(),
                                        System.nanoTime() - begun);
                    }
                    runner.appended(outcome, bytes);
                }));
    }

    void carryOut(CopyRunner runner, CopyEffect effect) {
        Consumer<CopyEvent> sink = event -> queue.post(() -> runner.handle(event));
        switch (effect) {
            case CopyEffect.Fetch fetch -> {
                if (!proofs.delays(runner, fetch)) {
                    fetch(runner, fetch);
                }
            }
            case CopyEffect.StopFetch _ -> stopFetch(runner);
            case CopyEffect.Begin begin -> {
                runner.last(null);
                // BEGIN must see the appends of the previous attempt.
                settings.rounds().flush();
                bridge.begin(runner.target(), begin, sink);
            }
            case CopyEffect.SetLogStart set -> bridge.setLogStart(runner.target(), set, sink);
            case CopyEffect.CheckTail check -> queries.checkTail(runner, check);
            case CopyEffect.ListOffsets list -> queries.listOffsets(runner, list);
            case CopyEffect.RefreshSource _ -> settings.refresh().run();
            case CopyEffect.Schedule timer ->
                queue.schedule(
                        () -> runner.handle(new CopyEvent.TimerFired(timer.attempt())),
                        settings.limited()
                                .retryDelay(runner.target().partition().topicId(), timer.delayMs()));
            case CopyEffect.Append _, CopyEffect.Report _ ->
                throw new IllegalStateException(
                        "an effect that needs the records or the listener of its runner: " + effect);
        }
    }

    void fetch(CopyRunner runner, CopyEffect.Fetch fetch) {
        TopicIdPartition partition = new TopicIdPartition(runner.sourceId(), name(runner));
        long behind = runner.bytesBehind();
        runner.allowance()
                .unlimited(
                        settings.limited().contains(runner.target().partition().topicId()));
        FetchPosition position = new FetchPosition(
                partition,
                fetch.offset(),
                fetch.from().epoch(),
                fetch.lastEpoch(),
                fetchBytes(behind, runner.allowance()));
        FetchListener listener = new Listener(runner, fetch.attempt(), settings.meter(), checks);
        fetch(
                runner,
                fetch.from(),
                new FetchTarget(position, listener, isFarBehind(behind), behind == 0, runner.allowance()));
    }

    /** See {@link Retention#neededBytesPerSecond}; 0 for a partition whose lag is too small to yield. */
    long neededBytesPerSecond(String topic, long behind, long timestampMs) {
        return isFarBehind(behind)
                ? settings.retention()
                        .apply(topic)
                        .neededBytesPerSecond(behind, timestampMs, System.currentTimeMillis())
                : 0;
    }

    /** Returns the maximum size of a fetch. Under a rate limit it is small enough that no partition delays the others for long. */
    private int fetchBytes(long behind, Allowance allowance) {
        long limit = settings.pace().smallest(allowance);
        int most = settings.partitionMaxBytes();
        long share = behind < 0 ? 0 : limit / FETCHES_PER_SECOND;
        return limit == 0 ? most : (int) Math.min(most, Math.max(LEAST_BYTES, share));
    }

    /** Fetches from a broker, replacing the partition's previous fetch. */
    void fetch(CopyRunner runner, SourceLeader from, FetchTarget target) {
        BrokerFetcher fetcher = fetchers.computeIfAbsent(
                from.brokerId(),
                id -> new BrokerFetcher(
                        queue,
                        settings.source(),
                        id,
                        settings.fetchOptions(),
                        settings.pace(),
                        settings.rounds(),
                        settings.refresh(),
                        () -> interrupted(id)));
        Fetching now = new Fetching(fetcher, target.position().partition());
        if (!now.equals(fetching.get(runner))) {
            endFetch(runner);
            fetching.put(runner, now);
        }
        fetcher.fetch(target);
    }

    private void stopFetch(CopyRunner runner) {
        proofs.drop(runner);
        endFetch(runner);
    }

    private void endFetch(CopyRunner runner) {
        Fetching before = fetching.remove(runner);
        if (before != null) {
            before.fetcher().stop(before.partition());
        }
    }

    static TopicPartition name(CopyRunner runner) {
        return new TopicPartition(
                runner.target().topic(), runner.target().partition().partition());
    }

    /** Ends all fetches. Appends in flight complete or fail with the bridge client, and are no longer counted. */
    @Override
    public void close() {
        closed = true;
        settings.rounds().flush();
        fetchers.values().forEach(BrokerFetcher::close);
        fetchers.clear();
        fetching.clear();
        proofs.close();
        for (CopyRunner runner : runners) {
            // The result is not awaited: the daemon or the mirror is shutting down.
            var _ = runner.stop();
        }
        runners.forEach(highWatermarks::remove);
        runners.clear();
        doubting.values().forEach(metadata -> metadata.cancel(false));
        doubting.clear();
    }

    /** The fetcher of a partition, and the id under which it is fetched. */
    private record Fetching(BrokerFetcher fetcher, TopicIdPartition partition) {}

    private record Listener(CopyRunner runner, long attempt, CopyMeter meter, ContentChecks checks)
            implements FetchListener {
        @Override
        public void fetched(FetchedPartition answer) {
            int bytes = answer.records().readableBytes();
            if (bytes > 0) {
                meter.fetched(runner.target().ref().mirror(), bytes);
            }
            checks.deliver(runner, attempt, answer);
        }

        @Override
        public void unchanged(long highWatermark, long logStart) {
            runner.unchanged(attempt, highWatermark, logStart);
        }

        @Override
        public void failed(WireException problem) {
            runner.handle(new CopyEvent.SourceFailed(
                    attempt, PartitionFailures.code(problem), String.valueOf(problem.getMessage())));
        }
    }
}
