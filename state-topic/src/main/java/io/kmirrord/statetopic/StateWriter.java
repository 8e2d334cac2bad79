// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic;

import io.kmirrord.statemachine.view.StateRecord;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Writes to the state topic. Thread-safe; never blocks the caller. Futures complete on the writer's thread or on one of
 * Kafka's. Writes of one key land in the order in which they were handed in. Nothing is written while the topic is LOST.
 */
public interface StateWriter extends AutoCloseable {

    /**
     * Writes records, all or, without transactions, possibly some of them.
     *
     * @param records a null value is a tombstone
     * @return completes when they are committed; fails with {@link StateTopicException} INVALID, FENCED, LOST, CLOSED,
     *     NOT_AUTHORIZED; of the plain writer also TIMEOUT
     */
    CompletableFuture<Void> write(List<StateRecord> records);

    /** Returns whom it logs in as, such as {@code User:kmirrord}; empty if it does not know. */
    default String principal() {
        return "";
    }

    /** Returns whether a newer writer of the same node took over; for good. */
    boolean isFenced();

    /** Lets what is under way end for a second; the rest fails with CLOSED. Idempotent. */
    @Override
    void close();
}
