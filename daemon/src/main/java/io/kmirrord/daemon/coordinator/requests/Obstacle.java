// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.requests;

import java.util.List;

/**
 * Something that a promotion would leave behind, or has left behind. Immutable.
 *
 * @param text a clause for operators that names the topic, partition or group
 */
record Obstacle(Kind kind, String text) {
    /** In the order in which they are reported. */
    enum Kind {
        /** A topic of the mirror is paused. */
        NOT_MIRRORED,
        /** A partition is in a state in which it cannot catch up. */
        NOT_MIRRORING,
        /** Waiting does not remove it. */
        LASTING,
        /** Waiting may remove it. */
        PASSING
    }

    static Obstacle lasting(String text) {
        return new Obstacle(Kind.LASTING, text);
    }

    static Obstacle passing(String text) {
        return new Obstacle(Kind.PASSING, text);
    }

    /** Returns whether waiting cannot remove all of them. */
    static boolean anyLasts(List<Obstacle> obstacles) {
        return obstacles.stream().anyMatch(one -> one.kind() != Kind.PASSING);
    }
}
