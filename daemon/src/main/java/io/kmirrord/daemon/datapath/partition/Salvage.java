// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.bridge.wire.Response;
import io.kmirrord.daemon.datapath.salvage.SalvageDraft;
import io.kmirrord.daemon.datapath.salvage.SalvageException;
import io.kmirrord.daemon.datapath.salvage.SalvageStore;
import io.kmirrord.daemon.datapath.salvage.SalvageSubject;
import io.kmirrord.daemon.source.BridgeReads;
import io.kmirrord.protocol.BatchHeader;
import io.kmirrord.protocol.RecordBatches;
import io.kmirrord.statemachine.Effect;
import io.kmirrord.statemachine.SalvageReason;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statetopic.export.SalvageManifest;
import io.kmirrord.statetopic.kafka.Threads;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Saves the records that a truncation removes, byte for byte, before the truncation. It saves all of them or none
 * (hazards.md#incomplete-salvage). Thread-safe; reads and writes block a thread of the executor.
 */
final class Salvage {
    private static final int READ_BYTES = 2 << 20;

    /** Bounds the threads and the open files of a failback that truncates thousands of partitions. */
    private static final int AT_ONCE = 16;

    /** A draft that no salvage has taken by then belongs to a truncation that was rejected or abandoned. */
    private static final long DRAFT_MINUTES = 10;

    private static final long MEASUREMENT_HOURS = 24;

    /**
     * Held from a read until its batches are written. A batch is returned whole regardless of its size, so only one read at a time bounds
     * the heap, and keeps the bridge's unread responses below the size at which it rejects the requests of all partitions.
     */
    private final Lock reading = new ReentrantLock(true);

    /** The measured tails, until they are salvaged. A retry after a failed check reuses their totals. */
    private final Map<MirrorPartition, MeasuredTail> measured = new ConcurrentHashMap<>();

    private record Attempt(MirrorPartition partition, int leaderEpoch, long from) {}

    /** How far a salvage without a measurement had read when it failed. Its retry reads nothing until that much is free. */
    private final Map<Attempt, Long> leastBytes = new ConcurrentHashMap<>();

    private final Lock largeSalvage = new ReentrantLock(true);
    private final MeasuredTail.Budget budget = new MeasuredTail.Budget();
    private final SalvageStore store;
    private final Consumer<SalvageManifest> saved;
    private final BridgeEffects local;
    private final Executor io;

    /** A consistent failover must not queue behind the salvages of another mirror's failback. */
    private final Executor rewinds;

    /** @param saved called with each salvage; does not block */
    Salvage(SalvageStore store, Consumer<SalvageManifest> saved, BridgeEffects local, Executor io, Executor rewinds) {
        this.store = store;
        this.saved = saved;
        this.local = local;
        this.io = io;
        this.rewinds = rewinds;
    }

    /** Returns the executor for a daemon's salvages; it has no threads while idle. */
    static ExecutorService threads() {
        return Threads.pool("kmirrord-salvage", AT_ONCE);
    }

    /** Measures the records that a truncation removes. */
    CompletableFuture<CutContent> measure(MirrorPartition partition, long from, Cancellation cancellation) {
        return CompletableFuture.supplyAsync(
                () -> {
                    cancellation.check();
                    Response.PartitionDescription log = describe(partition);
                    MeasuredTail known = measured.get(partition);
                    return known != null && known.describes(from, log)
                            ? known.content()
                            : measure(partition, from, log, cancellation);
                },
                io);
    }

    private CutContent measure(
            MirrorPartition partition, long from, Response.PartitionDescription log, Cancellation cancellation) {
        forget(partition);
        MeasuredTail tail = new MeasuredTail(store, budget, partition, from, log);
        boolean kept = false;
        try {
            kept = read(partition, from, cancellation, tail::add) == log.logEndOffset()
                    && tail.isLarge()
                    && measured.putIfAbsent(partition, tail) == null;
        } finally {
            if (!kept) {
                tail.discardDraft();
            }
        }
        if (kept) {
            cancellation.onCancel(() -> io.execute(tail::discardDraft));
            CompletableFuture.delayedExecutor(DRAFT_MINUTES, TimeUnit.MINUTES, io)
                    .execute(tail::discardDraft);
            CompletableFuture.delayedExecutor(MEASUREMENT_HOURS, TimeUnit.HOURS, io)
                    .execute(() -> measured.remove(partition, tail));
        }
        return tail.content();
    }

    private void forget(MirrorPartition partition) {
        MeasuredTail tail = measured.remove(partition);
        if (tail != null) {
            tail.discardDraft();
        }
    }

    private Response.PartitionDescription describe(MirrorPartition partition) {
        return local.describeLight(partition.bridgeId()).join();
    }

    /**
     * Saved records.
     *
     * @param end offset after the last
     */
    record Saved(long end, long records, long bytes) {}

    /**
     * Saves the log from an offset on.
     *
     * @return fails with {@link EffectFailure} SALVAGE_FAILED, and then no file remains on disk
     */
    CompletableFuture<Saved> save(
            MirrorPartition partition,
            Effect.Salvage effect,
            @Nullable String sourceClusterId,
            Cancellation cancellation) {
        SalvageSubject subject = new SalvageSubject(
                partition.id(),
                partition.topic(),
                effect.id(),
                effect.reason(),
                sourceClusterId,
                effect.fromOffset(),
                effect.origin());
        return CompletableFuture.supplyAsync(
                () -> {
                    Saved result = sealMeasured(partition, subject, cancellation)
                            .orElseGet(() -> inTurn(partition, subject, effect.bytes(), cancellation));
                    forget(partition);
                    return result;
                },
                effect.reason() == SalvageReason.REWIND ? rewinds : io);
    }

    private Optional<Saved> sealMeasured(MirrorPartition partition, SalvageSubject subject, Cancellation cancellation) {
        MeasuredTail tail = measured.get(partition);
        if (tail == null) {
            return Optional.empty();
        }
        Response.PartitionDescription log = describe(partition);
        try (SalvageDraft draft = tail.takeDraft(subject.fromOffset(), log)) {
            if (draft == null) {
                return Optional.empty();
            }
            cancellation.check();
            draft.assign(subject);
            return Optional.of(seal(draft, log.logEndOffset()));
        } catch (IOException e) {
            throw failed(e);
        }
    }

    /** Large salvages that each fit, but not together, would otherwise all fail near their end, in every attempt. */
    private Saved inTurn(MirrorPartition partition, SalvageSubject subject, long bytes, Cancellation cancellation) {
        if (bytes < READ_BYTES) {
            return readAndSeal(partition, subject, bytes, cancellation);
        }
        largeSalvage.lock();
        try {
            return readAndSeal(partition, subject, bytes, cancellation);
        } finally {
            largeSalvage.unlock();
        }
    }

    private Saved readAndSeal(
            MirrorPartition partition, SalvageSubject subject, long bytes, Cancellation cancellation) {
        cancellation.check();
        Attempt attempt = new Attempt(partition, subject.effect().leaderEpoch(), subject.fromOffset());
        CutContent content = new CutContent();
        try (SalvageDraft draft = open(subject, bytes > 0 ? bytes : leastBytes.getOrDefault(attempt, 0L))) {
            long end = read(
                    partition,
                    subject.fromOffset(),
                    cancellation,
                    (records, headers) -> append(draft, content, records, headers));
            return seal(draft, end);
        } catch (CompletionException e) {
            if (bytes == 0 && content.bytes() >= READ_BYTES && leastBytes.put(attempt, content.bytes()) == null) {
                CompletableFuture.delayedExecutor(MEASUREMENT_HOURS, TimeUnit.HOURS, io)
                        .execute(() -> leastBytes.remove(attempt));
            }
            throw e;
        }
    }

    private SalvageDraft open(SalvageSubject subject, long bytes) {
        try {
            return store.open(subject, bytes);
        } catch (IOException e) {
            throw failed(e);
        }
    }

    private CompletionException failed(IOException e) {
        String what = e instanceof SalvageException ? e.getMessage() : e.toString();
        return new CompletionException(
                new EffectFailure(FailureCode.SALVAGE_FAILED, "salvage in " + store.dir() + ": " + what));
    }

    /** Passes on the log from an offset, part by part. Returns its end offset. */
    private long read(
            MirrorPartition partition,
            long from,
            Cancellation cancellation,
            BiConsumer<Response.Records, List<BatchHeader>> parts) {
        long next = from;
        while (true) {
            long offset = next;
            reading.lock();
            try {
                cancellation.check();
                Response.Records records = BridgeReads.retried(() -> local.read(partition, offset, READ_BYTES))
                        .join();
                // After a cancellation, the log may already have the batches of the stop.
                cancellation.check();
                List<BatchHeader> headers = headers(records);
                next = nextOffset(partition, records, headers, next);
                parts.accept(records, headers);
                if (next >= records.logEndOffset()) {
                    return records.logEndOffset();
                }
            } finally {
                reading.unlock();
            }
        }
    }

    private static List<BatchHeader> headers(Response.Records records) {
        return RecordBatches.headers(Unpooled.wrappedBuffer(records.records()));
    }

    /** Returns the offset after the last batch of a response. A response without progress must not be mistaken for the end of the log. */
    private static long nextOffset(
            MirrorPartition partition, Response.Records records, List<BatchHeader> headers, long from) {
        long next = headers.isEmpty() ? from : headers.getLast().nextOffset();
        if (next <= from && from < records.logEndOffset()) {
            throw new CompletionException(new EffectFailure(
                    FailureCode.SALVAGE_FAILED,
                    partition + " ends at offset " + records.logEndOffset() + ", but nothing can be read from offset "
                            + from + "; check the broker's disk"));
        }
        return next;
    }

    private void append(SalvageDraft draft, CutContent content, Response.Records records, List<BatchHeader> headers) {
        content.add(headers);
        try {
            draft.append(records.records(), headers.size(), content.records() - draft.records());
        } catch (IOException e) {
            throw failed(e);
        }
    }

    private Saved seal(SalvageDraft draft, long end) {
        try {
            if (draft.bytes() > 0) {
                SalvageManifest manifest = draft.seal(end);
                store.removeRepeated(manifest);
                saved.accept(manifest);
            }
            return new Saved(end, draft.records(), draft.bytes());
        } catch (IOException e) {
            throw failed(e);
        }
    }
}
