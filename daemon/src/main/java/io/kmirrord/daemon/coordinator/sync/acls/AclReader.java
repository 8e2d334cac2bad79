// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.acls;

import io.kmirrord.daemon.coordinator.sync.MirrorState;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.settings.AclSettings;
import io.kmirrord.model.settings.SourceSettings;
import io.kmirrord.model.view.Releases;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.statetopic.AclScope;
import io.kmirrord.statetopic.ApplicationAcls;
import io.kmirrord.statetopic.access.AclIndex;
import io.kmirrord.statetopic.access.FollowedAcls;
import io.kmirrord.statetopic.access.OwnPrincipals;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.resource.ResourcePattern;

/**
 * Compares the ACLs of a mirror's source with those of the destination and computes a plan, without side effects. Used at the start of a
 * round and for a diff. Thread-safe; blocks.
 *
 * @param source supplies the mirror's current source; may block
 */
public record AclReader(
        MirrorState state,
        Supplier<SourceAcls> source,
        ClusterAcls destination,
        String stateTopic,
        String progressTopic) {

    private Set<String> ownTopics() {
        return Set.of(stateTopic, progressTopic);
    }

    /** Reads the state topic to its end. */
    AclFacts facts() {
        return state.read(view -> AclFacts.read(view, state.mirror())).orElse(AclFacts.NONE);
    }

    /** Plans a round; the plan is empty if the mirror's ACLs are not to be synced. */
    AclRound round() {
        AclFacts facts = facts();
        return facts.syncs()
                ? compare(facts, Objects.requireNonNull(facts.settings()))
                : AclRound.nothing(facts, List.of(), AclSides.NONE);
    }

    /**
     * Plans a sync of the declared scope, even if the sync is disabled or nothing is mirrored yet. Without a declared scope, it covers all
     * ACLs that can be synced.
     *
     * @throws NoAnswerException if a cluster does not respond, or the source is not the mirror's cluster
     */
    AclRound read() {
        AclFacts facts = facts();
        AclSettings settings = facts.settings();
        return settings == null ? AclRound.nothing(facts, List.of(), AclSides.NONE) : compare(facts, settings);
    }

    private AclRound compare(AclFacts facts, AclSettings settings) {
        AclScope scope = new AclScope(settings.declaredOrAll());
        SourceAcls requested = source.get();
        AclAnswer there = requested.acls().read();
        requireSource(facts, there);
        // Read last: an ACL that an operator added on the destination while the source responded would count as the
        // sync's own.
        AclAnswer here = destination.read();
        Set<AclBinding> local = here.acls();
        Set<AclBinding> remote = there.acls();
        if (local == null || remote == null) {
            return AclRound.nothing(
                    facts, unreadable(there, here), new AclSides(null, there.refusal(), here.refusal()));
        }
        FollowedAcls followed =
                settings.followsApplications() ? followed(remote, local) : new FollowedAcls(remote, Set.of());
        AclSituation situation = new AclSituation(
                followed.acls(),
                local,
                scope,
                facts.memory(),
                ownTopics(),
                requested.policy(),
                there.addressRanges(),
                here.addressRanges(),
                writeScope(settings));
        AclPlan plan = VanishedAcls.delay(AclPlan.of(situation), situation, remote.isEmpty(), facts, state.nowMs());
        List<Skipped> users = plan.wanted().isEmpty()
                ? List.of()
                : AclUsers.notes(plan.wanted(), requested.acls().users(), destination.users());
        return new AclRound(facts, plan, plan.skipped(), new AclSides(situation, null, null))
                .with(users)
                .with(followed.leftOut().stream()
                        .filter(scope::means)
                        .map(AclNotes::tooBroad)
                        .toList());
    }

    private FollowedAcls followed(Set<AclBinding> remote, Set<AclBinding> local) {
        WriteScope topics = topics();
        return FollowedAcls.of(
                new ApplicationAcls(stateTopic, progressTopic),
                remote,
                state.readOwn(view -> new TreeSet<>(view.topics(state.mirror()).keySet())),
                new FollowedAcls.Destination(
                        local, topics.others(), () -> destination.caller().allowsEveryone()));
    }

    /**
     * Returns the ACLs of kmirrord's principals that must precede a plan's. Where everyone is allowed, the first ACL on a resource
     * locks out all other principals.
     */
    List<AclBinding> own(AclRound round) {
        AclIndex present =
                new AclIndex(Objects.requireNonNull(round.sides().compared()).here());
        List<ResourcePattern> first = round.plan().added().stream()
                .map(AclBinding::pattern)
                .distinct()
                .filter(pattern -> present.covering(pattern).isEmpty())
                .toList();
        // The bridge of the previous release does not report the principal.
        if (first.isEmpty() || !state.read(view -> Releases.isUpgraded(view, state.nowMs()))) {
            return List.of();
        }
        AclCaller caller =
                Calls.explained("the storage bridge did not report the daemons' principal", destination::caller);
        OwnPrincipals principals = OwnPrincipals.of(present, stateTopic, progressTopic, caller.principal());
        ApplicationAcls applications = new ApplicationAcls(stateTopic, progressTopic);
        return first.stream()
                .filter(_ -> caller.allowsEveryone())
                .flatMap(pattern -> principals.on(pattern, applications.includesOurs(pattern)).stream())
                .toList();
    }

    private WriteScope writeScope(AclSettings settings) {
        return settings.writes() == AclSettings.Writes.ALL ? WriteScope.UNRESTRICTED : topics();
    }

    private WriteScope topics() {
        // Listed first: a mirror claims a topic before it creates it.
        Set<String> listed = destination.topics();
        return WriteScope.of(state.read(view -> WriteScope.mirroredTopics(view, state.mirror())), listed, ownTopics());
    }

    /** Another cluster's ACLs do not show which ACLs were removed on the source. */
    private void requireSource(AclFacts facts, AclAnswer there) {
        String expected = facts.sourceClusterId();
        if (expected != null && !expected.equals(there.clusterId())) {
            throw new NoAnswerException("the source of mirror '" + state.mirror() + "' reports cluster id "
                    + there.clusterId() + "; expected: " + expected + ". Correct " + SourceSettings.WHERE);
        }
    }

    private static List<Skipped> unreadable(AclAnswer there, AclAnswer here) {
        List<Skipped> notes = new ArrayList<>();
        AclRefusal source = there.refusal();
        AclRefusal local = here.refusal();
        if (source != null) {
            notes.add(AclNotes.unreadable(true, source));
        }
        if (local != null) {
            notes.add(AclNotes.unreadable(false, local));
        }
        return notes;
    }
}
