// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.fake;

import io.kmirrord.protocol.ClusterMetadata;
import io.kmirrord.protocol.EpochEnd;
import io.kmirrord.protocol.EpochQuery;
import io.kmirrord.protocol.FetchOptions;
import io.kmirrord.protocol.FetchPosition;
import io.kmirrord.protocol.FetchResult;
import io.kmirrord.protocol.FetchSession;
import io.kmirrord.protocol.ListedOffset;
import io.kmirrord.protocol.NoBrokerException;
import io.kmirrord.protocol.OffsetSpec;
import io.kmirrord.protocol.ParallelFetches;
import io.kmirrord.protocol.PartitionLeader;
import io.kmirrord.protocol.TopicSelection;
import io.kmirrord.protocol.WireClient;
import io.kmirrord.protocol.WireException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** A source cluster in memory. Its log per partition is a list of batches. Thread-safe by one lock. */
@SuppressWarnings("UndefinedEquals") // Futures are distinguished by identity.
public final class FakeSource implements WireClient {
    final Map<TopicPartition, List<FakeBatch>> logs = new HashMap<>();
    final Map<TopicPartition, Long> starts = new HashMap<>();
    final Map<TopicPartition, Long> denied = new HashMap<>();
    final Map<Integer, Errors> rejectedEpochs = new HashMap<>();
    final List<FakeSession> sessions = new ArrayList<>();
    final List<Fetch> fetches = new ArrayList<>();
    /** The completions of the running {@link #change}. */
    final List<Runnable> due = new ArrayList<>();
    /** Slices handed out and not closed. */
    final AtomicInteger open = new AtomicInteger();

    final AtomicLong fetchedBytes = new AtomicLong();

    private final AtomicInteger readsAhead = new AtomicInteger();
    private final AtomicInteger closed = new AtomicInteger();
    /** The round-trip time that responses report. */
    volatile long roundTripNanos;

    private volatile int spareSlices = Integer.MAX_VALUE;
    private volatile boolean overQuota;
    private volatile CompletableFuture<Void> probe = refused();
    private final AtomicInteger probes = new AtomicInteger();

    /** The epoch lookups that wait for {@link #releaseLookups}, with the responses at the time of their calls. */
    private final Map<CompletableFuture<Map<TopicPartition, EpochEnd>>, Map<TopicPartition, EpochEnd>> heldLookups =
            new HashMap<>();

    private final List<CompletableFuture<Map<TopicPartition, ListedOffset>>> heldOffsets = new ArrayList<>();
    private boolean appliesOptions;
    private boolean holdsOffsets;
    private boolean holdsLookups;
    private int epochLookups;
    private int failing;
    private BiFunction<Integer, byte[], CompletableFuture<Optional<byte[]>>> agent =
            (broker, payload) -> CompletableFuture.completedFuture(Optional.empty());
    boolean stalled;
    final AtomicInteger restarts = new AtomicInteger();
    private Errors epochError = Errors.NONE;
    private @Nullable WireException refusal;
    private @Nullable CompletableFuture<ClusterMetadata> held;
    private final List<TopicSelection> metadataRequests = new ArrayList<>();
    private ClusterMetadata metadata = new ClusterMetadata("source", Map.of(), List.of());

    /** A fetch request, with the numbers of partitions that it added to its session and removed from it. */
    public record Fetch(int added, int removed, int maxBytes) {}

    /** Runs an action under the lock, and its completions afterwards, because their callbacks take the locks of the code under test. */
    void change(Runnable action) {
        if (Thread.holdsLock(this)) {
            action.run();
            return;
        }
        List<Runnable> completions;
        synchronized (this) {
            action.run();
            completions = List.copyOf(due);
            due.clear();
        }
        completions.forEach(Runnable::run);
    }

    /** Returns the fetch requests since the last call. */
    public synchronized List<Fetch> takeFetches() {
        List<Fetch> taken = List.copyOf(fetches);
        fetches.clear();
        return taken;
    }

    public void append(TopicPartition partition, FakeBatch batch) {
        change(() -> {
            logs.computeIfAbsent(partition, key -> new ArrayList<>()).add(batch);
            sessions.forEach(FakeSession::wake);
        });
    }

    /** Replaces a topic's log between two requests, without completing any pending request. */
    public void recreate(TopicPartition partition, List<FakeBatch> log) {
        change(() -> {
            starts.remove(partition);
            logs.put(partition, new ArrayList<>(log));
            sessions.forEach(FakeSession::wake);
        });
    }

    /** Restarts the broker with another log, faster than a client reconnects: only the open fetches fail. */
    public void restore(TopicPartition partition, List<FakeBatch> log) {
        change(() -> {
            restarts.incrementAndGet();
            logs.put(partition, new ArrayList<>(log));
            List.copyOf(sessions).forEach(FakeSession::close);
        });
    }

    public synchronized void logStart(TopicPartition partition, long offset) {
        starts.put(partition, offset);
        List<FakeBatch> log = logs.get(partition);
        if (log != null) {
            log.removeIf(batch -> batch.nextOffset() <= offset);
        }
    }

    /** Denies further fetches below an offset, as if the permission was revoked after the later offsets were fetched. */
    public void denyBelow(TopicPartition partition, long offset) {
        change(() -> {
            denied.put(partition, offset);
            sessions.forEach(FakeSession::wake);
        });
    }

    /** Sets the error of fetches with a current leader epoch from now on. */
    public synchronized void rejectFetchesIn(int leaderEpoch, Errors error) {
        rejectedEpochs.put(leaderEpoch, error);
    }

    public synchronized void metadata(ClusterMetadata answer) {
        metadata = answer;
    }

    /** Sets the responses to {@link #exchange}, by broker id and payload. */
    public synchronized void agent(BiFunction<Integer, byte[], CompletableFuture<Optional<byte[]>>> responses) {
        agent = responses;
    }

    @Override
    public synchronized CompletableFuture<Optional<byte[]>> exchange(int brokerId, int tag, byte[] payload) {
        return agent.apply(brokerId, payload);
    }

    /** Sets the exception for further metadata requests; null lets them succeed. */
    public synchronized void refuseMetadata(@Nullable WireException reason) {
        refusal = reason;
    }

    /** Sets the error of OffsetsForLeaderEpoch from now on. */
    public synchronized void refuseEpochs(Errors error) {
        epochError = error;
    }

    /** Returns the topics of each metadata request so far. */
    public synchronized List<TopicSelection> metadataRequests() {
        return List.copyOf(metadataRequests);
    }

    /** Sets the future that completes the next metadata request. */
    public synchronized void holdMetadata(CompletableFuture<ClusterMetadata> answer) {
        held = answer;
    }

    /** Returns whether a request used the response of {@link #holdMetadata}. */
    public synchronized boolean askedWhatIsHeld() {
        return held == null;
    }

    /** Ends the wait of all open fetches, as after fetch.max.wait.ms without data. */
    public void expire() {
        change(() -> List.copyOf(sessions).forEach(FakeSession::expire));
    }

    /** The open fetches get an empty response, as from a broker whose quota is exceeded. */
    public void throttle() {
        change(() -> sessions.forEach(FakeSession::throttle));
    }

    /** Lets new sessions apply the options that they are opened with, so that a fetch without minimum bytes does not wait. */
    public synchronized void applyOptions() {
        appliesOptions = true;
    }

    /** Stops responding to fetches, as on a saturated connection. Other requests still get responses. */
    public synchronized void stall() {
        stalled = true;
    }

    /** The next fetches of all sessions fail. */
    public void failNext(int fetches) {
        change(() -> {
            failing = fetches;
            sessions.forEach(FakeSession::breakOff);
        });
    }

    synchronized boolean takeFailure() {
        if (failing > 0) {
            failing--;
            return true;
        }
        return false;
    }

    /** Returns the partitions of each session that has a pending request. */
    public synchronized Set<Set<TopicIdPartition>> fetched() {
        Set<Set<TopicIdPartition>> fetched = new HashSet<>();
        sessions.forEach(session -> fetched.add(session.asked()));
        return fetched;
    }

    /** Sets the round-trip time that further responses report. */
    public void roundTrip(Duration time) {
        roundTripNanos = time.toNanos();
    }

    /** Rejects sessionless fetches while this many slices are open, as if there were no spare memory. */
    public void spare(int slices) {
        spareSlices = slices;
    }

    /** Responds to further sessionless fetches without partitions, as a broker does while a client exceeds its quota. */
    public void overQuota() {
        overQuota = true;
    }

    /** Returns the number of sessionless fetches so far. */
    public int readsAhead() {
        return readsAhead.get();
    }

    /** Bytes of batches in all responses so far. */
    public long fetchedBytes() {
        return fetchedBytes.get();
    }

    public int openSlices() {
        return open.get();
    }

    synchronized long end(TopicPartition partition) {
        List<FakeBatch> log = logs.getOrDefault(partition, List.of());
        return log.isEmpty() ? start(partition) : log.get(log.size() - 1).nextOffset();
    }

    synchronized long start(TopicPartition partition) {
        return starts.getOrDefault(partition, 0L);
    }

    @Override
    public synchronized CompletableFuture<ClusterMetadata> metadata(TopicSelection topics) {
        metadataRequests.add(topics);
        CompletableFuture<ClusterMetadata> kept = held;
        if (kept != null) {
            held = null;
            return kept;
        }
        return refusal == null ? CompletableFuture.completedFuture(metadata) : CompletableFuture.failedFuture(refusal);
    }

    @Override
    public synchronized CompletableFuture<Map<TopicPartition, ListedOffset>> listOffsets(
            Map<TopicPartition, OffsetSpec> partitions) {
        if (holdsOffsets) {
            heldOffsets.add(new CompletableFuture<>());
            return heldOffsets.getLast();
        }
        Map<TopicPartition, ListedOffset> answer = new HashMap<>();
        partitions.forEach((partition, spec) -> answer.put(
                partition,
                new ListedOffset(Errors.NONE, spec.timestampMs() == -2 ? start(partition) : end(partition))));
        return CompletableFuture.completedFuture(answer);
    }

    @Override
    public synchronized CompletableFuture<Map<TopicPartition, EpochEnd>> endOffsetsForEpoch(
            Map<TopicPartition, EpochQuery> partitions) {
        Map<TopicPartition, EpochEnd> answer = new HashMap<>();
        partitions.forEach((partition, query) -> {
            int epoch = -1;
            long end = -1;
            for (FakeBatch batch : logs.getOrDefault(partition, List.of())) {
                if (batch.epoch() <= query.leaderEpoch()) {
                    epoch = batch.epoch();
                    end = batch.nextOffset();
                }
            }
            answer.put(partition, new EpochEnd(epochError, epoch, end));
        });
        epochLookups++;
        if (!holdsLookups) {
            return CompletableFuture.completedFuture(answer);
        }
        CompletableFuture<Map<TopicPartition, EpochEnd>> response = new CompletableFuture<>();
        heldLookups.put(response, answer);
        return response;
    }

    /** Lets further offset lookups wait indefinitely. */
    public synchronized void holdOffsets() {
        holdsOffsets = true;
    }

    public synchronized List<CompletableFuture<Map<TopicPartition, ListedOffset>>> heldOffsets() {
        return List.copyOf(heldOffsets);
    }

    /** Delays the responses to further epoch lookups. */
    public synchronized void holdLookups() {
        holdsLookups = true;
    }

    public void releaseLookups() {
        change(() -> {
            holdsLookups = false;
            heldLookups.forEach((lookup, ends) -> due.add(() -> lookup.complete(ends)));
        });
    }

    /** Returns the number of epoch lookups so far. */
    public synchronized int epochLookups() {
        return epochLookups;
    }

    /** Returns the number of epoch lookups that are neither answered nor cancelled. */
    public synchronized long pendingLookups() {
        return heldLookups.keySet().stream().filter(lookup -> !lookup.isDone()).count();
    }

    @Override
    public synchronized FetchSession openSession(int brokerId, FetchOptions options) {
        FakeSession session = new FakeSession(this);
        if (appliesOptions) {
            session.options(options);
        }
        sessions.add(session);
        return session;
    }

    @Override
    public ParallelFetches parallelFetches(int brokerId) {
        return new ParallelFetches() {
            @Override
            public Optional<CompletableFuture<FetchResult>> fetch(FetchPosition position) {
                if (open.get() >= spareSlices) {
                    return Optional.empty();
                }
                readsAhead.incrementAndGet();
                FakeSession session = new FakeSession(FakeSource.this);
                CompletableFuture<FetchResult> answer =
                        session.fetch(overQuota ? List.of() : List.of(position), List.of());
                if (overQuota) {
                    session.expire();
                }
                // Responds out of order.
                long delayMs = position.fetchOffset() % 7;
                return Optional.of(answer.thenApplyAsync(
                        result -> result, CompletableFuture.delayedExecutor(delayMs, TimeUnit.MILLISECONDS)));
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public Optional<PartitionLeader> leader(TopicPartition partition) {
        return Optional.empty();
    }

    /** Sets whether new connections get a response. */
    public void listening(boolean responds) {
        probe = responds ? CompletableFuture.completedFuture(null) : refused();
    }

    /** Lets new connections neither get a response nor fail. */
    public void silent() {
        probe = new CompletableFuture<>();
    }

    private static CompletableFuture<Void> refused() {
        return CompletableFuture.failedFuture(new NoBrokerException("connection refused", null));
    }

    @Override
    public CompletableFuture<Void> probe() {
        probes.incrementAndGet();
        return probe;
    }

    public int probes() {
        return probes.get();
    }

    @Override
    public long timeouts() {
        return 0;
    }

    @Override
    public Optional<String> clusterId() {
        return Optional.of("source");
    }

    @Override
    public void close() {
        closed.incrementAndGet();
    }

    /** Returns how many of its clients were closed. */
    public int closed() {
        return closed.get();
    }

    /** Ends the wait of only those requests that include a partition. */
    public void expireFetchesOf(TopicIdPartition partition) {
        change(() -> List.copyOf(sessions).stream()
                .filter(session -> session.asked().contains(partition))
                .forEach(FakeSession::expire));
    }
}
