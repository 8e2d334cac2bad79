// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.facts;

import io.kmirrord.cli.base.cluster.DestinationTopic;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.Rewind;
import io.kmirrord.statemachine.StateName;
import org.jspecify.annotations.Nullable;

/** Reason why a partition is not in its desired state, as far as it can be known from outside. Pure. */
public final class Reason {
    public static final String DELETED = "deleted on the destination";

    private Reason() {}

    /** Returns whether the mirror topic was deleted or replaced, as opposed to present or not yet created. */
    public static boolean isDeleted(
            StateView.DesiredTopic desired, boolean hadStates, @Nullable DestinationTopic topic) {
        return topic == null ? hadStates : !ofTopic(desired, hadStates, topic).isEmpty();
    }

    /** Returns why none of a topic's partitions can be served on the destination; empty if the topic exists. */
    public static String ofTopic(StateView.DesiredTopic desired, boolean hadStates, @Nullable DestinationTopic topic) {
        if (topic == null) {
            return hadStates ? DELETED : "not yet created on the destination";
        }
        return topic.isHidden()
                        || desired.topicId() == null
                        || desired.topicId().equals(topic.topicId())
                ? ""
                : DELETED + "; a different topic now has its name";
    }

    /**
     * Returns the reason, empty if there is nothing to report.
     *
     * @param state newest record, null if there is none
     * @param topic null if the destination has no such topic, which {@link #ofTopic} explains
     */
    public static String ofPartition(
            StateView.DesiredTopic desired,
            int partition,
            @Nullable Recorded state,
            @Nullable DestinationTopic topic,
            Heartbeats heartbeats) {
        if (topic == null) {
            return ofTopic(desired, state != null, null);
        }
        var other = ofTopic(desired, state != null, topic);
        if (!other.isEmpty()) {
            return other;
        }
        var leader = partition < topic.leaders().size() ? topic.leaders().get(partition) : DestinationTopic.NO_LEADER;
        if (leader == DestinationTopic.NO_LEADER && !topic.isHidden()) {
            return "has no leader";
        }
        var daemon = topic.isHidden() ? "" : heartbeats.problem(leader);
        if (state == null || state.id().generation() < desired.generation()) {
            return daemon.isEmpty() ? "no state recorded for this generation yet" : daemon;
        }
        var failure = state.failure();
        var failed =
                state.state() == StateName.FAILED && failure != null ? failure.code() + ": " + failure.detail() : "";
        Rewind rewind = desired.desired().rewind();
        if (state.rewound() && rewind != null && !rewind.open() && daemon.isEmpty()) {
            return "at the recovery point of a consistent failover; waiting for the other partitions and the group offsets";
        }
        // STOPPED needs no daemon any more.
        var silent = state.state() == StateName.STOPPED ? "" : daemon;
        return failed.isEmpty() || silent.isEmpty() ? failed + silent : failed + "; " + silent;
    }
}
