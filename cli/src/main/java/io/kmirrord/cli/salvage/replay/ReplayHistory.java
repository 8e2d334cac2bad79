// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.salvage.replay;

import io.kmirrord.cli.base.facts.Salvages;
import io.kmirrord.cli.base.plan.CutDetails;
import io.kmirrord.cli.base.plan.Patterns;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.SalvageOrigin;
import io.kmirrord.statemachine.SalvageReason;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The entries of a mirror's history that concern a replay. Immutable.
 *
 * @param failbacks the topic patterns of each failback, by the generation that it started
 * @param drillEnds generations that the end of a drill started
 * @param drillRewinds see {@link DrillRewinds}
 * @param replays the results of the runs on any host, by the id of the salvage
 * @param incomplete the transactions that a run on any host has reported
 */
record ReplayHistory(
        Map<Long, TopicPatterns> failbacks,
        Set<Long> drillEnds,
        Set<String> drillRewinds,
        Map<String, List<ReplayEntry>> replays,
        Set<IncompleteTransaction> incomplete) {
    static final String REPLAY = "salvage replay";
    static final String TO_ORIGINAL = "salvage replay --to-original";
    /** Every release stores a failback and the end of a drill as a start, and names the command only in the outcome's summary. */
    static ReplayHistory of(StateView view, String mirror, String verb) {
        Map<String, RecordValue.Salvage> byId = Salvages.of(view, mirror);
        ReplayHistory history = new ReplayHistory(
                new HashMap<>(),
                new HashSet<>(),
                DrillRewinds.of(view, mirror, byId),
                new HashMap<>(),
                new HashSet<>());
        Collection<RecordValue.Salvage> salvages = byId.values();
        view.operations(mirror).forEach((key, operation) -> {
            if (view.get(new RecordKey.OperationOutcome(mirror, key.operationId()))
                            .orElse(null)
                    instanceof RecordValue.Outcome outcome) {
                outcome.details()
                        .keySet()
                        .forEach(detail -> IncompleteTransaction.parse(detail).ifPresent(history.incomplete::add));
                if (operation.verb().equals(verb)) {
                    outcome.details()
                            .forEach((id, text) -> ReplayEntry.parse(text)
                                    .ifPresent(entry -> history.replays
                                            .computeIfAbsent(id, _ -> new ArrayList<>())
                                            .add(entry)));
                } else if (outcome.message().startsWith("failback " + mirror + ":")) {
                    Set<Long> generations = generations(operation, outcome, salvages);
                    // A run that continues several earlier ones supersedes none of them.
                    TopicPatterns topics = Patterns.parse(generations.size() == 1 ? operation.topics() : List.of());
                    generations.forEach(generation -> history.failbacks.putIfAbsent(generation, topics));
                } else if (outcome.message().startsWith("end-drill " + mirror + ":")) {
                    history.drillEnds.addAll(generations(operation, outcome, salvages));
                }
            }
        });
        return history;
    }

    /** A generation is the time of its start, unless a clock was behind or the start was repeated. The recorded truncations show that. */
    static Set<Long> generations(
            RecordValue.Operation operation, RecordValue.Outcome outcome, Collection<RecordValue.Salvage> salvages) {
        Set<Long> named = salvages.stream()
                .filter(salvage -> CutDetails.includes(outcome.details(), salvage))
                .map(RecordValue.Salvage::generation)
                .collect(Collectors.toSet());
        return named.isEmpty() ? Set.of(operation.atMs()) : named;
    }

    /** Returns the command that made a salvage, which the manifests before 0.7.0 lack; empty if it is unknown. */
    String command(RecordValue.Salvage salvage) {
        // A daemon cannot recognize a failback if the active cluster's partition never replicated after the last
        // switch.
        if (salvage.origin().command().equals(SalvageOrigin.START) && isOfFailback(salvage)) {
            return SalvageOrigin.FAILBACK;
        }
        if (!salvage.origin().command().isEmpty() || !isOfStart(salvage)) {
            return salvage.origin().command();
        }
        if (failbacks.containsKey(salvage.generation())) {
            return SalvageOrigin.FAILBACK;
        }
        return drillEnds.contains(salvage.generation()) ? SalvageOrigin.END_DRILL : "";
    }

    /** Returns an upper bound of a salvage's acknowledged records that the other cluster may lack; 0 for those of a drill. */
    long lost(String id, RecordValue.Salvage salvage) {
        String command = command(salvage);
        long lmo = salvage.origin().lmo();
        long offsets;
        if (drillRewinds.contains(id) || isUnexplained(salvage)) {
            offsets = 0;
        } else if (salvage.reason() == SalvageReason.FULL_COPY) {
            offsets = command.equals(SalvageOrigin.END_DRILL) ? 0 : salvage.endOffset() - lmo;
        } else {
            // The end of a drill truncates below LMO if the source has lost records in the meantime.
            offsets = command.equals(SalvageOrigin.END_DRILL) ? lmo - salvage.fromOffset() : salvage.records();
        }
        return Math.clamp(offsets, 0, Math.max(0, salvage.records()));
    }

    /**
     * Returns the leader epoch at which the test records start, if the end of a drill salvaged them together with mirrored records that
     * the source had lost; otherwise {@link LostRecords#ALL_EPOCHS}.
     */
    int testEpoch(RecordValue.Salvage salvage) {
        SalvageOrigin origin = salvage.origin();
        // A daemon records a whole log that has such records as the salvage of a start.
        boolean mixed = salvage.reason() == SalvageReason.FULL_COPY
                ? origin.command().equals(SalvageOrigin.START) && drillEnds.contains(salvage.generation())
                : origin.command().equals(SalvageOrigin.END_DRILL) && salvage.fromOffset() < origin.lmo();
        return mixed && origin.stopEpoch() > 0 ? origin.stopEpoch() : LostRecords.ALL_EPOCHS;
    }

    /** Returns whether it is a whole log with neither a command nor an LMO, as from 0.7.0 or earlier. */
    boolean isUnexplained(RecordValue.Salvage salvage) {
        return salvage.reason() == SalvageReason.FULL_COPY
                && salvage.origin().lmo() < 0
                && command(salvage).isEmpty();
    }

    /**
     * Returns whether it is a whole log with records before its LMO. The other cluster lacks them if its mirror started at a later offset
     * or had a gap, or if it has deleted them.
     */
    static boolean hasRecordsBeforeLmo(RecordValue.Salvage salvage) {
        long lmo = salvage.origin().lmo();
        return salvage.reason() == SalvageReason.FULL_COPY && (lmo < 0 || lmo > salvage.fromOffset());
    }

    List<ReplayEntry> replays(String id) {
        return replays.getOrDefault(id, List.of());
    }

    /** Returns whether nothing replayable is left. An entry that does not say so counts only if its run delivered every record. */
    boolean isReplayed(String id, RecordValue.Salvage salvage) {
        return replays(id).stream()
                .anyMatch(
                        entry -> entry.complete() || (!isUnexplained(salvage) && entry.records() >= lost(id, salvage)));
    }

    boolean isRewindOfFailover(String id, RecordValue.Salvage salvage) {
        return salvage.reason() == SalvageReason.REWIND && !drillRewinds.contains(id);
    }

    static boolean isOfStart(RecordValue.Salvage salvage) {
        return salvage.reason() == SalvageReason.PREPARING || salvage.reason() == SalvageReason.FULL_COPY;
    }

    boolean isOfFailback(RecordValue.Salvage salvage) {
        return isOfStart(salvage) && failbacks.containsKey(salvage.generation());
    }

    boolean isOfLastFailback(RecordValue.Salvage salvage) {
        return isOfFailback(salvage) && !hasLaterFailback(salvage);
    }

    boolean hasLaterFailback(RecordValue.Salvage salvage) {
        return failbacks.entrySet().stream()
                .anyMatch(one ->
                        one.getKey() > salvage.generation() && one.getValue().matches(salvage.topic()));
    }
}
