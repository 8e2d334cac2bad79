// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic;

import io.kmirrord.model.permission.Grantee;
import io.kmirrord.model.view.StateRecord;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Writes to the state topic. Thread-safe; never blocks the caller. Futures complete on the writer's thread or on one of Kafka's. Writes of
 * one key are appended in submission order. Nothing is written while the topic is LOST.
 */
public interface StateWriter extends AutoCloseable {

    /**
     * Writes records atomically; without transactions, only some of them may be written.
     *
     * @param records a null value is a tombstone
     * @return completes when they are committed; fails with {@link StateTopicException} INVALID, FENCED, LOST, CLOSED, NOT_AUTHORIZED; for
     *     the plain writer also TIMEOUT. Cancelling it withdraws a write that is still queued
     */
    CompletableFuture<Void> write(List<StateRecord> records);

    /** Returns the principal that it authenticates as, and its cluster; empty if they are unknown. */
    default Optional<Grantee> grantee() {
        return Optional.empty();
    }

    /** Returns whether a newer writer of the same node has permanently taken over. */
    boolean isFenced();

    /** Waits up to a second for in-flight writes; the rest fail with CLOSED. Idempotent. */
    @Override
    void close();
}
