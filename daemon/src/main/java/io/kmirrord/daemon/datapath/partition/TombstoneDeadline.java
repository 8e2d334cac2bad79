// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.daemon.coordinator.sync.configs.ConfigAnswer;
import io.kmirrord.daemon.coordinator.sync.configs.TopicConfigs;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.model.view.TombstoneHistory;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The time until which the source keeps all tombstones that a partition has not replicated (hazards.md#missed-tombstones). Immutable.
 *
 * @param lowestMs the {@code delete.retention.ms} that decides it
 * @param overdue whether only a pause of compaction keeps the tombstones, so that they can disappear at any moment
 */
record TombstoneDeadline(long atMs, long lowestMs, boolean overdue) {
    /** The coordinator sees a raise that preceded a replication from scratch within this time after its start. */
    private static final long OBSERVED_MS = 10_000;

    /**
     * The position of a partition that lags.
     *
     * @param offset the first that it has not replicated
     * @param contactMs when it last had all records of the source; negative: it was empty at that time, and has not caught up since
     * @param recorded whether that time can be that of the source's own stop
     */
    record Lag(long offset, long contactMs, boolean recorded) {}

    /** Reads the source's current configs, and its record of the time since a failover. Does not block. */
    static CompletableFuture<TombstoneDeadline> read(
            MirrorSource source, MirrorPartition partition, TombstoneHistory seen, Lag lag) {
        CompletableFuture<Optional<ReverseMirrors.StopEvidence>> stop = lag.recorded() && lag.contactMs() > 0
                ? source.stopEvidence(partition)
                : CompletableFuture.completedFuture(Optional.empty());
        return Calls.start(() -> source.admin().configs().read(Set.of(partition.topic())))
                .thenCombine(
                        stop,
                        (responses, evidence) ->
                                of(responses.get(partition.topic()), seen, evidence, lag, System.currentTimeMillis()));
    }

    static TombstoneDeadline of(
            @Nullable ConfigAnswer current,
            TombstoneHistory seen,
            Optional<ReverseMirrors.StopEvidence> stop,
            Lag lag,
            long nowMs) {
        TombstoneHistory history = seen;
        long since = Math.abs(lag.contactMs());
        if (stop.isPresent() && since <= stop.get().position().contactMs()) {
            history = stop.get().tombstones();
            // A former source that lost the end of its log also lacks tombstones from before the stop.
            since = lag.offset() < stop.get().position().lmo() ? since : history.reachedMs(since);
        }
        TopicConfigs configs = current == null ? null : current.configs();
        history = history.observed(key -> configs == null ? null : configs.effective(key), nowMs);
        long allowance = lag.contactMs() < 0 ? OBSERVED_MS : 0;
        long lowestMs = history.lowestMs(since + allowance);
        return new TombstoneDeadline(
                history.deadlineMs(since + allowance) - allowance,
                lowestMs,
                history.pausedMs() > 0 && nowMs > since + lowestMs);
    }
}
