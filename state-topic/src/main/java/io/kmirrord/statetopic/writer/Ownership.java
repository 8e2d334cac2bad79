// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.writer;

import java.util.Optional;

/**
 * The coordinator's answers about the transactional id of this writer.
 *
 * <p>A producer cannot tell by itself: it is fenced in the same words when a newer one began and when its own transaction
 * took too long, as it does while the coordinator is away. The coordinator keeps the transaction timeout of the newest
 * producer, so each writer asks for a timeout of its own, and finds it changed once it was taken over.
 */
interface Ownership {

    /**
     * Returns whether another writer took over. Blocks.
     *
     * @throws RuntimeException if it does not answer
     */
    boolean takenOver();

    /** Returns the producer of this writer; empty if it is not known. Blocks. */
    Optional<Identity> identity();

    /** The producer id, by which partitions know a writer's transactions, and its current epoch. */
    record Identity(long producerId, int epoch) {}
}
