// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.permission;

/** A party that sends requests to a cluster. One principal can have several roles. */
public enum Role {
    /** The daemons, on their own cluster: the destination of their mirrors. */
    DAEMON("the daemons' principal"),
    /** The daemons of the other cluster, on a source. */
    MIRROR("the mirror's principal"),
    /** The people and scripts that change mirrors. They need it on the destination, and for the way back also on the source. */
    OPERATOR("the operator's principal"),
    /** The people and scripts that only read reports. */
    VIEWER("the viewer's principal"),
    /** Changes production topics after a failover: extends their tombstone retention, and replays salvages. Needed on both clusters. */
    RECOVERY("the recovery principal"),
    /** The callers of the admin API, which tests their permissions and then acts as an operator. */
    CALLER("the caller's principal");

    private final String text;

    Role(String text) {
        this.text = text;
    }

    /** Returns a phrase, such as {@code the mirror's principal}. */
    public String text() {
        return text;
    }

    /** Returns the cluster on which a daemon has this role. */
    public String cluster() {
        return this == MIRROR ? "the source" : "the destination";
    }

    /** Returns a shell word for a principal that is not certain. The shell rejects the command until the variable is set. */
    public String placeholder() {
        return "\"${" + variable() + ":?}\"";
    }

    /** Returns the name of the shell variable in the {@link #placeholder}. */
    public String variable() {
        return name() + "_PRINCIPAL";
    }
}
