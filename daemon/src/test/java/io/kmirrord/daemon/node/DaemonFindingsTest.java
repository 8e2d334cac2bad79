// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.view.Coordinated;
import io.kmirrord.model.view.RecoveryPoint;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class DaemonFindingsTest {
    private static int gauge(String subject, long ageMs, boolean reportsRead) {
        Coordinated coordinated = new Coordinated(3_600_000, Map.of(subject, new Coordinated.Round(ageMs, 60_000)));
        return DaemonFindings.recoveryPoint(
                coordinated, DaemonFindings.ofCoordinator(coordinated, Map.of(), 0), reportsRead);
    }

    @Test
    void aRecoveryPointIsPublishedOnlyWithCurrentEvidence() {
        assertThat(gauge(RecoveryPoint.SUBJECT, 1_000, true)).isEqualTo(1);
        assertThat(gauge(RecoveryPoint.SUBJECT, 1_000, false)).isZero();
        assertThat(gauge(RecoveryPoint.SUBJECT, -1, true)).isZero();
        assertThat(gauge(RecoveryPoint.SUBJECT, 600_000, true)).isZero();
        assertThat(gauge("groups", 1_000, true)).as("not enabled").isNegative();
    }
}
