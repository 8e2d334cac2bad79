// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic;

import io.kmirrord.statemachine.PartitionId;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Reads the progress topic. Thread-safe. */
public interface ProgressReader extends AutoCloseable {

    /**
     * Reads the newest reports, of the last hour at most. One that lacks offsets gets those of the last report that has them. Unreadable
     * records are skipped and logged.
     *
     * @param patience after which the search for older reports ends with the reports found so far
     * @return reports by partition, possibly also of other topics of the same mirrors; empty if there is no progress topic; fails with
     *     {@link StateTopicException}
     */
    CompletableFuture<Map<PartitionId, PartitionProgress>> read(ProgressNeed need, Duration patience);

    /** Fails pending requests with CLOSED. Idempotent. */
    @Override
    void close();
}
