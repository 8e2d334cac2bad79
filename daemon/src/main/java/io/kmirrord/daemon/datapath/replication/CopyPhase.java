// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

/** The phases of a partition's replication. They are not partition states: replication runs while the partition is MIRRORING. */
public enum CopyPhase {
    /** The source's leader is unknown, or the next attempt is backing off; the reason says which. */
    WAITING,
    /** Opening the leadership, comparing the tail with the source. */
    BEGINNING,
    /** Fetching and appending. */
    COPYING,
    /** Has reported a condition that the partition's state machine must handle, and changes nothing further. */
    ENDED
}
