// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verify;

import io.kmirrord.model.verify.VerifyPass;
import org.jspecify.annotations.Nullable;

/**
 * Comparison of a partition with its source. Immutable.
 *
 * @param pass null if there is none yet
 * @param blocker why it cannot be compared now, empty if it can
 * @param stuck whether that lasts until the operator intervenes
 */
public record VerifiedPartition(
        String topic, int partition, @Nullable VerifyPass pass, String blocker, boolean stuck) {

    /** Returns whether further waiting is pointless. */
    public boolean isOver() {
        return stuck || (pass != null && pass.endedMs() > 0);
    }

    /** Returns the same partition with a blocker, unless it has one or needs none. */
    VerifiedPartition blockedBy(String why) {
        return isOver() || !blocker.isEmpty() ? this : new VerifiedPartition(topic, partition, pass, why, false);
    }

    /** Returns why the comparison is incomplete; empty if it is still running normally, or is done. */
    public String reason() {
        if (pass != null
                && pass.endedMs() > 0
                && pass.problem().isEmpty()
                && pass.differing() == 0
                && pass.lacksKeys()) {
            return "a daemon of 0.4.0 or earlier did not compare the keys; verify again";
        }
        return pass == null || pass.problem().isEmpty() ? blocker : pass.problem();
    }
}
