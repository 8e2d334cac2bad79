// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failover;

import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.plan.StopDetails;
import io.kmirrord.cli.mirror.SetSelection;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.view.DrillEnd;
import io.kmirrord.model.view.RecoveryCause;
import io.kmirrord.model.view.RecoverySets;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/**
 * The topics of a consistent mirror that have no recovery point, because the source was lost before they had resumed from a drill. A plain
 * failover of the whole mirror would also tear the transactions of its other topics. Immutable.
 *
 * @param hasOthers whether the mirror has further topics that are running, or that a consistent failover has stopped
 */
public record EndedDrill(String mirror, List<String> topics, boolean hasOthers) {

    /** After this much replication, the journal has recorded a topic again. */
    private static final long RECENT_MS = Duration.ofHours(1).toMillis();

    /** Returns whether a running topic has not been caught up for long since its drill. Call it on the view's thread. */
    public static boolean isRecent(StateView view, String mirror) {
        MirrorSnapshot facts = MirrorSnapshot.of(view, mirror);
        BiPredicate<String, DrillEnd> recent = (topic, end) ->
                facts.statesOf(Objects.requireNonNull(facts.topics().get(topic)).topicId()).values().stream()
                        .anyMatch(state -> Math.abs(state.memory().contactMs()) < end.atMs() + RECENT_MS);
        return !of(view, mirror, recent).topics().isEmpty();
    }

    /** Returns the topics whose drill has ended without the source. Call it on the view's thread. */
    public static EndedDrill withoutSource(StateView view, String mirror) {
        return of(view, mirror, (topic, end) -> end.withoutSource());
    }

    /** Returns those for which the coordinator has found no recovery point. Call it on the view's thread. */
    public static EndedDrill blocked(StateView view, String mirror, RecoverySets sets) {
        Set<String> blocked = Set.copyOf(sets.blocked());
        Set<String> unrecorded = sets.sets().stream()
                .filter(set -> set.problem().cause() == RecoveryCause.NOT_RECORDED)
                .flatMap(set -> set.topics().stream())
                .collect(Collectors.toSet());
        return of(
                view,
                mirror,
                (topic, end) -> blocked.contains(topic) && (end.withoutSource() || unrecorded.contains(topic)));
    }

    private static EndedDrill of(StateView view, String mirror, BiPredicate<String, DrillEnd> wanted) {
        Collection<StateView.DesiredTopic> all = view.topics(mirror).values();
        Set<String> topics = all.stream()
                .filter(topic -> topic.state() != Desired.STOPPED
                        && DrillEnd.of(view, mirror, topic.topic(), topic.generation())
                                .filter(end -> wanted.test(topic.topic(), end))
                                .isPresent())
                .map(StateView.DesiredTopic::topic)
                .collect(Collectors.toSet());
        return new EndedDrill(
                mirror,
                topics.stream().sorted().toList(),
                all.stream()
                        .filter(topic -> !topics.contains(topic.topic()) && !view.isDrilled(topic))
                        .anyMatch(topic -> topic.state() != Desired.STOPPED || StopDetails.rewind(topic) != null));
    }

    /**
     * Returns a clause with the plain failover of these topics, and its risk.
     *
     * @param options further ones, with a leading space
     */
    public String plain(String options) {
        return "run `mirrorctl failover " + mirror + Commands.topics(topics) + options
                + " --accept " + SetSelection.TORN
                + "`. The drilled topics get no new recovery point without the source, and open as they were"
                + " at the start of the drill, so their transactions can be torn unless the drill was consistent and had all of their topics";
    }
}
