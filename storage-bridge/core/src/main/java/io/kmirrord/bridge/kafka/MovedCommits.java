// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import io.kmirrord.bridge.link.Hook;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.LongPredicate;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.TransactionResult;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.Function3;
import scala.runtime.BoxedUnit;

/**
 * Rejects the commit of another cluster's transaction with PRODUCER_FENCED. Thread-safe.
 *
 * <p>A restored Flink sink repeats the commits in its checkpoint. It restarts indefinitely on Kafka's
 * INVALID_PRODUCER_ID_MAPPING, but logs PRODUCER_FENCED and continues. The response is never a success, because this
 * coordinator cannot know whether the transaction was committed and replicated.
 *
 * <p>EndTxn names no topics. Once any mirror partition is open, a transaction therefore counts as moved unless this broker has
 * evidence to the contrary.
 */
final class MovedCommits {
    /** A prime, because brokers take producer ids in blocks of 1,000. */
    static final int MAX_LOCAL_PRODUCERS = 10_007;

    private static final Logger LOG = LoggerFactory.getLogger("io.kmirrord.bridge.fence");

    /** Every cluster allocates the ids below this one until its first mirror, so they do not identify a cluster. */
    private static final long FIRST_RESERVED_ID = 1L << 40;

    private final FenceView fences;
    private final LongPredicate stillMirrored;

    /** Has only the hash of the transactional id, because a client chooses its length. */
    private record Producer(long id, int idHash) {
        int slot() {
            return Math.floorMod(id, MAX_LOCAL_PRODUCERS);
        }
    }

    /** The last producer of each slot that committed on this broker. Every commit can write to it, so it has no lock. */
    private final AtomicReferenceArray<@Nullable Producer> local = new AtomicReferenceArray<>(MAX_LOCAL_PRODUCERS);

    /** @param stillMirrored whether a producer id is known to write to a partition that is still fenced */
    MovedCommits(FenceView fences, LongPredicate stillMirrored) {
        this.fences = fences;
        this.stillMirrored = stillMirrored;
    }

    /**
     * Returns the callback for the coordinator's response to EndTxn. The coordinator decides first, because a local producer from
     * before the first mirror also has an id outside this cluster's range.
     */
    Function3<Errors, Object, Object, BoxedUnit> responder(
            @Nullable String transactionalId,
            long producerId,
            TransactionResult result,
            Function3<Errors, Object, Object, BoxedUnit> callback) {
        if (result != TransactionResult.COMMIT
                || (producerId >= FIRST_RESERVED_ID && !fences.isFromElsewhere(producerId))) {
            return callback;
        }
        Producer producer = new Producer(producerId, Objects.hashCode(transactionalId));
        return (error, id, epoch) -> {
            if (error == Errors.NONE) {
                local.set(producer.slot(), producer);
            }
            boolean moved = error == Errors.INVALID_PRODUCER_ID_MAPPING && hasMoved(producer);
            return callback.apply(moved ? Errors.PRODUCER_FENCED : error, id, epoch);
        };
    }

    /** Before its topics stop, the transaction can still be committed on the source, so the application must not give it up. */
    private boolean hasMoved(Producer producer) {
        long producerId = producer.id();
        try {
            return fences.isFromElsewhere(producerId)
                    && fences.anyOpened()
                    && !producer.equals(local.get(producer.slot()))
                    && !stillMirrored.test(producerId);
        } catch (RuntimeException e) {
            // The callback runs outside the guard of the hooks, and the client must get a response.
            HookFailures.count(Hook.END_TRANSACTION);
            LOG.error("cannot look up producer id {}; its commit gets Kafka's own error", producerId, e);
            return false;
        }
    }
}
