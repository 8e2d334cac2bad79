// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent;

import io.kmirrord.daemon.coordinator.consistent.journal.Scope;
import io.kmirrord.model.settings.NameList;
import io.kmirrord.model.view.RecoveryCause;
import io.kmirrord.model.view.RecoveryProblem;
import io.kmirrord.model.view.RecoverySets;
import io.kmirrord.model.view.RecoverySets.TopicSet;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.decision.FailureCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The reasons for which a set that has a recovery point is not rewound without the operator's consent. Pure.
 *
 * @param lastRoundMs wall clock time of the journal's last round
 * @param nowMs wall clock time
 * @param limitsMs the RPO limit of each topic that has one
 * @param linked the sets that transactions form among all topics of the mirror; none if a part of a set may fail over
 * @param takenOver the topics that a failover or a drill has stopped
 */
record SetRules(
        Scope scope,
        long lastRoundMs,
        long nowMs,
        Map<String, Long> limitsMs,
        List<List<String>> linked,
        Set<String> takenOver) {
    /** Returns the sets with their final status. */
    List<TopicSet> judge(List<TopicSet> sets) {
        Set<String> surveyed =
                sets.stream().flatMap(set -> set.topics().stream()).collect(Collectors.toSet());
        Map<String, List<String>> lacking = new HashMap<>();
        for (List<String> set : linked) {
            List<String> others = set.stream()
                    .filter(topic -> !surveyed.contains(topic) && hasTransactionsToLose(topic))
                    .toList();
            if (!others.isEmpty()) {
                set.forEach(topic -> lacking.put(topic, others));
            }
        }
        Map<String, FailureCode> diverged = new HashMap<>();
        scope.states().forEach((partition, state) -> {
            if (state.failure() != null && state.failure().code().isDivergence()) {
                diverged.put(partition.topic(), state.failure().code());
            }
        });
        return sets.stream()
                .map(set -> obstacle(set, diverged, lacking)
                        .map(problem -> TopicSet.blocked(set.topics(), set.groups(), problem))
                        .orElseGet(() -> withinLimits(set)))
                .toList();
    }

    /** A topic that the operator took out of the mirror long before is like one that was never mirrored. */
    private boolean hasTransactionsToLose(String name) {
        DesiredTopic topic = scope.topics().get(name);
        return topic != null
                && (topic.state() != Desired.STOPPED
                        || takenOver.contains(name)
                        || topic.atMs() >= lastRoundMs - scope.settings().consistentWindowMs());
    }

    private static Optional<RecoveryProblem> obstacle(
            TopicSet set, Map<String, FailureCode> diverged, Map<String, List<String>> lacking) {
        for (String topic : set.topics()) {
            FailureCode code = diverged.get(topic);
            if (code != null) {
                return Optional.of(new RecoveryProblem(
                        RecoveryCause.DIVERGED,
                        topic,
                        "topic '" + topic + "' is not rewound, because " + code.meaning()));
            }
            List<String> others = lacking.get(topic);
            if (others != null) {
                return Optional.of(new RecoveryProblem(
                        RecoveryCause.PART_OF_SET,
                        others.getFirst(),
                        "their transactions also use topics that are not rewound with them: "
                                + NameList.of(others).stored()));
            }
        }
        return Optional.empty();
    }

    /** An unreachable source can accept writes for a whole period of the limit after the last round, so a point counts by its age. */
    private TopicSet withinLimits(TopicSet set) {
        if (set.status() != RecoverySets.Status.READY || set.truncatedOffsets() == 0) {
            return set;
        }
        return set.topics().stream()
                .filter(topic -> Math.max(0, Math.max(nowMs, lastRoundMs) - set.atMs())
                        >= limitsMs.getOrDefault(topic, Long.MAX_VALUE))
                .findFirst()
                .map(topic -> new TopicSet(
                        RecoverySets.Status.NEEDS_CONFIRMATION,
                        set.topics(),
                        set.groups(),
                        set.atMs(),
                        set.truncatedOffsets(),
                        "the rewind would pass the RPO limit of topic '" + topic + "', which is " + limitsMs.get(topic)
                                + " ms"))
                .orElse(set);
    }
}
