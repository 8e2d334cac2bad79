// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server;

import io.kmirrord.cli.base.plan.CutDetails;
import io.kmirrord.cli.base.plan.StopDetails;
import io.kmirrord.cli.base.report.ChangeReport;
import io.kmirrord.cli.failover.SetsReport;
import io.kmirrord.cli.start.FromScratch;
import io.kmirrord.model.view.StartEffects;
import io.kmirrord.model.view.StartKey;
import java.util.Set;
import java.util.stream.Stream;

/** The kinds of names that a detail can contain. Documents include stored results, so the kind follows from the stored key. */
enum DetailKind {
    /** The value is a code. */
    CODE,
    /** The value has only figures and the mirror's own topics. */
    OWN,
    /** The value can name any group or transactional id. */
    GROUPS,
    /** The value can name anything, but the key is fixed. */
    TEXT,
    /** Key and value are both treated as sentences that can name anything. */
    OTHER;

    static DetailKind of(String key, Visibility visible) {
        if (Set.of(CutDetails.RECORDS, FromScratch.LOGS, FromScratch.SPACE).contains(key)
                || StartEffects.partition(key).filter(visible::showsName).isPresent()) {
            return OWN;
        }
        if (Set.of(SetsReport.NOT_COVERED, SetsReport.UNORDERED, ChangeReport.Shortfall.STILL_READ_ONLY.key())
                .contains(key)) {
            return GROUPS;
        }
        if (Set.of(StopDetails.ABORTED, StopDetails.MISSING, StopDetails.LOSS).contains(key)
                || Stream.of(ChangeReport.Shortfall.values())
                        .anyMatch(one -> one.key().equals(key))) {
            return TEXT;
        }
        return StartKey.of(key).map(DetailKind::of).orElse(OTHER);
    }

    private static DetailKind of(StartKey key) {
        return switch (key) {
            case REJECTED -> CODE;
            case GENERATION, STARTED, MORE_TRUNCATIONS -> OWN;
            case ACTIVE_GROUPS, IDLE_GROUPS, UNCHECKED_GROUPS -> GROUPS;
            case SKIPPED, CREATED, REFUSED, LEFT_STOPPED, TAKEN_OVER, UNTESTED, RETENTION -> OTHER;
        };
    }
}
