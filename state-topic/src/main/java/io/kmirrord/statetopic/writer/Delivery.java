// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.writer;

import java.util.List;

/** Sends writes to the topic. Confined to the writer's thread; {@link #attempt} blocks it. */
interface Delivery extends AutoCloseable {

    /**
     * Writes records once, in order. No write: only makes ready.
     *
     * @throws org.apache.kafka.common.errors.InterruptException if the thread is interrupted; nothing else
     */
    Attempt attempt(List<PendingWrite> writes);

    /** Returns the maximum number of writes in one attempt. */
    int maxWrites();

    /** Ends without waiting for anything. */
    @Override
    void close();
}
