// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.progress;

import java.util.Locale;

/** Progress of a partition towards its desired state. */
public enum GoalStatus {
    YES,
    /** The desired state is not reached yet. */
    WAITING,
    /** The desired state will not be reached without the operator. */
    FAILED,
    /** Another command changed the desired state meanwhile. */
    OVERTAKEN;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
