// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import io.kmirrord.bridge.wire.MirrorRef;
import io.kmirrord.bridge.wire.TopicIdPartition;
import io.kmirrord.daemon.datapath.limits.Allowance;
import io.kmirrord.daemon.datapath.replication.CopyState.Copying;
import io.kmirrord.daemon.source.SourceLeader;
import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.protocol.BatchHeader;
import io.kmirrord.protocol.FetchedPartition;
import io.kmirrord.statemachine.Anchor;
import io.kmirrord.statemachine.Continuity;
import io.kmirrord.statetopic.kafka.Topics;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link CopyMachine} of one partition under one leadership, and passes on its reports. Confined to the
 * shard's queue.
 */
public final class CopyRunner {
    private static final Logger LOG = LoggerFactory.getLogger(CopyRunner.class);

    private final Target target;
    private final Allowance allowance;
    private final CopyMachine machine;
    private final RandomGenerator random;
    private final MirrorCopies copies;
    private final Tombstones tombstones;
    private final Consumer<CopyReport> listener;
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    private CopyState state;
    private @Nullable Progress lastProgress;
    private final ReasonLog reasons = new ReasonLog();
    private Uuid sourceId = Uuid.ZERO_UUID;
    private Uuid firstSourceId = Uuid.ZERO_UUID;
    private @Nullable BatchHeader last;
    /** The only lookup on the source that the partition awaits. */
    private @Nullable CompletableFuture<?> lookup;

    private int appendsInFlight;
    private long appendedBytes;
    private boolean stopping;
    private long answeredNanos = System.nanoTime();
    private long timestampMs;
    private double bytesPerOffset;

    /**
     * The partition to replicate.
     *
     * @param sourceClusterId the cluster that this generation has replicated from, null if none yet
     * @param highestSourceEpoch the highest under which this generation could append so far, -1 if unknown
     * @param continuity as recorded
     */
    public record Target(
            MirrorRef ref,
            TopicIdPartition partition,
            String topic,
            int leaderEpoch,
            @Nullable String sourceClusterId,
            Anchor anchor,
            int highestSourceEpoch,
            Continuity continuity) {}

    CopyRunner(
            Target target,
            Allowance allowance,
            CopyMachine machine,
            RandomGenerator random,
            MirrorCopies copies,
            Tombstones tombstones,
            Consumer<CopyReport> listener) {
        this.target = target;
        this.allowance = allowance;
        this.machine = machine;
        this.random = random;
        this.copies = copies;
        this.tombstones = tombstones;
        this.listener = listener;
        state = CopyState.initial(target.leaderEpoch(), target.highestSourceEpoch());
    }

    Target target() {
        return target;
    }

    Allowance allowance() {
        return allowance;
    }

    /** The topic id to fetch with: the zero id where the source has none. */
    Uuid sourceId() {
        return sourceId;
    }

    void sourceId(Uuid id) {
        sourceId = id;
        if (firstSourceId.equals(Uuid.ZERO_UUID)) {
            firstSourceId = id;
        }
    }

    /** Returns whether the source has reported two topic ids since this runner started, for a topic with a derived id. */
    boolean sourceIdChanged() {
        return !sourceId.equals(Uuid.ZERO_UUID)
                && !sourceId.equals(firstSourceId)
                && !Topics.id(sourceId).equals(target.partition().topicId());
    }

    /** Returns the last batch of the log. It follows the appends only if the source has no topic ids. */
    @Nullable
    BatchHeader last() {
        return last;
    }

    void last(@Nullable BatchHeader now) {
        last = now;
    }

    /** Returns the source leader that this runner fetches from. */
    SourceLeader source() {
        return state.head().source();
    }

    boolean readsFrom(int brokerId) {
        SourceLeader leader = state.head().status().source();
        return leader != null && leader.brokerId() == brokerId;
    }

    long attempt() {
        return state.head().attempt();
    }

    /** Returns whether the response to its lookup will be discarded. */
    boolean isOutdated() {
        return state instanceof CopyState.Beginning beginning && beginning.stage() == CopyState.Stage.OUTDATED;
    }

    /** Awaits a lookup on the source, which is cancelled when the attempt ends. Its outcome is then not reported. */
    @SuppressWarnings("ReferenceEquality") // A later lookup is another future.
    <T> void await(EventQueue queue, CompletableFuture<T> response, EventQueue.Outcome<T> outcome) {
        cancelLookup();
        lookup = response;
        queue.then(response, (value, problem) -> {
            if (lookup == response) {
                lookup = null;
                outcome.take(value, problem);
            }
        });
    }

    private void cancelLookup() {
        if (lookup != null) {
            lookup.cancel(false);
            lookup = null;
        }
    }

    Tombstones tombstones() {
        return tombstones;
    }

    /** When the source last reported its end offset, by {@link System#nanoTime}; before that, when the runner was started. */
    long answeredNanos() {
        return answeredNanos;
    }

    /** The progress of active replication, or null. */
    public @Nullable Progress progress() {
        return state instanceof Copying copying ? copying.progress() : null;
    }

    /** The bytes left to replicate, estimated from the size of the last fetched data; -1 before the source has responded. */
    long bytesBehind() {
        Progress now = progress();
        return now == null || now.sourceHighWatermark() < 0
                ? -1
                : (long) (Math.max(0, now.sourceHighWatermark() - now.log().end()) * bytesPerOffset);
    }

    /** Lets the log start follow that of the source up to an offset; until then it stays. */
    public void allowLogStart(long offset) {
        handle(new CopyEvent.LogStartAllowed(attempt(), offset));
    }

    /** The most recent replication progress, retained while the source is unreachable. Null before replication has started. */
    public @Nullable Progress lastProgress() {
        return lastProgress;
    }

    /** Returns the reason for the current phase, for status output. */
    public String reason() {
        return reasons.last();
    }

    public CopyPhase phase() {
        return state.phase();
    }

    /** Bytes that the bridge acknowledged. */
    public long appendedBytes() {
        return appendedBytes;
    }

    void handle(CopyEvent event) {
        handle(event, null);
    }

    /**
     * The source has nothing new. Thousands of idle partitions get this call repeatedly, so it must be cheap when
     * nothing has changed.
     */
    void unchanged(long attempt, long highWatermark, long logStart) {
        Progress progress = progress();
        if (stopping || progress == null || attempt != attempt() || !progress.isNoNews(highWatermark, logStart)) {
            handle(new CopyEvent.Fetched(attempt, null, highWatermark, logStart));
            return;
        }
        answeredNanos = System.nanoTime();
        reportAnswer(progress);
        listener.accept(progress.report());
    }

    private void reportAnswer(Progress progress) {
        long sourceEnd = progress.sourceHighWatermark();
        // The lag in bytes is unknown until records have been fetched.
        if (sourceEnd >= 0 && (bytesPerOffset > 0 || sourceEnd <= progress.log().end())) {
            allowance.sourceAt(sourceEnd, bytesPerOffset, copies.isFarBehind(bytesBehind()), answeredNanos);
            allowance.needs(copies.neededBytesPerSecond(target.topic(), bytesBehind(), timestampMs));
        }
        listener.accept(progress.answer());
    }

    /**
     * Runs one step of the state machine.
     *
     * @param data the data for an Append of this step; closed here unless it is appended
     */
    void handle(CopyEvent event, @Nullable FetchedPartition data) {
        if (stopping) {
            close(data);
            return;
        }
        boolean answered = event instanceof CopyEvent.Fetched fetched && fetched.attempt() == attempt();
        if (answered) {
            answeredNanos = System.nanoTime();
        }
        if (event instanceof CopyEvent.Fetched fetched && fetched.batches() != null) {
            bytesPerOffset = fetched.batches().bytesPerOffset();
            timestampMs = fetched.batches().timestampMs();
        }
        CopyStep step = machine.step(state, event, random);
        log(step);
        Progress before = progress();
        if (step.next().head().attempt() != attempt()) {
            cancelLookup();
        }
        state = step.next();
        Progress progress = progress();
        if (progress != null) {
            // After replication restarts, the source's end offset is unknown until the source responds.
            if (lastProgress == null || progress.sourceHighWatermark() >= 0) {
                lastProgress = progress;
            }
            if (progress.wantsHighWatermark()) {
                copies.wantsHighWatermark(this, progress);
            }
            if (answered) {
                reportAnswer(progress);
            }
            boolean committed = before != null
                    && progress.log().highWatermark() > before.log().highWatermark();
            if (before != null && committed) {
                copies.committed(before.bytesAhead() - progress.bytesAhead(), before.bytesAhead() + bytesBehind());
            }
            if (committed || event instanceof CopyEvent.Appended) {
                copies.advanced(this, progress, committed);
            }
        }
        boolean used = false;
        for (CopyEffect effect : step.effects()) {
            if (effect instanceof CopyEffect.Append append && data != null) {
                used = true;
                appendsInFlight++;
                int batches = event instanceof CopyEvent.Fetched it && it.batches() != null
                        ? it.batches().count()
                        : 0;
                copies.append(this, append, data, batches);
            } else if (effect instanceof CopyEffect.Report report) {
                listener.accept(report.report());
            } else {
                copies.carryOut(this, effect);
            }
        }
        if (!used) {
            close(data);
        }
    }

    private static void close(@Nullable FetchedPartition data) {
        if (data != null) {
            data.close();
        }
    }

    /** Handles the response to an append, or its loss. */
    void appended(CopyEvent outcome, long bytes) {
        appendsInFlight--;
        if (outcome instanceof CopyEvent.Appended) {
            appendedBytes += bytes;
        }
        handle(outcome);
        completeIfStopped();
    }

    /** Stops accepting events; completes when no append is in flight. */
    CompletableFuture<Void> stop() {
        stopping = true;
        cancelLookup();
        completeIfStopped();
        return stopped;
    }

    private void completeIfStopped() {
        if (stopping && appendsInFlight == 0) {
            stopped.complete(null);
        }
    }

    private void log(CopyStep step) {
        String reason = step.reason();
        if (reason == null) {
            return;
        }
        String line = "{}-{} {} -> {}: {}";
        int partition = target.partition().partition();
        if (step.next().phase() == CopyPhase.BEGINNING
                || !reasons.isNews(reason, step.next().head().failures())) {
            LOG.debug(
                    line, target.topic(), partition, state.phase(), step.next().phase(), reason);
            return;
        }
        LOG.info(line, target.topic(), partition, state.phase(), step.next().phase(), reason);
    }
}
