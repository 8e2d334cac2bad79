// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.consistent;

import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.Release;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Five applications have exact results after a disaster and the way back, without a setting or an option of the failover (I29). */
@Tag("consistent")
@Timeout(1500)
final class LedgerIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @Test
    void onANewMirror() throws Exception {
        try (LedgerRound round = new LedgerRound(CLUSTERS, "new", Release.present())) {
            round.mirror();
            round.loseTheSourceAndReturn();
        }
    }

    @Test
    void onAMirrorOfThePreviousRelease() throws Exception {
        try (LedgerRound round = new LedgerRound(CLUSTERS, "upgraded", Release.released(Release.PREVIOUS))) {
            round.mirror();
            round.upgrade();
            round.loseTheSourceAndReturn();
        }
    }
}
