// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.verify;

import io.kmirrord.protocol.WireException;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;

/** Reads the log of one replica of one partition. For one caller at a time. */
interface ReplicaReader {
    /**
     * Reads at an offset.
     *
     * @param maxBytes the maximum size; a larger first batch is returned whole
     * @return fails with {@link io.kmirrord.protocol.WireException}; OFFSET_OUT_OF_RANGE if the log starts above the offset
     */
    CompletableFuture<LogPart> read(long offset, int maxBytes);

    /** Returns false for a follower that leaves consumers to its leader, as brokers before Kafka 2.4 do. Blocks, and throws other errors. */
    default boolean servesConsumers(long offset) throws InterruptedException {
        try {
            Connections.await(read(offset, 1));
            return true;
        } catch (WireException e) {
            if (e.error() == Errors.NOT_LEADER_OR_FOLLOWER) {
                return false;
            }
            throw e;
        }
    }
}
