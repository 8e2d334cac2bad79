// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import static io.kmirrord.daemon.threads.Calls.await;

import io.kmirrord.bridge.client.BridgeClient;
import io.kmirrord.bridge.truncation.Obstacle;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.TopicIdPartition;
import io.kmirrord.daemon.source.BridgeReads;
import io.kmirrord.protocol.BatchHeader;
import io.kmirrord.protocol.RecordBatches;
import io.kmirrord.statemachine.Effect;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.Event;
import io.kmirrord.statemachine.decision.EpochBlocks;
import io.kmirrord.statemachine.decision.EpochStart;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statemachine.decision.LocalLog;
import io.kmirrord.statemachine.decision.ReplicaLog;
import io.kmirrord.statetopic.kafka.Problems;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Effects that the local bridge carries out. Thread-safe. */
final class BridgeEffects {
    /** The timeout of each wait for replicas. A longer wait fails with an error that names them, and is retried. */
    private static final int WAIT_MS = 20_000;

    /** Counts from a follower's last fetch, so that all partitions together wait only once for a frozen one. */
    static final long SILENCE_MS = 20_000;

    /** The longest that a wait for the high watermark holds one of the bridge's few {@code wait.threads} at a time. */
    private static final int SLICE_MS = 50;

    private static final long SILENT_POLL_MS = 1_000;

    /** A log of more batches than this holds records: stops leave few control batches, of 78 bytes at most. */
    private static final int MOST_CONTROL_BATCHES = 500;

    private static final int CONTROL_BATCHES_BYTES = 1 << 12;

    private final BridgeClient bridge;
    private final BooleanSupplier upgraded;
    private final Consumer<MirrorPartition> onSilence;

    /** For callers that write no mark, or that cannot know the other nodes' releases. */
    BridgeEffects(BridgeClient bridge) {
        this(bridge, () -> true, _ -> {});
    }

    /**
     * @param upgraded whether every bridge of the cluster can read a mark without a max timestamp
     * @param onSilence called, repeatedly, while a partition's high watermark waits only for silent followers
     */
    BridgeEffects(BridgeClient bridge, BooleanSupplier upgraded, Consumer<MirrorPartition> onSilence) {
        this.onSilence = onSilence;
        this.bridge = bridge;
        this.upgraded = upgraded;
    }

    /** Includes the whole leader epoch history, which can fill the bridge's output if many partitions request it. */
    CompletableFuture<Response.PartitionDescription> describe(TopicIdPartition id) {
        return BridgeReads.retried(() -> bridge.send(new Request.Describe(List.of(id)), Response.Description.class))
                .thenApply(description -> led(id, description));
    }

    /** See {@link Request.DescribeLight}. */
    CompletableFuture<Response.PartitionDescription> describeLight(TopicIdPartition id) {
        return description(id).thenApply(description -> led(id, description));
    }

    private CompletableFuture<Response.Description> description(TopicIdPartition id) {
        return BridgeReads.describeLight(bridge, List.of(id));
    }

    /** Returns the partition's cleaner limit; {@link Long#MAX_VALUE} if it has none. */
    CompletableFuture<Long> cleanerLimit(MirrorPartition partition) {
        return bridge.send(
                        new Request.DescribeCleanerLimits(List.of(partition.bridgeId())), Response.CleanerLimits.class)
                .thenApply(limits -> limits.offsets().get(0) == Response.CleanerLimits.NONE
                        ? Long.MAX_VALUE
                        : limits.offsets().get(0))
                .exceptionallyCompose(failure -> Problems.unwrap(failure) instanceof BridgeException rejected
                                && (rejected.code() == ErrorCode.UNSUPPORTED_VERSION
                                        || rejected.code() == ErrorCode.UNSUPPORTED_BROKER)
                        ? CompletableFuture.completedFuture(Long.MAX_VALUE)
                        : CompletableFuture.failedFuture(failure));
    }

    private static Response.PartitionDescription led(TopicIdPartition id, Response.Description description) {
        if (description.partitions().isEmpty()
                || !description.partitions().get(0).leader()) {
            throw new CompletionException(
                    new BridgeException(ErrorCode.NOT_LEADER, "the local broker does not lead " + id));
        }
        return description.partitions().get(0);
    }

    CompletableFuture<Event> describeLog(MirrorPartition partition, Effect.DescribeLog effect) {
        return describe(partition.bridgeId())
                .thenCompose(log -> controlOnly(partition, log)
                        .thenApply(controlOnly -> new Event.LogDescribed(effect.id(), localLog(log, controlOnly))));
    }

    private CompletableFuture<Boolean> controlOnly(MirrorPartition partition, Response.PartitionDescription log) {
        long offsets = log.logEndOffset() - log.logStartOffset();
        boolean mayHaveGap = log.epochs().stream().anyMatch(entry -> entry.epoch() >= EpochBlocks.BLOCK);
        return offsets == 0 || (offsets > MOST_CONTROL_BATCHES && !mayHaveGap)
                ? CompletableFuture.completedFuture(false)
                : controlOnly(partition, log.logStartOffset(), log.logEndOffset(), MOST_CONTROL_BATCHES)
                        // A batch that exceeds a frame is not a control batch.
                        .exceptionallyCompose(problem -> BridgeReads.isRejection(problem, ErrorCode.FRAME_TOO_LARGE)
                                ? CompletableFuture.completedFuture(false)
                                : CompletableFuture.failedFuture(problem));
    }

    /** A read ends with its segment, and each offset gap can start a new one. */
    private CompletableFuture<Boolean> controlOnly(MirrorPartition partition, long from, long end, int mostBatches) {
        return readIfLocal(partition, from, CONTROL_BATCHES_BYTES).thenCompose(records -> {
            List<BatchHeader> batches = RecordBatches.headers(Unpooled.wrappedBuffer(records.records()));
            boolean all = isControlUpTo(end, batches);
            return all || batches.size() >= mostBatches || !isControlUpTo(from, batches)
                    ? CompletableFuture.completedFuture(all)
                    : controlOnly(
                            partition, batches.get(batches.size() - 1).nextOffset(), end, mostBatches - batches.size());
        });
    }

    /** Returns whether the batches reach the end of the log, and all are control batches. */
    static boolean isControlUpTo(long logEndOffset, List<BatchHeader> batches) {
        return !batches.isEmpty()
                && batches.get(batches.size() - 1).nextOffset() >= logEndOffset
                && batches.stream().allMatch(BatchHeader::isControl);
    }

    private static LocalLog localLog(Response.PartitionDescription log, boolean controlOnly) {
        List<EpochStart> epochs = log.epochs().stream()
                .map(entry -> new EpochStart(entry.epoch(), entry.startOffset()))
                .toList();
        // The first replica is the leader. The others are checked when the truncation is measured.
        List<ReplicaLog> replicas = log.replicas().stream()
                .map(replica -> new ReplicaLog(
                        replica.nodeId(), replica.equals(log.replicas().get(0)) ? log.cleanerCheckpoint() : -1))
                .toList();
        // A leader that clients can write to creates an epoch entry before its first record; a fenced one does not.
        boolean untouched = log.logStartOffset() == 0 && log.logEndOffset() == 0 && epochs.isEmpty();
        return new LocalLog(
                log.logStartOffset(),
                log.logEndOffset(),
                log.highWatermark(),
                epochs,
                log.compacted(),
                !untouched,
                replicas,
                controlOnly);
    }

    /**
     * Returns why compaction prevents a truncation; empty if it does not. Fails if the truncation has to wait. Only this check finds
     * rebuilt replicas, so a compacted log also waits for an in-sync replica that is unreachable.
     */
    CompletableFuture<String> compaction(MirrorPartition partition, long offset, long contactMs) {
        Request request =
                new Request.CheckTruncations(List.of(partition.bridgeId().truncatedTo(offset)));
        return bridge.send(request, Response.Obstacles.class)
                .thenApply(response -> response.obstacles().get(0).writtenAfter(contactMs))
                .thenCompose(found -> found.kind() == Obstacle.Kind.UNKNOWN
                        ? describeLight(partition.bridgeId()).thenApply(log -> reason(found, log.compacted()))
                        : CompletableFuture.completedFuture(reason(found, found.kind() == Obstacle.Kind.WAITS)));
    }

    private static String reason(Obstacle found, boolean waits) {
        if (waits) {
            throw new CompletionException(new EffectFailure(
                    FailureCode.REPLICAS_LAG, "the partition cannot be truncated yet: " + found.reason()));
        }
        return found.kind() == Obstacle.Kind.FROM_SCRATCH ? found.reason() : "";
    }

    /**
     * The bridge raises the leader epoch when it gives up on an absent replica. That is not a failure: the new leadership abandons this
     * effect and repeats the step, so the error is reported only if that leadership does not arrive.
     */
    static CompletableFuture<Event> unlessSuperseded(CompletableFuture<Event> effect) {
        return effect.exceptionallyCompose(problem -> {
            if (Problems.unwrap(problem) instanceof BridgeException rejected
                    && rejected.code() == ErrorCode.FENCED_LEADER_EPOCH) {
                return BridgeReads.after(WAIT_MS).thenCompose(_ -> CompletableFuture.failedFuture(problem));
            }
            return CompletableFuture.failedFuture(problem);
        });
    }

    CompletableFuture<Response.Cut> truncate(MirrorPartition partition, Effect.Truncate effect) {
        Request request = new Request.Truncate(
                partition.ref(effect.id()),
                partition.bridgeId(),
                effect.id().leaderEpoch(),
                effect.offset(),
                effect.savedTo(),
                effect.nextEpoch());
        return bridge.send(request, Response.Cut.class);
    }

    CompletableFuture<Event> restartAt(MirrorPartition partition, Effect.RestartAt effect, Cancellation cancellation) {
        Request request = new Request.RestartAt(
                partition.ref(effect.id()),
                partition.bridgeId(),
                effect.id().leaderEpoch(),
                effect.offset(),
                effect.savedTo(),
                WAIT_MS);
        return unlessSuperseded(
                whileFollowersTruncate(partition, cancellation, () -> bridge.send(request, Response.Cut.class))
                        .thenApply(cut -> new Event.CutDone(effect.id(), cut.logEndOffset())));
    }

    CompletableFuture<Event> awaitBarrier(
            MirrorPartition partition, Effect.AwaitBarrier effect, Cancellation cancellation) {
        return unlessSuperseded(
                whileFollowersTruncate(partition, cancellation, () -> await(partition, effect.id(), -1, WAIT_MS))
                        .thenApply(awaited -> new Event.BarrierReached(effect.id())));
    }

    /**
     * Repeats a wait that timed out for an in-sync follower, which may be scanning a segment. Kafka limits this wait: it removes a follower
     * whose log end differs from the ISR after {@code replica.lag.time.max.ms}.
     */
    private <R> CompletableFuture<R> whileFollowersTruncate(
            MirrorPartition partition, Cancellation cancellation, Supplier<CompletableFuture<R>> wait) {
        return wait.get()
                .exceptionallyCompose(problem -> BridgeReads.isRejection(problem, ErrorCode.TIMEOUT)
                        ? describeLight(partition.bridgeId())
                                .thenCompose(log -> hasTruncatingFollower(log) && !cancellation.isCancelled()
                                        ? whileFollowersTruncate(partition, cancellation, wait)
                                        : CompletableFuture.failedFuture(problem))
                        : CompletableFuture.failedFuture(problem));
    }

    private static boolean hasTruncatingFollower(Response.PartitionDescription log) {
        return log.replicas().stream()
                .anyMatch(replica -> replica.inSync() && replica.logEndOffset() != log.logEndOffset());
    }

    private CompletableFuture<Response.Awaited> await(
            MirrorPartition partition, EffectId id, long highWatermark, int timeoutMs) {
        return bridge.send(
                new Request.Await(partition.bridgeId(), id.leaderEpoch(), highWatermark, timeoutMs),
                Response.Awaited.class);
    }

    /**
     * Waits for a high watermark. Kafka removes a hung follower only from the partitions in which it lags, so a wait for it must not keep
     * other partitions from writing.
     */
    private CompletableFuture<Response.Awaited> await(MirrorPartition partition, EffectId id, long highWatermark) {
        return poll(partition, id, highWatermark, SLICE_MS, System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(WAIT_MS));
    }

    private CompletableFuture<Response.Awaited> poll(
            MirrorPartition partition, EffectId id, long highWatermark, int timeoutMs, long deadlineNs) {
        return await(partition, id, highWatermark, timeoutMs).exceptionallyCompose(problem -> {
            if (!BridgeReads.isRejection(problem, ErrorCode.TIMEOUT) || System.nanoTime() - deadlineNs >= 0) {
                return CompletableFuture.failedFuture(problem);
            }
            return describeLight(partition.bridgeId()).thenCompose(log -> {
                if (!awaitsOnlySilence(log, highWatermark)) {
                    return poll(partition, id, highWatermark, SLICE_MS, deadlineNs);
                }
                onSilence.accept(partition);
                return BridgeReads.after(SILENT_POLL_MS)
                        .thenCompose(_ -> poll(partition, id, highWatermark, 0, deadlineNs));
            });
        });
    }

    /** A follower that has not fetched from a new leader yet is not known to be hung. */
    private static boolean awaitsOnlySilence(Response.PartitionDescription log, long highWatermark) {
        List<Response.ReplicaState> awaited = log.replicas().stream()
                .filter(replica -> replica.inSync() && replica.logEndOffset() < highWatermark)
                .toList();
        return !awaited.isEmpty()
                && awaited.stream().allMatch(replica -> replica.lastFetchTimeMs() > 0 && isSilent(log, replica));
    }

    static boolean isSilent(Response.PartitionDescription log, Response.ReplicaState replica) {
        // The first replica is the leader, with the broker's current time.
        return Math.abs(log.replicas().getFirst().lastFetchTimeMs() - replica.lastFetchTimeMs()) >= SILENCE_MS;
    }

    CompletableFuture<Event> awaitHighWatermark(MirrorPartition partition, Effect.AwaitHighWatermark effect) {
        EffectId id = effect.id();
        return description(partition.bridgeId()).thenCompose(description -> {
            Response.PartitionDescription log = led(partition.bridgeId(), description);
            Fence fence = description.fences().get(partition.id().topicId());
            return boundary(fence, partition, id, log)
                    .map(CompletableFuture::completedFuture)
                    .orElseGet(() -> await(partition, id, log.logEndOffset())
                            .thenCompose(awaited -> describeLight(partition.bridgeId()))
                            .thenApply(
                                    now -> boundary(fence, partition, id, now).orElseGet(() -> reached(id, now))))
                    .thenCompose(end -> StopBatch.addTo(end, this, partition, log));
        });
    }

    private static Optional<Event> boundary(
            @Nullable Fence fence, MirrorPartition partition, EffectId id, Response.PartitionDescription log) {
        return fence == null ? Optional.empty() : StopBoundary.passed(fence, partition, id, log);
    }

    private static Event reached(EffectId id, Response.PartitionDescription log) {
        if (log.highWatermark() < log.logEndOffset() || log.leaderEpoch() != id.leaderEpoch()) {
            // Records were appended during the wait, but the recorded offset must be the log end offset.
            throw new CompletionException(new EffectFailure(
                    FailureCode.NOT_ENOUGH_REPLICAS,
                    "high watermark " + log.highWatermark() + " is below the log end " + log.logEndOffset()));
        }
        List<Response.EpochEntry> epochs = log.epochs();
        int last = epochs.isEmpty() ? -1 : epochs.get(epochs.size() - 1).epoch();
        return new Event.HighWatermarkReached(id, log.logEndOffset(), last);
    }

    CompletableFuture<Event> abortOpen(MirrorPartition partition, Effect.AbortOpen effect) {
        EffectId id = effect.id();
        return bridge.send(
                        Request.endOpen(partition.ref(id), partition.bridgeId(), id.leaderEpoch(), effect.commits()),
                        Response.Aborted.class)
                .thenCompose(aborted -> await(partition, id, aborted.logEndOffset()))
                .thenApply(awaited -> new Event.OpenAborted(id));
    }

    /** Writes the two marks of an offset gap.  */
    CompletableFuture<Event> putGap(MirrorPartition partition, EffectId id, long gap) {
        Request request = new Request.MarkGap(
                partition.ref(id), partition.bridgeId(), id.leaderEpoch(), gap, !upgraded.getAsBoolean());
        return bridge.send(request, Response.Marks.class)
                .thenCompose(marks -> await(partition, id, marks.last() + 1)
                        .thenApply(awaited -> new Event.MarkPut(id, marks.last(), marks.gap())));
    }

    CompletableFuture<Event> putMark(MirrorPartition partition, EffectId id) {
        return markOf(partition, id)
                .thenCompose(present -> present.isPresent()
                        ? CompletableFuture.completedFuture(present.get())
                        : bridge.send(
                                        new Request.ResetMark(
                                                partition.ref(id),
                                                partition.bridgeId(),
                                                id.leaderEpoch(),
                                                !upgraded.getAsBoolean()),
                                        Response.Marked.class)
                                .thenApply(Response.Marked::offset))
                .thenCompose(
                        offset -> await(partition, id, offset + 1).thenApply(awaited -> new Event.MarkPut(id, offset)));
    }

    /** Finds this stop's mark at the end of the log, left by a daemon that died before recording it. */
    private CompletableFuture<Optional<Long>> markOf(MirrorPartition partition, EffectId id) {
        return describeLight(partition.bridgeId())
                .thenCompose(log -> log.logEndOffset() == log.logStartOffset()
                        ? CompletableFuture.completedFuture(Optional.empty())
                        : headerAt(partition, log.logEndOffset() - 1)
                                .thenApply(last -> markIn(last.stream().toList(), id)));
    }

    /**
     * Returns the offset of the mark that ends the batches, if it was written in this stop's block of epochs; an older mark was mirrored.
     * In a client's topic, marks are the only control batches without a producer.
     */
    static Optional<Long> markIn(List<BatchHeader> batches, EffectId id) {
        if (batches.isEmpty()) {
            return Optional.empty();
        }
        BatchHeader last = batches.get(batches.size() - 1);
        boolean mark = last.isControl() && last.producerId() < 0;
        boolean ours = last.leaderEpoch() / EpochBlocks.BLOCK == id.leaderEpoch() / EpochBlocks.BLOCK;
        return mark && ours ? Optional.of(last.baseOffset()) : Optional.empty();
    }

    /** Reads raw batches, starting at an offset. */
    CompletableFuture<Response.Records> read(MirrorPartition partition, long offset, int maxBytes) {
        return bridge.send(new Request.Read(partition.bridgeId(), offset, maxBytes), Response.Records.class);
    }

    /**
     * Reads the header of the first batch from an offset on; empty if there is no local one. The whole batch could exceed this
     * broker's {@code max.frame.bytes}, which must prevent neither a stop nor a comparison.
     */
    CompletableFuture<Optional<BatchHeader>> headerAt(MirrorPartition partition, long offset) {
        return readIfLocal(partition, offset, Request.Read.HEADER_ONLY).thenApply(read -> {
            byte[] header =
                    new byte[Math.min(Request.Read.HEADER_ONLY, read.records().remaining())];
            read.records().duplicate().get(header);
            return header.length == 0 ? Optional.empty() : Optional.of(RecordBatches.headerOnly(header));
        });
    }

    /** Like {@link #read}, but without batches if they are only in tiered storage, as all of an idle partition can be. */
    CompletableFuture<Response.Records> readIfLocal(MirrorPartition partition, long offset, int maxBytes) {
        return read(partition, offset, maxBytes)
                .exceptionallyCompose(problem -> Problems.unwrap(problem) instanceof BridgeException refusal
                                && refusal.code() == ErrorCode.UPLOADED_DATA
                        ? CompletableFuture.completedFuture(new Response.Records(-1, -1, ByteBuffer.allocate(0)))
                        : CompletableFuture.failedFuture(problem));
    }

    /** The fence of a topic in this node's view of the metadata. */
    CompletableFuture<Optional<Fence>> fence(MirrorPartition partition) {
        return description(partition.bridgeId())
                .thenApply(description -> Optional.ofNullable(
                        description.fences().get(partition.id().topicId())));
    }
}
