// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.agent;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class KnownFaultsTest {
    @Test
    void releasesThatCanDeleteValidSegmentsAreReported() {
        for (String release :
                new String[] {"4.1.0", "4.1.2", "4.2.1", "4.3.0", "4.3.1", "4.1.0-vendor", "4.3.1.vendor-00002"}) {
            assertThat(KnownFaults.of(release))
                    .as(release)
                    .singleElement()
                    .asString()
                    .contains("KAFKA-20979", "Upgrade to 4.3.2");
        }
        for (String release : new String[] {"4.0.1", "4.3.2", "4.4.0", "4.10.0", "unknown", ""}) {
            assertThat(KnownFaults.of(release)).as(release).isEmpty();
        }
    }
}
