// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.acls;

import io.kmirrord.daemon.coordinator.sync.RemovalDelay;
import io.kmirrord.model.view.Skipped;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AclBinding;

/**
 * Delays the removal of ACLs that the source may have lost. It counts principals that lost all their synced ACLs, so that a
 * revocation takes effect immediately, however many ACLs it deletes. Pure.
 */
final class VanishedAcls {
    private VanishedAcls() {}

    /**
     * Returns the plan without the removals that must wait, which it reports instead.
     *
     * @param noneLeft whether the source has no ACL at all, whatever the sync selects
     */
    static AclPlan delay(AclPlan plan, AclSituation situation, boolean noneLeft, AclFacts facts, long nowMs) {
        Set<AclBinding> gone = new HashSet<>(plan.removed());
        gone.removeIf(
                acl -> situation.source().contains(acl) || !situation.scope().means(acl));
        Map<AclBinding, Long> vanished = AclRecords.vanished(facts.records());
        vanished.keySet().retainAll(gone);
        gone.removeAll(vanished.keySet());
        if (isMass(gone, plan, noneLeft)) {
            gone.forEach(acl -> vanished.put(acl, nowMs));
        }
        Set<AclBinding> removed = new HashSet<>(plan.removed());
        List<Skipped> skipped = new ArrayList<>(plan.skipped());
        vanished.forEach((acl, sinceMs) -> {
            if (facts.delay().keeps(sinceMs, nowMs)) {
                removed.remove(acl);
                skipped.add(AclNotes.vanished(acl, facts.delay().text(sinceMs)));
            }
        });
        return new AclPlan(plan.wanted(), plan.added(), removed, plan.setBack(), plan.memory(), skipped, vanished);
    }

    private static boolean isMass(Set<AclBinding> gone, AclPlan plan, boolean noneLeft) {
        if (noneLeft) {
            return RemovalDelay.isMass(gone.size(), gone.size());
        }
        Set<String> intact = principals(plan.wanted());
        long lost =
                principals(gone).stream().filter(one -> !intact.contains(one)).count();
        return RemovalDelay.isMass(lost, lost + intact.size());
    }

    private static Set<String> principals(Set<AclBinding> acls) {
        return acls.stream().map(acl -> acl.entry().principal()).collect(Collectors.toSet());
    }
}
