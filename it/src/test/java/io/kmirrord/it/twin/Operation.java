// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.twin;

/** A routine operation on all topics. Its {@link Step} names a broker, which some operations ignore. */
enum Operation {
    ADD_PARTITION,
    /** Each replica leads once. */
    ELECTIONS,
    /** The broker shuts down, misses writes, starts and leads. */
    RESTART,
    /** The same after a SIGKILL of the leader. */
    KILL_LEADER,
    /** The broker loses its replicas, replicates them from scratch and leads. */
    REASSIGNMENT,
    /** The same with a throttle, and a restart of the broker when it has a part of each log. */
    RESTART_IN_REASSIGNMENT,
    /** The replicas of the leader and of the broker move to their other log directory. */
    LOG_DIR_MOVE,
    /** The cleaner removes every record written so far, including the mirrored ones. An election precedes the next write. */
    COMPACTION,
    /** DeleteRecords removes the mirrored records and the mark. An election precedes the next write. */
    DELETE_MIRRORED,
    /** The same for all records, so that only the producer state remembers the live producers. */
    DELETE_ALL,
    /** The broker's log directories stay below the disk floor from now on. */
    LOW_DISK,
    /** The daemons stop, and a rolling restart removes the agent. */
    REMOVE_AGENT
}
