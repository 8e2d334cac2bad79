// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.progress;

import io.kmirrord.statemachine.verify.VerifyPass;
import org.jspecify.annotations.Nullable;

/**
 * Comparison of a partition with its source. Immutable.
 *
 * @param pass null if there is none yet
 * @param blocker why it cannot be compared now, empty for nothing
 * @param stuck whether that lasts until somebody does something
 */
public record VerifiedPartition(
        String topic, int partition, @Nullable VerifyPass pass, String blocker, boolean stuck) {

    /** Returns whether there is no use in waiting for it any longer. */
    public boolean isOver() {
        return stuck || (pass != null && pass.endedMs() > 0);
    }

    /** Returns why it was not compared to its end, or is not yet; empty if it only takes its time, or is done. */
    public String reason() {
        if (pass != null
                && pass.endedMs() > 0
                && pass.problem().isEmpty()
                && pass.differing() == 0
                && pass.lacksKeys()) {
            return "a daemon of 0.4.0 or earlier did not compare the keys; upgrade it and verify again";
        }
        return pass == null || pass.problem().isEmpty() ? blocker : pass.problem();
    }
}
