// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.stage;

/** The position of a topic between its two clusters. Both clusters give a topic the same stage. The names are in JSON output. */
public enum Stage {
    /** The source is active, and no move has reversed the direction. */
    MIRRORING,
    /** The source is active, and the destination is open for a test. */
    DRILL,
    /** The destination took over in a failover, and no mirror replicates all of its partitions. */
    FAILED_OVER,
    /** The cluster that took over in a failover or after a stop has the former source as its standby. */
    FAILED_BACK,
    /** A switchover or promotion has returned the topic to the source of the older mirror. */
    SWITCHED_BACK,
    /** A switchover or promotion has moved the topic away from the source of the older mirror. */
    MIGRATED,
    /** A plain stop has left both clusters writable, and does not say which one the applications use. */
    STOPPED,
    /** A command has ended replication, but not every partition is known to accept writes on the destination. */
    STOPPING
}
