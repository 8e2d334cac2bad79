// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.sync.acls;

import static io.kmirrord.daemon.shard.Calls.await;

import io.kmirrord.daemon.shard.NoAnswerException;
import io.kmirrord.daemon.sync.MirrorState;
import io.kmirrord.statemachine.settings.AclSettings;
import io.kmirrord.statemachine.settings.SourceSettings;
import io.kmirrord.statemachine.view.Skipped;
import io.kmirrord.statetopic.AclScope;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.common.acl.AclBinding;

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
        return settings == null
                ? AclRound.nothing(facts, List.of(), AclSides.NONE)
                : compare(facts, settings.declaredOrAll());
    }

    private AclRound compare(AclFacts facts, AclSettings settings) {
        AclScope scope = new AclScope(settings);
        SourceAcls requested = source.get();
        AclAnswer there = await(requested.acls()::read);
        requireSource(facts, there);
        // Read last: an ACL that an operator added on the destination while the source responded would count as the
        // sync's own.
        AclAnswer here = await(destination::read);
        Set<AclBinding> local = here.acls();
        Set<AclBinding> remote = there.acls();
        if (local == null || remote == null) {
            return AclRound.nothing(
                    facts, unreadable(there, here), new AclSides(null, there.refusal(), here.refusal()));
        }
        AclSituation situation = new AclSituation(
                remote,
                local,
                scope,
                facts.memory(),
                ownTopics(),
                requested.policy(),
                there.addressRanges(),
                here.addressRanges(),
                writeScope(settings));
        AclPlan plan = VanishedAcls.delay(AclPlan.of(situation), situation, facts, state.nowMs());
        List<Skipped> users = plan.wanted().isEmpty()
                ? List.of()
                : AclUsers.notes(plan.wanted(), await(requested.acls()::users), await(destination::users));
        return new AclRound(facts, plan, plan.skipped(), new AclSides(situation, null, null)).with(users);
    }

    private WriteScope writeScope(AclSettings settings) {
        if (settings.writes() == AclSettings.Writes.ALL) {
            return WriteScope.UNRESTRICTED;
        }
        // Listed first: a mirror claims a topic before it creates it.
        Set<String> listed = await(destination::topics);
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
