// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.promote;

import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.plan.DesiredStateVerb;
import io.kmirrord.cli.mirror.ConsistentPlan;
import io.kmirrord.cli.mirror.DesiredStatePlan;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statetopic.TopicPatterns;
import java.time.Duration;
import java.util.List;

/**
 * Selects the topics of a promotion, and builds its requests to the coordinator. Pure.
 *
 * @param patterns which topics; empty: all of the mirror
 * @param quiet for how long the source must be idle before the stop
 * @param confirmConsumers whether groups that run on both clusters may keep their offsets on the destination
 */
public record PromotePlan(String mirror, TopicPatterns patterns, Duration quiet, boolean confirmConsumers) {
    /**
     * Returns the selected topics that are not stopped, in order.
     *
     * @param generation topics of a later generation are left out
     * @throws io.kmirrord.cli.base.io.CliException UNKNOWN_MIRROR, NO_TOPIC_MATCHES, FAILOVER_IN_PROGRESS
     */
    public List<String> topics(StateView view, long generation) {
        MirrorSnapshot facts = MirrorSnapshot.of(view, mirror);
        List<StateView.DesiredTopic> selected = DesiredStatePlan.matching(facts, patterns);
        ConsistentPlan.requireFinished(DesiredStateVerb.PROMOTE, facts, selected);
        return selected.stream()
                .filter(desired -> desired.state() != Desired.STOPPED && desired.generation() <= generation)
                .map(StateView.DesiredTopic::topic)
                .toList();
    }

    /** Returns whether the mirror has no topic yet, but discovery would start one that matches. */
    public boolean awaitsTopics(StateView view) {
        return view.topics(mirror).isEmpty()
                && !MirrorSnapshot.definition(view, mirror).started().isEmpty();
    }

    /** Returns a request; the parameters are those of {@link DaemonRequest.PromotionCheck}. */
    public DaemonRequest request(long stoppedMs, long expiresMs) {
        return new DaemonRequest.PromotionCheck(
                patterns.texts(), quiet.toMillis(), stoppedMs, expiresMs, true, confirmConsumers);
    }
}
