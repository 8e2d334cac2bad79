// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.monitoring.report;

import io.kmirrord.daemon.datapath.partition.ActorStatus;
import io.kmirrord.daemon.datapath.replication.Progress;
import io.kmirrord.daemon.threads.CpuShare;
import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.model.assessment.Quantity;
import io.kmirrord.model.assessment.SourceEnd;
import io.kmirrord.statemachine.OffsetGaps;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.PartitionState;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statetopic.Activity;
import io.kmirrord.statetopic.PartitionProgress;
import io.kmirrord.statetopic.ProgressWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks all partitions every few seconds: writes a snapshot of their progress when it is due, reports those that are stalled although the
 * source is ahead, and logs a summary. Confined to its queue.
 */
public final class Reporter {
    private static final Logger LOG = LoggerFactory.getLogger(Reporter.class);
    private static final Duration PROGRESS = Duration.ofSeconds(2);

    private final EventQueue queue;
    private final Supplier<CompletableFuture<List<ActorStatus>>> statuses;
    private final ProgressWriter writer;
    private final int nodeId;
    private final LastKnown lastKnown;
    private final Snapshots snapshots = new Snapshots();
    private final Stalls stalls = new Stalls();
    private final CpuShare share = new CpuShare();
    private List<ActorStatus> last = List.of();
    private long lastBytes;
    private long lastNanos = System.nanoTime();

    /** @param earlier reads the last reports of partitions, from any daemon; does not block */
    public Reporter(
            EventQueue queue,
            Supplier<CompletableFuture<List<ActorStatus>>> statuses,
            ProgressWriter writer,
            Function<Set<PartitionId>, CompletableFuture<Map<PartitionId, PartitionProgress>>> earlier,
            int nodeId) {
        this.queue = queue;
        this.statuses = statuses;
        this.writer = writer;
        this.nodeId = nodeId;
        lastKnown = new LastKnown(queue, earlier);
    }

    /** Starts reporting. To be called once. */
    public void start(Duration summaryInterval) {
        queue.schedule(this::check, PROGRESS);
        queue.repeat(() -> summarize(last), summaryInterval);
    }

    private void check() {
        queue.then(statuses.get(), (all, problem) -> {
            try {
                if (all != null) {
                    share.run(() -> report(all, System.currentTimeMillis()));
                }
            } finally {
                queue.schedule(this::check, share.pause(PROGRESS));
            }
        });
    }

    private void report(List<ActorStatus> all, long nowMs) {
        last = all;
        long monotonicMs = System.nanoTime() / 1_000_000;
        Map<PartitionId, String> still = stalls.check(all, monotonicMs);
        String standstill = stalls.report(monotonicMs);
        if (standstill != null) {
            LOG.warn(standstill);
        }
        List<PartitionProgress> reports = all.stream()
                .map(status ->
                        progress(status, still.getOrDefault(status.partition().id(), ""), nowMs))
                .toList();
        Map<PartitionId, OffsetGaps> unused = all.stream()
                .filter(status -> !status.offsetGaps().source().isEmpty())
                .collect(Collectors.toMap(
                        status -> status.partition().id(), ActorStatus::offsetGaps, (one, same) -> one));
        List<PartitionProgress> measured = snapshots.measure(withObserved(reports, all), unused);
        List<PartitionProgress> snapshot = withObserved(lastKnown.complete(measured, monotonicMs), all);
        if (snapshots.take(snapshot, monotonicMs)) {
            writer.write(nodeId, snapshot);
        }
    }

    /** Both lists have the same order. A report without offsets stays so until {@link LastKnown} has found those of the destination. */
    private List<PartitionProgress> withObserved(List<PartitionProgress> reports, List<ActorStatus> all) {
        List<PartitionProgress> updated = new ArrayList<>(reports);
        for (int i = 0; i < updated.size(); i++) {
            SourceEnd end = all.get(i).observed();
            if (end.offset() >= 0 && reports.get(i).sourceEnd() >= 0) {
                updated.set(
                        i,
                        reports.get(i)
                                .withSourceEnd(
                                        end.offset(), new PartitionProgress.Confirmation(nodeId, end.asOfMs(), false)));
            }
        }
        return updated;
    }

    private PartitionProgress progress(ActorStatus status, String still, long nowMs) {
        Progress copy = status.progress();
        return new PartitionProgress(
                status.partition().id(),
                status.partition().topic(),
                status.state() instanceof PartitionState.Led led ? led.core().leaderEpoch() : -1,
                copy == null ? -1 : copy.sourceLogStart(),
                copy == null ? -1 : copy.sourceHighWatermark(),
                copy == null ? -1 : copy.confirmedEnd(),
                copy == null ? -1 : copy.log().highWatermark(),
                status.lagMs(),
                status.sourceAwaySinceMs(),
                status.appendedBytes(),
                still,
                nowMs,
                false,
                Activity.UNKNOWN,
                status.yielding(),
                new PartitionProgress.Confirmation(
                        nodeId, status.sourceConfirmedMs(), status.source(nowMs).isCurrent()));
    }

    private void summarize(List<ActorStatus> all) {
        long now = System.nanoTime();
        long bytes = 0;
        long nowMs = System.currentTimeMillis();
        List<Quantity> lags = new ArrayList<>();
        Map<StateName, Integer> states = new EnumMap<>(StateName.class);
        for (ActorStatus status : all) {
            bytes += status.appendedBytes();
            if (status.state().name() != StateName.STOPPED) {
                lags.add(status.lag(nowMs));
            }
            states.merge(status.state().name(), 1, Integer::sum);
        }
        LOG.info(SummaryLine.of(
                states, Quantity.sum(lags, nowMs), Math.max(0, bytes - lastBytes), Duration.ofNanos(now - lastNanos)));
        lastBytes = bytes;
        lastNanos = now;
    }
}
