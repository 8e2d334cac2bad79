// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Runs concurrent sessionless fetches from one broker. Each has its own connection while it runs, because a broker processes the requests
 * of a connection sequentially, and because the window of one TCP connection is too small for a high-latency link. Thread-safe.
 */
public interface ParallelFetches extends AutoCloseable {

    /**
     * Fetches one partition, without waiting for data.
     *
     * @param position its maxBytes are taken from the spare part of {@code ByteBudget}, immediately
     * @return empty if there is no spare memory; else completes with the response, which the caller must close, or exceptionally with
     *     {@link WireException}
     */
    Optional<CompletableFuture<FetchResult>> fetch(FetchPosition position);

    /** Closes the connections; requests in flight fail. Results already handed out stay valid. Idempotent, does not block. */
    @Override
    void close();
}
