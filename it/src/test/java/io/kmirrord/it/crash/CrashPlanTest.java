// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.crash;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The crash plan covers every point of the state machine. */
final class CrashPlanTest {

    @Test
    void everyPointBetweenTwoEffectsHasACrash() throws IOException {
        Set<String> planned = new TreeSet<>();
        for (Life life : Life.values()) {
            planned.addAll(life.points());
        }
        assertThat(planned).containsExactlyInAnyOrderElementsOf(CrashPlan.known());
    }
}
