// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.operation.failover;

import io.kmirrord.cli.cluster.Destination;
import io.kmirrord.cli.facts.MirrorSnapshot;
import io.kmirrord.cli.plan.OffsetGapPlan;
import io.kmirrord.cli.plan.Texts;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.permission.Permission;
import io.kmirrord.statemachine.settings.MarkSettings;
import io.kmirrord.statemachine.settings.MirrorSettings;
import io.kmirrord.statemachine.view.StateView.DesiredTopic;
import io.kmirrord.statetopic.GapConflicts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Names the topics that a stop would open without the requested offset gap, while the operator can still decide. */
final class GapWarnings {
    private GapWarnings() {}

    /** Returns at most two warnings. Sends a request only if a gap is requested, and then blocks for some seconds at most. */
    static List<String> of(Destination destination, String mirror, OffsetGapPlan gap, Predicate<String> selected) {
        MirrorSnapshot facts = destination.read(view -> MirrorSnapshot.of(view, mirror));
        List<String> single = facts.topics().values().stream()
                .filter(topic -> topic.state() != Desired.STOPPED
                        && facts.statesOf(topic.topicId()).keySet().equals(Set.of(0)))
                .map(DesiredTopic::topic)
                .filter(selected)
                .toList();
        List<String> candidates = MirrorSettings.usable(facts.definition().config())
                .map(settings -> new GapConflicts(settings, gap.ofNewStop(facts)).undecided(single))
                .orElse(List.of());
        Map<String, Map<String, String>> configs = destination.configs(candidates);
        List<String> stateLogs = candidates.stream()
                .filter(topic -> GapConflicts.isStateLog(1, configs.getOrDefault(topic, Map.of())))
                .toList();
        List<String> unread =
                candidates.stream().filter(topic -> !configs.containsKey(topic)).toList();
        List<String> warnings = new ArrayList<>();
        if (!stateLogs.isEmpty()) {
            warnings.add(
                    "topics that look like state logs get no offset gap, so Flink or Spark can skip new records in "
                            + Texts.some(stateLogs) + ". Add those of a schema registry or Debezium to "
                            + MarkSettings.TOPICS
                            + "; to give the others the gap, run `mirrorctl config " + mirror + " --set "
                            + GapConflicts.STATE_LOGS + "=false`");
        }
        if (!unread.isEmpty()) {
            warnings.add("the configs of " + Texts.some(unread)
                    + " cannot be read. A topic with one"
                    + " partition that is compacted or retained for years gets no offset gap unless "
                    + GapConflicts.STATE_LOGS + "=false. To read them, "
                    + destination.caller().needs(Permission.DESCRIBE_TOPIC_CONFIGS.onAll(unread)));
        }
        return warnings;
    }
}
