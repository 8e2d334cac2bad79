// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.acls;

import io.kmirrord.daemon.coordinator.sync.MirrorState;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateRecord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclPermissionType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the plans of rounds, one round at a time. Changes that revoke permissions precede those that grant them, and a grant waits if it
 * applies to the same requests as a rejected revocation. Permissions therefore never exceed those before and after the round. Confined to
 * one thread; blocks.
 */
record AclWrites(MirrorState state, ClusterAcls destination, AclReader reader) {
    private static final Logger LOG = LoggerFactory.getLogger(AclWrites.class);

    /** Outcome of a round's changes. */
    private static final class Done {
        private final Set<AclBinding> added = new HashSet<>();
        private final Set<AclBinding> removed = new HashSet<>();
        private final List<Skipped> skipped = new ArrayList<>();
        private final Set<AclBinding> refused = new HashSet<>();
        private boolean denied;

        /** Returns the changes that grant permissions, except those that overlap a rejected revocation. */
        private List<AclBinding> unhindered(List<AclBinding> giving) {
            return giving.stream()
                    .filter(acl -> refused.stream()
                            .noneMatch(other -> AclOverlap.limits(other, acl) || AclOverlap.limits(acl, other)))
                    .toList();
        }
    }

    /** Applies a round's plan; the result includes the changes that the destination rejected. */
    AclRound carryOut(AclRound round) {
        AclPlan plan = round.plan();
        if (plan.isEmpty()) {
            record(round.facts(), plan.memory(), plan.vanished());
            return round;
        }
        // Checked first: an ACL recorded as added but rejected would count as the sync's own if an operator added it
        // manually.
        if (!destination.mayAlter()) {
            return round.with(List.of(
                    AclNotes.notAlterable(Permission.ALTER_CLUSTER.onCluster().text() + " is missing")));
        }
        // Never recorded, and so never removed.
        Done own = new Done();
        add(reader.own(round), own);
        if (!own.refused.isEmpty()) {
            return round.with(own.skipped);
        }
        // Recorded before the change: after a crash, the next coordinator must know which ACLs are not the
        // destination's own.
        AclFacts recorded = record(round.facts(), plan.memory(), plan.vanished());
        AclFacts present = reader.facts();
        boolean syncs = present.stillSyncs(round.facts());
        Done done = new Done();
        if (syncs) {
            change(plan, present.memory(), done);
        }
        AclFacts now = syncs ? present : recorded;
        log(plan, done);
        Set<AclBinding> left = new HashSet<>(now.memory().own());
        left.removeAll(done.removed);
        plan.added().stream().filter(acl -> !done.added.contains(acl)).forEach(left::remove);
        record(now, left, plan.vanished());
        return round.with(done.skipped);
    }

    private AclFacts record(AclFacts facts, Set<AclBinding> acls, Map<AclBinding, Long> vanished) {
        if (acls.equals(facts.memory().own()) && vanished.equals(AclRecords.vanished(facts.records()))) {
            return facts;
        }
        List<StateRecord> records = AclRecords.changes(
                state.mirror(), facts.sinceGeneration(), facts.records(), acls, vanished, state.nowMs());
        state.write(records);
        return facts.with(records);
    }

    private void change(AclPlan plan, AclMemory memory, Done done) {
        // An ACL that another mirror has adopted since the read is removed only when neither wants it.
        Function<AclPermissionType, List<AclBinding>> removed = type ->
                plan.removed(type).stream().filter(acl -> !memory.isOthers(acl)).toList();
        add(plan.added(AclPermissionType.DENY), done);
        remove(removed.apply(AclPermissionType.ALLOW), done);
        if (done.denied) {
            return;
        }
        List<AclBinding> given = plan.added(AclPermissionType.ALLOW);
        List<AclBinding> freed = removed.apply(AclPermissionType.DENY);
        List<AclBinding> givenNow = done.unhindered(given);
        List<AclBinding> freedNow = done.unhindered(freed);
        int waiting = given.size() + freed.size() - givenNow.size() - freedNow.size();
        if (waiting > 0) {
            done.skipped.add(AclNotes.waits(waiting));
        }
        add(givenNow, done);
        remove(freedNow, done);
    }

    private void add(List<AclBinding> acls, Done done) {
        if (!acls.isEmpty()) {
            Map<AclBinding, AclRefusal> refused = destination.add(acls);
            done.added.addAll(acls);
            done.added.removeAll(refused.keySet());
            note(refused, true, done);
        }
    }

    private void remove(List<AclBinding> acls, Done done) {
        if (!acls.isEmpty()) {
            Map<AclBinding, AclRefusal> refused = destination.remove(acls);
            done.removed.addAll(acls);
            done.removed.removeAll(refused.keySet());
            note(refused, false, done);
        }
    }

    private static void note(Map<AclBinding, AclRefusal> refused, boolean added, Done done) {
        done.refused.addAll(refused.keySet());
        for (AclBinding acl : AclTexts.sorted(refused.keySet())) {
            AclRefusal refusal = refused.get(acl);
            if (refusal == null) {
                continue;
            }
            if (refusal.kind() != AclRefusal.Kind.DENIED) {
                done.skipped.add(AclNotes.refused(acl, added, refusal.text()));
            } else if (!done.denied) {
                // It is a cluster-level permission, so the result is the same for all ACLs.
                done.denied = true;
                done.skipped.add(AclNotes.notAlterable(refusal.text()));
            }
        }
    }

    private void log(AclPlan plan, Done done) {
        if (!done.added.isEmpty() || !done.removed.isEmpty()) {
            LOG.info(
                    "mirror {}: ACLs as at the source: {} added: [{}], {} removed: [{}]",
                    state.mirror(),
                    done.added.size(),
                    AclTexts.list(done.added),
                    done.removed.size(),
                    AclTexts.list(done.removed));
        }
        Set<AclBinding> setBack = new HashSet<>(plan.setBack());
        setBack.retainAll(done.added);
        if (!setBack.isEmpty()) {
            LOG.warn(
                    "mirror {}: restored synced ACLs that were missing on the destination ({}): [{}]; to remove"
                            + " them permanently, delete them on the source or exclude them with acls.exclude",
                    state.mirror(),
                    setBack.size(),
                    AclTexts.list(setBack));
        }
    }
}
