// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.assessment;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class RehearsalReasonTest {
    @Test
    void onlyAnUnusableSalvageDirectoryBlocksNoPlannedMove() {
        assertThat(RehearsalReason.values())
                .filteredOn(reason -> Reasons.of(FindingCode.REHEARSAL_FAILED, reason.name())
                                .rule()
                                .on(Move.SWITCHOVER)
                        != MoveEffect.BLOCKS)
                .containsExactly(RehearsalReason.DIRECTORY_UNUSABLE);
    }
}
