// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.progress;

import java.util.Locale;

/** Progress of a partition towards its desired state. */
public enum GoalStatus {
    YES,
    /** Not yet. */
    WAITING,
    /** It will not without an operator. */
    FAILED,
    /** Another command changed the desired state meanwhile. */
    OVERTAKEN;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
