// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.requests;

import io.kmirrord.model.view.ObstacleLines;
import io.kmirrord.model.view.Skipped;
import java.util.List;

/**
 * Something that a promotion would leave behind, or has left behind. Immutable.
 *
 * @param cause see {@link ObstacleLines.Line}
 * @param text a clause for operators that names the topic, partition or group
 */
record Obstacle(Kind kind, String cause, String text) {
    /** In the order in which they are reported. */
    enum Kind {
        /** A topic of the mirror is paused. */
        NOT_MIRRORED,
        /** A partition is in a state in which it cannot catch up. */
        NOT_MIRRORING,
        /** Waiting does not resolve the obstacle. */
        LASTING,
        /** Waiting may resolve the obstacle. */
        PASSING
    }

    /** The causes that are not the reason of a skipped item. A summary has one line for each. */
    enum Cause {
        NOT_CHECKED,
        BAD_SETTINGS,
        NOT_QUIET,
        TOPIC_PAUSED,
        TOPIC_RESTARTED,
        SOURCE_UNREAD,
        PARTITION_STARTING,
        NO_POSITION,
        LAG_UNKNOWN,
        BEHIND,
        LONGER,
        OPEN_TRANSACTION,
        GROUPS_UNLISTED,
        GROUPS_HIDDEN,
        GROUP_UNREAD_ON_SOURCE,
        GROUP_UNREAD_ON_DESTINATION,
        GROUP_ACTIVE,
        GROUP_AHEAD,
        GROUP_ON_BOTH,
        GROUP_BEHIND,
        GROUP_NOT_SYNCED,
        GROUP_OFFSETS_DELETED
    }

    static Obstacle lasting(Cause cause, String text) {
        return new Obstacle(Kind.LASTING, cause.name(), text);
    }

    static Obstacle lasting(Skipped item, String text) {
        return new Obstacle(Kind.LASTING, ObstacleLines.cause(item.kind(), item.reason()), text);
    }

    static Obstacle passing(Cause cause, String text) {
        return new Obstacle(Kind.PASSING, cause.name(), text);
    }

    static Obstacle passing(Skipped item, String text) {
        return new Obstacle(Kind.PASSING, ObstacleLines.cause(item.kind(), item.reason()), text);
    }

    /** Returns whether any obstacle cannot be resolved by waiting. */
    static boolean anyLasts(List<Obstacle> obstacles) {
        return obstacles.stream().anyMatch(one -> one.kind() != Kind.PASSING);
    }
}
