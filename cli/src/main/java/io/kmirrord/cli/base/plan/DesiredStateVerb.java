// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.plan;

import io.kmirrord.model.view.StoredVerb;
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

    /** Returns whether mirroring ends permanently. */
    public boolean stops() {
        return this == STOP || this == FAILOVER || this == DRILL || this == PROMOTE || this == SWITCHOVER;
    }

    /** Returns the verb as it is written on the command line. */
    @Override
    public String toString() {
        return switch (this) {
            case FAILOVER -> StoredVerb.FAILOVER.text();
            case PROMOTE -> StoredVerb.PROMOTE.text();
            case SWITCHOVER -> StoredVerb.SWITCHOVER.text();
            case DRILL -> "failover --drill";
            case STOP -> StoredVerb.STOP.text();
            case PAUSE, RESUME, RECOVER -> name().toLowerCase(Locale.ROOT);
        };
    }
}
