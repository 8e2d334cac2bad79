// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.acls;

import io.kmirrord.model.view.Skipped;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * Input and decision of a round. Immutable; pure.
 *
 * @param plan empty if a cluster does not list its ACLs, or nothing is to be synced
 * @param skipped the items that are not synced, in order
 * @param sides the input of the decision
 */
public record AclRound(AclFacts facts, AclPlan plan, List<Skipped> skipped, AclSides sides) {
    public AclRound {
        skipped = skipped.stream()
                .sorted(Comparator.comparing(Skipped::kind)
                        .thenComparing(Skipped::name)
                        .thenComparing(Skipped::reason))
                .toList();
    }

    /** A round that changes nothing and keeps the recorded ACLs. */
    static AclRound nothing(AclFacts facts, List<Skipped> skipped, AclSides sides) {
        AclPlan plan = new AclPlan(
                Set.of(),
                Set.of(),
                Set.of(),
                Set.of(),
                facts.memory().own(),
                List.of(),
                AclRecords.vanished(facts.records()));
        return new AclRound(facts, plan, skipped, sides);
    }

    /** Returns this round with additional skipped items. */
    AclRound with(List<Skipped> more) {
        List<Skipped> all = new ArrayList<>(skipped);
        all.addAll(more);
        return new AclRound(facts, plan, all, sides);
    }
}
