// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.verify;

import java.util.concurrent.CompletableFuture;

/** Reads the log of one replica of one partition. For one caller at a time. */
interface ReplicaReader {
    /**
     * Reads at an offset.
     *
     * @param maxBytes wanted at most; a first batch that is larger comes whole
     * @return fails with {@link io.kmirrord.protocol.WireException}; OFFSET_OUT_OF_RANGE if the log begins above the offset
     */
    CompletableFuture<LogPart> read(long offset, int maxBytes);
}
