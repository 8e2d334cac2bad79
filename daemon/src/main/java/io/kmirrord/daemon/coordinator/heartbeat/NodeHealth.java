// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.heartbeat;

/**
 * Health of the daemon beside a node. Immutable.
 *
 * @param silentMs time since this daemon received its last heartbeat; -1 if none ever did
 */
public record NodeHealth(Kind kind, long silentMs) {

    public enum Kind {
        /** Alive, bridge linked. */
        LIVE,
        /** Alive, but its bridge is not linked. */
        NOT_LINKED,
        /** No recent heartbeat, or none at all. */
        SILENT,
        /** Not monitored for long enough to decide. */
        UNKNOWN
    }

    public boolean live() {
        return kind == Kind.LIVE;
    }

    /** Returns a description of the problem, for operators. */
    public String text() {
        return switch (kind) {
            case LIVE -> "alive";
            case NOT_LINKED -> "its storage bridge is not linked";
            case SILENT ->
                silentMs < 0
                        ? "no daemon has ever reported for it"
                        : "its daemon has sent no heartbeat for " + silentMs / 1000 + " s";
            case UNKNOWN -> "no heartbeat has been received from its daemon yet";
        };
    }
}
