// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.daemon.datapath.replication.CopyReport;
import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.statemachine.TrailingGap;
import io.kmirrord.statemachine.decision.Failure;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices that a replication has stopped at a {@link TrailingGap}, and reports it as caught up from then on. Nothing is appended for the
 * gap, and the fetches stay at its start, so a batch that appears there is still replicated. Confined to the shard's queue.
 */
final class TrailingGapWatch {
    private static final Logger LOG = LoggerFactory.getLogger(TrailingGapWatch.class);
    /** How long neither log end must have moved before a probe, and between two probes. */
    static final long STALL_MS = 5_000;

    private final EventQueue queue;
    private final LongSupplier nowMs;

    private final Function<TrailingGap, CompletableFuture<Boolean>> probe;
    private final BooleanSupplier tombstonesMayBeGone;
    private final LongFunction<CompletableFuture<Optional<Failure>>> tombstones;

    private TrailingGap suspected = new TrailingGap(-1, -1);
    private long sinceMs;
    private boolean probing;
    private boolean confirmed;
    private @Nullable Failure failure;

    /**
     * @param probe see {@link TrailingGapProbe#confirms}
     * @param tombstones returns the failure if the offsets from the given one on may have held tombstones that have expired
     */
    TrailingGapWatch(
            EventQueue queue,
            LongSupplier nowMs,
            Function<TrailingGap, CompletableFuture<Boolean>> probe,
            BooleanSupplier tombstonesMayBeGone,
            LongFunction<CompletableFuture<Optional<Failure>>> tombstones) {
        this.queue = queue;
        this.nowMs = nowMs;

        this.probe = probe;
        this.tombstonesMayBeGone = tombstonesMayBeGone;
        this.tombstones = tombstones;
    }

    /** Returns the report that the partition acts on in place of the given one. */
    CopyReport apply(CopyReport report) {
        if (report instanceof CopyReport.SourceAnswered answered) {
            observe(answered.reached(), answered.sourceEnd());
            return confirmed ? new CopyReport.SourceAnswered(suspected.to(), suspected.to()) : report;
        }
        if (report instanceof CopyReport.Progressed progressed && progressed.end() == suspected.from()) {
            if (failure != null) {
                return new CopyReport.Failed(failure);
            }
            return confirmed ? new CopyReport.Progressed(progressed.end(), true, suspected) : report;
        }
        return report;
    }

    private void observe(long end, long sourceEnd) {
        if (end != suspected.from() || sourceEnd != suspected.to()) {
            suspected = new TrailingGap(end, sourceEnd);
            sinceMs = nowMs.getAsLong();
            confirmed = false;
            failure = null;
        } else if (end < sourceEnd
                && !confirmed
                && failure == null
                && !probing
                && Math.abs(nowMs.getAsLong() - sinceMs) >= STALL_MS) {
            confirm(suspected);
        }
    }

    private void confirm(TrailingGap gap) {
        probing = true;
        queue.then(probe.apply(gap), (empty, problem) -> {
            if (!Boolean.TRUE.equals(empty) || !gap.equals(suspected)) {
                ended(gap, problem);
                return;
            }
            CompletableFuture<Optional<Failure>> check = tombstonesMayBeGone.getAsBoolean()
                    ? tombstones.apply(gap.from())
                    : CompletableFuture.completedFuture(Optional.empty());
            queue.then(check, (expired, unread) -> {
                if (expired != null && gap.equals(suspected)) {
                    confirmed = expired.isEmpty();
                    failure = expired.orElse(null);
                }
                ended(gap, unread);
            });
        });
    }

    private void ended(TrailingGap gap, @Nullable Throwable problem) {
        probing = false;
        sinceMs = nowMs.getAsLong();
        if (problem != null) {
            LOG.debug("failed to check for {}; the offsets still count as lag", gap, problem);
        }
    }
}
