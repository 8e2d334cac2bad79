// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.view.RecoveryCause;
import io.kmirrord.model.view.RecoveryProblem;
import java.util.List;
import org.junit.jupiter.api.Test;

final class VerdictTest {
    private static Verdict.Blocked blocked(String reason, boolean undecided) {
        return new Verdict.Blocked(List.of(), new RecoveryProblem(RecoveryCause.LAG, reason), undecided);
    }

    @Test
    void aRejectionGivesTheNewestReasonAndTheNextDifferentOne() {
        Verdict.Blocked joined = Verdict.Blocked.ofRecordings(List.of(
                blocked("lags", false), blocked("lags", false), blocked("purged", false), blocked("expired", false)));
        assertThat(joined.reason()).startsWith("lags").endsWith("purged").doesNotContain("expired");
        assertThat(joined.undecided()).isFalse();
    }

    @Test
    void oneReasonIsGivenOnce() {
        Verdict.Blocked lags = blocked("lags", false);
        assertThat(Verdict.Blocked.ofRecordings(List.of(lags, lags))).isEqualTo(lags);
    }

    @Test
    void anUndecidedSearchInAnOlderRecordingKeepsTheEvidence() {
        Verdict.Blocked slow = blocked("slow", true);
        assertThat(Verdict.Blocked.ofRecordings(List.of(blocked("lags", false), slow)))
                .isEqualTo(slow);
    }
}
