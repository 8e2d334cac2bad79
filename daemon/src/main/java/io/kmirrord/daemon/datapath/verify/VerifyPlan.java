// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.verify;

import io.kmirrord.bridge.timers.LongTimers;
import io.kmirrord.daemon.datapath.partition.MirrorPartition;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.VerifySettings;
import io.kmirrord.model.verify.CopyDifference;
import io.kmirrord.model.verify.VerifyPass;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.model.view.Suspicion;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statetopic.BadPatternException;
import io.kmirrord.statetopic.TopicPatterns;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Decides which partitions are due for verification. Pure. */
final class VerifyPlan {
    /** The delay before an incomplete pass is repeated, if passes start automatically. */
    private static final long REPEAT_MS = LongTimers.of(Duration.ofHours(1)).toMillis();

    /** The shorter delay that applies while a finding waits for the result. */
    private static final long SUSPECT_REPEAT_MS =
            LongTimers.of(Duration.ofMinutes(5)).toMillis();

    private static final Comparator<Due> ORDER = Comparator.comparing(
                    (Due due) -> !due.pass().problem().isEmpty())
            .thenComparingLong(due -> due.before() == null ? 0 : due.before().atMs());

    private VerifyPlan() {}

    /**
     * A partition to compare.
     *
     * @param pass the pass to start or continue
     * @param leaderEpoch the leader epoch in which its daemon replicates it
     * @param before its verification record from any generation, or null if there is none
     */
    record Due(
            MirrorPartition partition,
            VerifyPass pass,
            int leaderEpoch,
            long bytesPerSecond,
            RecordValue.@Nullable Verification before) {

        /**
         * Ends a pass. It keeps the differences of this generation that it could not refute, so that their finding stays.
         *
         * @param absent nodes whose replicas were not compared
         */
        VerifyPass ended(VerifyPass now, List<Integer> absent, long nowMs) {
            VerifyPass last = before == null ? null : before.last();
            List<CopyDifference> earlier =
                    last == null || last.generation() != now.generation() ? List.of() : last.differences();
            List<CopyDifference> kept = earlier.stream()
                    .filter(one -> absent.contains(one.node()) || (!now.isComplete() && now.differing() == 0))
                    .map(CopyDifference::carriedOver)
                    .toList();
            boolean suspect = now.followUp() || (last != null && last.differing() > 0);
            return now.advanced(now.to(), 0, 0, kept)
                    .withFollowUp(
                            suspect && now.differing() == 0 && !now.problem().isEmpty())
                    .ended(nowMs);
        }

        /** Returns the record that stores the progress of the pass. */
        StateRecord record(VerifyPass now, long nowMs) {
            boolean ended = now.endedMs() > 0;
            VerifyPass last = before == null ? null : before.last();
            long fullMs = before == null
                    ? 0
                    : VerifyFigures.ofGeneration(before, now.generation()).fullMs();
            return new StateRecord(
                    new RecordKey.Verification(
                            partition.id().mirror(),
                            partition.id().topicId(),
                            partition.id().partition()),
                    new RecordValue.Verification(
                            partition.topic(),
                            ended ? now : last,
                            ended ? null : now,
                            ended && now.problem().isEmpty() ? now.sinceMs() : fullMs,
                            nowMs));
        }
    }

    /** The verification requests and settings of a mirror. */
    private record Wanted(Map<DaemonRequest.VerifyRequest, TopicPatterns> requests, VerifySettings settings) {
        static Wanted of(StateView view, String mirror, long nowMs) {
            Map<DaemonRequest.VerifyRequest, TopicPatterns> requests = new HashMap<>();
            view.openRequests(mirror, nowMs).values().forEach(request -> {
                if (request instanceof DaemonRequest.VerifyRequest verify) {
                    try {
                        requests.put(verify, TopicPatterns.parse(verify.topics()));
                    } catch (BadPatternException e) {
                        // mirrorctl never writes an invalid pattern, so no command waits for this request.
                    }
                }
            });
            return new Wanted(
                    requests,
                    view.mirror(mirror)
                            .flatMap(definition -> MirrorSettings.usable(definition.config()))
                            .map(MirrorSettings::verify)
                            .orElse(VerifySettings.NEVER));
        }

        boolean isNothing() {
            return requests.isEmpty() && settings.intervalMs() == 0;
        }

        DaemonRequest.@Nullable VerifyRequest newest(String topic) {
            return requests.entrySet().stream()
                    .filter(request ->
                            request.getValue().isEmpty() || request.getValue().matches(topic))
                    .map(Map.Entry::getKey)
                    .max(Comparator.comparingLong(DaemonRequest.VerifyRequest::atMs))
                    .orElse(null);
        }
    }

    static boolean isAnythingWanted(StateView view, long nowMs) {
        return view.mirrors().stream()
                        .anyMatch(mirror -> !Wanted.of(view, mirror, nowMs).isNothing())
                || view.partitions().stream().anyMatch(id -> isSuspect(view, id));
    }

    /** Returns whether a partition is verified without a request. */
    static boolean isSuspect(StateView view, PartitionId id) {
        return Suspicion.isVerifiedAutomatically(view, id);
    }

    /**
     * Returns whether the partition's state was recorded in this leader epoch or a later one. A pass that started under an earlier record
     * would treat the new record as a leader change, and discard the keys that it has read.
     */
    static boolean isRecorded(StateView view, PartitionId id, int leaderEpoch) {
        return view.partition(id)
                .filter(state -> state.id().leaderEpoch() >= leaderEpoch)
                .isPresent();
    }

    /**
     * Returns the partitions that are due for comparison. Those whose comparison failed before, or that were compared recently, come last.
     */
    static List<Due> due(StateView view, Collection<MirrorPartition> copied, long nowMs) {
        return due(view, copied, Set.of(), nowMs);
    }

    /** As above; no suspect partition that is {@code lagging} starts a pass, because its keys could not be decided. */
    static List<Due> due(StateView view, Collection<MirrorPartition> copied, Set<MirrorPartition> lagging, long nowMs) {
        Map<String, Wanted> wanted = new HashMap<>();
        List<Due> due = new ArrayList<>();
        for (MirrorPartition partition : copied) {
            Wanted ofMirror = wanted.computeIfAbsent(partition.id().mirror(), name -> Wanted.of(view, name, nowMs));
            if (!ofMirror.isNothing() || isSuspect(view, partition.id())) {
                due(view, partition, ofMirror, lagging.contains(partition), nowMs)
                        .ifPresent(due::add);
            }
        }
        due.sort(ORDER);
        return due;
    }

    private static Optional<Due> due(
            StateView view, MirrorPartition partition, Wanted wanted, boolean lagging, long nowMs) {
        Recorded state = view.partition(partition.id()).orElse(null);
        if (state == null || (state.state() != StateName.MIRRORING && state.state() != StateName.PAUSED)) {
            return Optional.empty();
        }
        long generation = state.id().generation();
        RecordValue.Verification before =
                VerifyFigures.recorded(view, partition.id()).orElse(null);
        RecordValue.Verification current = before == null ? null : VerifyFigures.ofGeneration(before, generation);
        VerifyPass last = current == null ? null : current.last();
        VerifyPass running = current == null ? null : current.running();
        DaemonRequest.VerifyRequest request = wanted.newest(partition.topic());
        VerifyPass pass = pass(
                generation,
                last,
                running,
                request == null ? 0 : request.atMs(),
                wanted.settings().intervalMs(),
                nowMs);
        boolean suspect = isSuspect(view, partition.id());
        if (pass == null && suspect) {
            pass = running != null || lagging ? running : automatic(state, last, nowMs);
        }
        return Optional.ofNullable(pass)
                .map(found -> new Due(
                        partition,
                        found.withFollowUp(suspect),
                        state.id().leaderEpoch(),
                        request == null ? wanted.settings().bytesPerSecond() : request.bytesPerSecond(),
                        before));
    }

    private static @Nullable VerifyPass automatic(Recorded state, @Nullable VerifyPass last, long nowMs) {
        long excusedMs = state.memory().continuity().excusedMs();
        boolean tried = last != null && last.sinceMs() >= excusedMs && nowMs - last.endedMs() < backoffMs(last);
        // The clock of an earlier leader may be ahead.
        return tried ? null : VerifyPass.begin(state.id().generation(), Math.max(nowMs, excusedMs));
    }

    /** A complete pass omits only absent replicas, which do not block a move. Large partitions are not read continuously. */
    private static long backoffMs(VerifyPass last) {
        boolean absentOnly = last.isComplete() && last.followUp();
        return Math.max(absentOnly ? REPEAT_MS : SUSPECT_REPEAT_MS, 4 * (last.endedMs() - last.sinceMs()));
    }

    private static @Nullable VerifyPass pass(
            long generation,
            @Nullable VerifyPass last,
            @Nullable VerifyPass running,
            long requestedMs,
            long intervalMs,
            long nowMs) {
        long lastMs = last == null ? 0 : last.sinceMs();
        long newestMs = Math.max(lastMs, running == null ? 0 : running.sinceMs());
        if (requestedMs > newestMs) {
            return VerifyPass.begin(generation, requestedMs);
        }
        if (running != null && (intervalMs > 0 || requestedMs == running.sinceMs())) {
            return running;
        }
        long ageMs = last == null || last.problem().isEmpty() ? intervalMs : Math.min(intervalMs, REPEAT_MS);
        return intervalMs > 0 && nowMs - lastMs >= ageMs ? VerifyPass.begin(generation, nowMs) : null;
    }
}
