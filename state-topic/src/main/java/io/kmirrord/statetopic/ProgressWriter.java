// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic;

import java.util.List;

/**
 * Writes to the progress topic. Thread-safe; never blocks the caller. A record that cannot be written is dropped: the next snapshot
 * replaces it.
 */
public interface ProgressWriter extends AutoCloseable {

    /**
     * Writes a snapshot, in records below 200 kB.
     *
     * @param nodeId of the caller's node
     * @param snapshot all partitions of that node: readers of earlier releases assume that an omitted partition has not changed
     */
    void write(int nodeId, List<PartitionProgress> snapshot);

    /** Waits up to a second for in-flight writes. Idempotent. */
    @Override
    void close();
}
