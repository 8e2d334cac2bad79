// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.acls;

import io.kmirrord.model.assessment.SyncReason;
import io.kmirrord.model.view.Skipped;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclPermissionType;

/**
 * Decides on a mirror's ACLs on the destination. Immutable; {@link #of} is pure.
 *
 * @param wanted the source's ACLs in scope, except blocked ones
 * @param added the wanted ACLs that must be added
 * @param removed the ACLs that this mirror added and must now remove
 * @param setBack the ACLs to add that this mirror added before, and that were removed on the destination
 * @param memory the ACLs to record as added by this mirror before anything is changed
 * @param skipped the ACLs that are never synced
 * @param vanished the ACLs that the source may have lost, with the wall-clock time since which their removal is delayed
 */
public record AclPlan(
        Set<AclBinding> wanted,
        Set<AclBinding> added,
        Set<AclBinding> removed,
        Set<AclBinding> setBack,
        Set<AclBinding> memory,
        List<Skipped> skipped,
        Map<AclBinding, Long> vanished) {

    public AclPlan {
        vanished = Map.copyOf(vanished);
        wanted = Set.copyOf(wanted);
        added = Set.copyOf(added);
        removed = Set.copyOf(removed);
        setBack = Set.copyOf(setBack);
        memory = Set.copyOf(memory);
        skipped = List.copyOf(skipped);
    }

    /**
     * Computes the plan.
     *
     * <p>The source's ACLs in scope are added. An ACL is removed only if this mirror added it and it has left the source or the scope. ACLs
     * that already existed on the destination are never recorded, and so never removed. An ACL that another mirror has also added stays
     * until no mirror wants it; the mirror whose name sorts first removes it.
     */
    public static AclPlan of(AclSituation situation) {
        AclMemory credible = situation.memory().only(acl -> ExcludedAcls.canBeAdded(acl, situation));
        DaemonRights daemons = DaemonRights.of(situation.here(), credible, situation.ownTopics());
        Set<AclBinding> wanted = new HashSet<>();
        List<Skipped> skipped = new ArrayList<>();
        Set<AclBinding> missing = new HashSet<>();
        for (AclBinding acl : AclTexts.sorted(situation.source())) {
            if (situation.scope().means(acl)) {
                SyncReason blocked = ExcludedAcls.of(acl, situation, daemons).orElse(null);
                // One that exists already stays: a topic that is created later must not cost clients their permission.
                if (blocked == null
                        && !situation.here().contains(acl)
                        && situation.writes().isExceededBy(acl)) {
                    skipped.add(AclNotes.writesOtherTopics(acl));
                } else if (blocked == null) {
                    wanted.add(acl);
                } else {
                    skipped.add(
                            blocked == SyncReason.NOT_ALLOWED
                                    ? AclNotes.notAllowed(acl, situation.policy())
                                    : AclNotes.blocked(acl, blocked));
                    if (!holdsHere(acl, blocked, situation)) {
                        missing.add(acl);
                    }
                }
            }
        }
        List<AclBinding> unrecorded = wanted.stream()
                .filter(acl ->
                        !situation.here().contains(acl) || situation.memory().isOthers(acl))
                .toList();
        for (AclBinding acl : AclRecords.excess(situation.memory().own(), unrecorded)) {
            wanted.remove(acl);
            if (!situation.here().contains(acl)) {
                missing.add(acl);
                skipped.add(AclNotes.recordFull(acl));
            }
        }
        Set<AclBinding> limited = limited(wanted, missing, skipped);
        wanted.removeAll(limited);
        AclMemory known = situation.memory();
        Set<AclBinding> added = new HashSet<>(wanted);
        added.removeAll(situation.here());
        Set<AclBinding> setBack = new HashSet<>(added);
        setBack.retainAll(known.own());
        Set<AclBinding> memory = new HashSet<>(added);
        // Another mirror's ACL is not the destination's own: from now on it belongs to both mirrors.
        wanted.stream()
                .filter(acl -> known.own().contains(acl) || known.isOthers(acl))
                .forEach(memory::add);
        Set<AclBinding> removed = new HashSet<>();
        for (AclBinding acl : known.own()) {
            if (wanted.contains(acl) || known.before().contains(acl)) {
                continue;
            }
            boolean there = situation.here().contains(acl);
            boolean kept = known.after().contains(acl) || limited.contains(acl);
            if (there && !kept && credible.own().contains(acl)) {
                removed.add(acl);
            }
            if (there && !situation.policy().allows(acl)) {
                Skipped note = AclNotes.notAllowed(acl, situation.policy());
                if (!skipped.contains(note)) {
                    skipped.add(note);
                }
            }
            if (there) {
                memory.add(acl);
            }
        }
        return new AclPlan(wanted, added, removed, setBack, memory, skipped, Map.of());
    }

    /** Returns whether skipping an ACL is harmless: it has no effect on the source, or an operator added it on the destination. */
    private static boolean holdsHere(AclBinding acl, SyncReason blocked, AclSituation situation) {
        return blocked == SyncReason.WITHOUT_EFFECT
                || (blocked != SyncReason.ADDRESS_RANGE
                        && situation.here().contains(acl)
                        && !situation.memory().own().contains(acl));
    }

    /**
     * Returns the ACLs that would grant more on the destination than on the source, because a DENY on the source is not synced. One that
     * already exists on the destination stays, since clients may depend on it.
     */
    private static Set<AclBinding> limited(Set<AclBinding> wanted, Set<AclBinding> missing, List<Skipped> skipped) {
        Set<AclBinding> limited = new HashSet<>();
        List<AclBinding> denies = only(missing, AclPermissionType.DENY);
        for (AclBinding allow : only(wanted, AclPermissionType.ALLOW)) {
            denies.stream()
                    .filter(deny -> AclOverlap.limits(deny, allow))
                    .findFirst()
                    .ifPresent(deny -> {
                        limited.add(allow);
                        skipped.add(AclNotes.limited(allow, deny));
                    });
        }
        return limited;
    }

    /** Returns whether nothing is to be changed on the destination. */
    public boolean isEmpty() {
        return added.isEmpty() && removed.isEmpty();
    }

    /** Returns the ACLs to add that either revoke or grant permissions, in order. */
    List<AclBinding> added(AclPermissionType type) {
        return only(added, type);
    }

    /** Returns the ACLs to remove that either granted or revoked permissions, in order. */
    List<AclBinding> removed(AclPermissionType type) {
        return only(removed, type);
    }

    private static List<AclBinding> only(Set<AclBinding> acls, AclPermissionType type) {
        return AclTexts.sorted(acls.stream()
                .filter(acl -> acl.entry().permissionType() == type)
                .toList());
    }
}
