// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import java.util.Optional;
import java.util.stream.Stream;

/** The commands whose history entries the daemons interpret. The texts are stored in {@link RecordValue.Operation}, so they never change. */
public enum StoredVerb {
    START("start"),
    SYNC("sync"),
    STOP("stop"),
    DELETE("delete"),
    END_DRILL("end-drill"),
    PROMOTE("promote"),
    SWITCHOVER("switchover"),
    FAILOVER("failover"),
    CONSISTENT_FAILOVER("failover --consistent"),
    CONSISTENT_DRILL("failover --consistent --drill");

    private final String text;

    StoredVerb(String text) {
        this.text = text;
    }

    /** Reads the verb of a history entry; empty for any other command. */
    public static Optional<StoredVerb> of(String stored) {
        return Stream.of(values()).filter(verb -> verb.text.equals(stored)).findFirst();
    }

    /** Returns whether the command is a real failover, and not a drill. */
    public boolean isFailover() {
        return this == FAILOVER || this == CONSISTENT_FAILOVER;
    }

    /** Returns the stored form. */
    public String text() {
        return text;
    }
}
