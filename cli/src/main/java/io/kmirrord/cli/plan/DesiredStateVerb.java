// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.plan;

import java.util.Locale;

/** Verbs that change the desired state of topics of a mirror. */
public enum DesiredStateVerb {
    STOP,
    FAILOVER,
    DRILL,
    PROMOTE,
    SWITCHOVER,
    PAUSE,
    RESUME,
    RECOVER;

    /** Returns whether mirroring ends for good. */
    public boolean stops() {
        return this == STOP || this == FAILOVER || this == DRILL || this == PROMOTE || this == SWITCHOVER;
    }

    /** As it is written on the command line. */
    @Override
    public String toString() {
        return this == DRILL ? "failover --drill" : name().toLowerCase(Locale.ROOT);
    }
}
