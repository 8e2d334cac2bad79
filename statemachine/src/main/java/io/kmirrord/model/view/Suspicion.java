// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import io.kmirrord.model.verify.VerifyPass;
import io.kmirrord.statemachine.Continuity;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The suspicion that a partition's replicas differ from the source, given its verifications. */
public enum Suspicion {
    NONE,
    /** Replication continued without a comparison, or an earlier generation differed, and no verification has decided since. */
    UNVERIFIED,
    /** A verification of this generation found differences. */
    CONFIRMED;

    /** Judges a partition of the view; call it on the view's thread. */
    public static Suspicion of(StateView view, PartitionId id) {
        return of(
                view.partition(id).orElse(null),
                view.get(new RecordKey.Verification(id.mirror(), id.topicId(), id.partition()))
                        .map(RecordValue.Verification.class::cast)
                        .orElse(null));
    }

    /** Judges a partition by its records, which are null if it has none. */
    public static Suspicion of(@Nullable Recorded state, RecordValue.@Nullable Verification verification) {
        if (state == null) {
            return NONE;
        }
        List<VerifyPass> passes = verification == null ? List.of() : verification.passes();
        List<VerifyPass> differing =
                passes.stream().filter(pass -> pass.differing() > 0).toList();
        if (!differing.isEmpty()) {
            return differing.stream()
                            .anyMatch(pass -> pass.generation() == state.id().generation())
                    ? CONFIRMED
                    : UNVERIFIED;
        }
        if (passes.stream().anyMatch(pass -> pass.endedMs() > 0 && pass.followUp() && !pass.isComplete())) {
            return UNVERIFIED;
        }
        Continuity continuity = state.memory().continuity();
        return continuity.excusedMs() == 0 || passes.stream().anyMatch(pass -> covers(pass, continuity))
                ? NONE
                : UNVERIFIED;
    }

    private static boolean covers(VerifyPass pass, Continuity continuity) {
        return pass.endedMs() > 0
                && pass.isComplete()
                && pass.sinceMs() >= continuity.excusedMs()
                && pass.end() >= continuity.excusedEnd();
    }

    /** Returns whether the daemons verify a partition without a request. */
    public static boolean isVerifiedAutomatically(StateView view, PartitionId id) {
        boolean followUp = view.get(new RecordKey.Verification(id.mirror(), id.topicId(), id.partition()))
                .map(RecordValue.Verification.class::cast)
                .map(RecordValue.Verification::last)
                .filter(VerifyPass::followUp)
                .isPresent();
        return (followUp || of(view, id) == UNVERIFIED)
                && view.partition(id)
                        .filter(state -> state.state() == StateName.MIRRORING)
                        .isPresent();
    }
}
