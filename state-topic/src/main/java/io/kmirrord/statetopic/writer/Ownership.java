// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.writer;

import java.util.Optional;

/**
 * Queries the transaction coordinator about the transactional id of this writer.
 *
 * <p>A producer alone cannot detect a takeover: it gets the same fencing error when a newer producer has started and when its own
 * transaction has timed out, as happens while the coordinator is unreachable. The coordinator keeps the transaction timeout of the newest
 * producer, so each writer requests a distinct timeout, and finds it changed after a takeover.
 */
interface Ownership {

    /**
     * Returns whether another writer took over. Blocks.
     *
     * @throws RuntimeException if the coordinator does not respond
     */
    boolean takenOver();

    /** Returns the producer of this writer; empty if it is not known. Blocks. */
    Optional<Identity> identity();

    /** The producer id, by which partitions identify a writer's transactions, and its current epoch. */
    record Identity(long producerId, int epoch) {}
}
