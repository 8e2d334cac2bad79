// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.TransactionResult;
import scala.Function3;
import scala.runtime.BoxedUnit;

/**
 * Rejects the commit of another cluster's transaction with PRODUCER_FENCED. Thread-safe.
 *
 * <p>A restored Flink sink repeats the commits in its checkpoint. It restarts indefinitely on Kafka's
 * INVALID_PRODUCER_ID_MAPPING, but logs PRODUCER_FENCED and continues. The response is never a success, because this
 * coordinator cannot know whether the transaction was committed and replicated.
 */
final class MovedCommits {
    private final FenceView fences;

    MovedCommits(FenceView fences) {
        this.fences = fences;
    }

    /**
     * Returns the callback for the coordinator's response to EndTxn. The coordinator decides first, because a local producer from
     * before the first mirror also has an id outside this cluster's range.
     */
    Function3<Errors, Object, Object, BoxedUnit> responder(
            long producerId, TransactionResult result, Function3<Errors, Object, Object, BoxedUnit> callback) {
        if (result != TransactionResult.COMMIT || !fences.isFromElsewhere(producerId)) {
            return callback;
        }
        return (error, id, epoch) -> callback.apply(replace(error), id, epoch);
    }

    /** Before a stop, the transaction can still be committed on the source, so the application must not give it up. */
    private Errors replace(Errors error) {
        return error == Errors.INVALID_PRODUCER_ID_MAPPING && fences.anyOpened() ? Errors.PRODUCER_FENCED : error;
    }
}
