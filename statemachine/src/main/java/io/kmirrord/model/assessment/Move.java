// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.assessment;

import java.util.Locale;

/** The commands that change which cluster the applications use, or that prepare their return. Each also stands for its plan. */
public enum Move {
    FAILOVER,
    PROMOTE,
    SWITCHOVER,
    FAILBACK;

    /** Returns the name of the command. */
    public String command() {
        return name().toLowerCase(Locale.ROOT);
    }
}
