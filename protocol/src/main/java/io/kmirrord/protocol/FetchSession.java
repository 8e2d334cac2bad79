// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicIdPartition;

/**
 * An incremental fetch session (KIP-227) with one broker, over a connection of its own. The session remembers the positions; each call
 * names what changed since the last one. A consumer fetch: replica id -1, read_uncommitted, never a rack id, so the source never redirects
 * to a follower.
 *
 * <p>Use, while the results of response n are still being appended:
 * <pre>{@code
 * result n arrives -> compute the next positions -> fetch(next positions, gone) -> append result n, close it
 * }</pre>
 *
 * <p>Thread-safe, but one fetch at a time. A session that the broker forgot (FETCH_SESSION_ID_NOT_FOUND, INVALID_FETCH_SESSION_EPOCH,
 * FETCH_SESSION_TOPIC_ID_ERROR) is recreated transparently. After a failed fetch the session stays usable: the positions are kept, the next
 * fetch reconnects (after a back-off) and sends all of them.
 */
public interface FetchSession extends AutoCloseable {
    /** A batch that is larger than the quota's whole window is withheld forever, so {@link #fetchUnthrottled} must give up. */
    int THROTTLED_ATTEMPTS = 10;

    /**
     * Sends the next fetch, once {@link FetchOptions#maxBytes} could be reserved from the budget, a connection is established and no
     * throttle time of the source is running.
     *
     * <p>A partition stays in the session until it is removed, even after an error. The source responds immediately while any partition has
     * an error, so remove the partition to avoid a busy loop. A position must be sent again after data was received, else the source sends
     * the same data again. With no partition at all: completes exceptionally (FATAL).
     *
     * @param changed positions that are new or differ from before
     * @param removed partitions to forget; unknown ones are ignored; one that is in both lists is changed
     * @return completes with the response, which the caller must close, or exceptionally with {@link WireException}
     * @throws IllegalStateException when the last fetch has not completed yet
     */
    CompletableFuture<FetchResult> fetch(Collection<FetchPosition> changed, Collection<TopicIdPartition> removed);

    /**
     * As {@link #fetch}, for callers that treat a missing partition as one without records: repeats the fetch while the response is
     * {@linkplain FetchResult#throttled() throttled}, each time after the broker's throttle time.
     *
     * @return also completes exceptionally (RETRY) after {@link #THROTTLED_ATTEMPTS} throttled responses
     */
    default CompletableFuture<FetchResult> fetchUnthrottled(
            Collection<FetchPosition> changed, Collection<TopicIdPartition> removed) {
        return fetchUnthrottled(List.copyOf(changed), removed, 1);
    }

    private CompletableFuture<FetchResult> fetchUnthrottled(
            List<FetchPosition> changed, Collection<TopicIdPartition> removed, int attempt) {
        return fetch(changed, removed).thenCompose(result -> {
            if (!result.throttled()) {
                return CompletableFuture.completedFuture(result);
            }
            result.close();
            if (attempt == THROTTLED_ATTEMPTS) {
                throw new WireException(
                        ErrorCategory.RETRY,
                        "the broker withheld " + attempt
                                + " fetch responses in a row because the client exceeds a quota;"
                                + " raise its consumer_byte_rate or request_percentage",
                        null);
            }
            return fetchUnthrottled(changed, List.of(), attempt + 1);
        });
    }

    /** Replaces the options, between two fetches. No value may exceed the one that the session was opened with. */
    void options(FetchOptions next);

    /**
     * Ends the session at the broker (best effort) and closes the connection. A fetch in flight completes
     * exceptionally; results already handed out stay valid. Idempotent, does not block.
     */
    @Override
    void close();
}
