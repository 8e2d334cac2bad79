// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.writer;

import java.util.List;

/** Sends writes to the topic. Confined to the writer's thread; {@link #attempt} blocks it. */
interface Delivery extends AutoCloseable {

    /**
     * Makes one attempt to write records, in order. With no writes, it only initializes the delivery.
     *
     * @throws org.apache.kafka.common.errors.InterruptException if the thread is interrupted; nothing else
     */
    Attempt attempt(List<PendingWrite> writes);

    /** Returns the maximum number of writes in one attempt. */
    int maxWrites();

    /** Closes without waiting. */
    @Override
    void close();
}
