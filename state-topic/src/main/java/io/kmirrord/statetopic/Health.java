// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic;

/**
 * Health of the view: only a healthy view may be acted on. Immutable.
 *
 * @param text the problem and its remedy; empty while healthy
 */
public record Health(State state, String text) {
    public static final Health HEALTHY = new Health(State.HEALTHY, "");

    /** Ordered by severity. */
    public enum State {
        HEALTHY,
        /** The topic cannot be read, or only in part, or a suspected problem is being checked. Recovers automatically. */
        UNREACHABLE,
        /** The topic was deleted or replaced, or lost records. Permanent: a new client must be opened once the problem is resolved. */
        LOST
    }

    public boolean isHealthy() {
        return state == State.HEALTHY;
    }
}
