// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.replay;

import io.kmirrord.cli.facts.Salvages;
import io.kmirrord.cli.plan.CutDetails;
import io.kmirrord.cli.plan.Patterns;
import io.kmirrord.statemachine.SalvageOrigin;
import io.kmirrord.statemachine.SalvageReason;
import io.kmirrord.statemachine.view.RecordKey;
import io.kmirrord.statemachine.view.RecordValue;
import io.kmirrord.statemachine.view.StateView;
import io.kmirrord.statetopic.TopicPatterns;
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
 * @param replayed ids of the salvages that a run on any host has completed
 * @param incomplete the transactions that a run on any host has reported
 */
record ReplayHistory(
        Map<Long, TopicPatterns> failbacks,
        Set<Long> drillEnds,
        Set<String> replayed,
        Set<IncompleteTransaction> incomplete) {
    static final String REPLAY = "salvage replay";
    static final String TO_ORIGINAL = "salvage replay --to-original";
    /** Every release stores a failback and the end of a drill as a start, and names the command only in the outcome's summary. */
    static ReplayHistory of(StateView view, String mirror, String verb) {
        ReplayHistory history = new ReplayHistory(new HashMap<>(), new HashSet<>(), new HashSet<>(), new HashSet<>());
        Collection<RecordValue.Salvage> salvages = Salvages.of(view, mirror).values();
        view.operations(mirror).forEach((key, operation) -> {
            if (view.get(new RecordKey.OperationOutcome(mirror, key.operationId()))
                            .orElse(null)
                    instanceof RecordValue.Outcome outcome) {
                outcome.details()
                        .keySet()
                        .forEach(detail -> IncompleteTransaction.parse(detail).ifPresent(history.incomplete::add));
                if (operation.verb().equals(verb)) {
                    history.replayed.addAll(outcome.details().keySet());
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

    static boolean isOfStart(RecordValue.Salvage salvage) {
        return salvage.reason() == SalvageReason.PREPARING || salvage.reason() == SalvageReason.FULL_COPY;
    }

    boolean isOfFailback(RecordValue.Salvage salvage) {
        return isOfStart(salvage) && failbacks.containsKey(salvage.generation());
    }

    boolean isOfLastFailback(RecordValue.Salvage salvage) {
        return isOfFailback(salvage) && !hasLaterFailback(salvage);
    }

    private boolean hasLaterFailback(RecordValue.Salvage salvage) {
        return failbacks.entrySet().stream()
                .anyMatch(one ->
                        one.getKey() > salvage.generation() && one.getValue().matches(salvage.topic()));
    }
}
