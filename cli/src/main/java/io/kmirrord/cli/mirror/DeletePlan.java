// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mirror;

import io.kmirrord.cli.base.cluster.DestinationTopic;
import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.facts.Reason;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.plan.OpenRequests;
import io.kmirrord.cli.base.plan.Plan;
import io.kmirrord.cli.base.plan.Stamp;
import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.cli.base.rpo.RpoEffects;
import io.kmirrord.model.permission.Grantee;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.stage.MirroredTopics;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.RpoPolicy;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.model.view.StoredVerb;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A mirror to delete.
 *
 * @param topics the mirror's topics that exist on the destination
 */
public record DeletePlan(String mirror, Map<String, DestinationTopic> topics, Grantee caller) {
    /** The loss that the operator must confirm. */
    private static final String FORGETS =
            "discards the offsets at which its topics stopped: a later failback must replicate them in full";

    private static final String BALANCERS =
            "warning: without this mirror, a load balancer cannot learn that this cluster is active, and may reject clients"
                    + " or send them to the wrong cluster; if one follows these topics, pin it to the cluster that they should use";

    /** Returns the effect that the operator must confirm. Throws as {@link #decide} does. */
    public String effect(StateView view) {
        return isActive(view, deletable(view)) ? FORGETS + System.lineSeparator() + BALANCERS : FORGETS;
    }

    /**
     * Computes the plan.
     *
     * @throws io.kmirrord.cli.base.io.CliException UNKNOWN_MIRROR; MIRROR_NOT_EMPTY with the topics; NOT_AUTHORIZED with those whose partitions
     *     cannot be counted
     */
    public Plan decide(StateView view, Stamp stamp) {
        var facts = deletable(view);
        var present = facts.definition();
        var deleted = new RecordValue.Mirror(
                present.config(),
                present.includes(),
                present.excludes(),
                present.started(),
                present.sourceClusterId(),
                present.sinceGeneration(),
                true,
                stamp.nowMs(),
                present.edition());
        var records = new ArrayList<StateRecord>();
        records.add(stamp.operation(mirror, StoredVerb.DELETE.text(), List.of()));
        records.addAll(OpenRequests.withdrawn(view, mirror));
        records.add(MirrorEdits.revision(view, mirror, deleted, stamp));
        // The ACLs that it added stay, as its topics do: from now on they are the operator's own.
        view.aclSyncs(mirror).keySet().forEach(key -> records.add(new StateRecord(key, null)));
        view.verifications(mirror)
                .keySet()
                .forEach(id -> records.add(
                        new StateRecord(new RecordKey.Verification(id.mirror(), id.topicId(), id.partition()), null)));
        Set<String> limited = view.rpoLimits(mirror).keySet();
        limited.forEach(topic -> records.add(new StateRecord(new RecordKey.RpoLimit(mirror, topic), null)));
        view.rpoProofs(mirror).keySet().forEach(key -> records.add(new StateRecord(key, null)));
        view.get(new RecordKey.RpoPolicy(mirror)).ifPresent(policy -> records.add(RpoPolicy.NONE.record(mirror)));
        return new Plan(
                List.of("delete mirror " + mirror),
                records,
                List.of(),
                Stream.concat(notes(view, facts).stream(), RpoEffects.closing(view, mirror, limited).stream())
                        .toList());
    }

    private MirrorSnapshot deletable(StateView view) {
        var facts = MirrorSnapshot.of(view, mirror);
        var hidden = topics.entrySet().stream()
                .filter(topic -> topic.getValue().isHidden())
                .map(Map.Entry::getKey)
                .toList();
        if (!hidden.isEmpty()) {
            throw CliError.NOT_AUTHORIZED.withRemedy(
                    "run that command, then retry",
                    "cannot check that all partitions of " + Texts.some(hidden) + " are stopped: "
                            + caller.needs(Permission.DESCRIBE_TOPICS.onAll(hidden)));
        }
        var live = facts.topics().values().stream()
                .filter(desired -> !isStopped(facts, desired))
                .map(StateView.DesiredTopic::topic)
                .toList();
        if (!live.isEmpty()) {
            throw CliError.MIRROR_NOT_EMPTY.with(mirror, Texts.some(live));
        }
        return facts;
    }

    /** Neither a drill nor a stop makes this cluster the active one. */
    private static boolean isActive(StateView view, MirrorSnapshot facts) {
        Set<String> retired = MirroredTopics.plainlyStopped(view, facts.mirror());
        return facts.topics().keySet().stream()
                .anyMatch(topic -> !retired.contains(topic) && !facts.drilled().contains(topic));
    }

    private static List<String> notes(StateView view, MirrorSnapshot facts) {
        int topics = facts.topics().size();
        var kept = topics == 0
                ? "no topics are affected"
                : Plural.of(topics, "topic remains", "topics remain") + " unchanged on the destination";
        if (topics == 0) {
            return List.of(kept);
        }
        return isActive(view, facts) ? List.of(kept, FORGETS, BALANCERS) : List.of(kept, FORGETS);
    }

    private boolean isStopped(MirrorSnapshot facts, StateView.DesiredTopic desired) {
        if (desired.state() != Desired.STOPPED) {
            return false;
        }
        var states = facts.statesOf(desired.topicId());
        var topic = topics.get(desired.topic());
        if (topic == null || !Reason.ofTopic(desired, !states.isEmpty(), topic).isEmpty()) {
            // Deleted on the destination, so there is nothing left to stop.
            return true;
        }
        return IntStream.range(0, topic.leaders().size()).allMatch(partition -> {
            var state = states.get(partition);
            return state != null
                    && state.state() == StateName.STOPPED
                    && state.id().generation() >= desired.generation();
        });
    }
}
