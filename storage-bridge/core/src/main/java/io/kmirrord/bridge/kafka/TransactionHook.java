// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import kafka.coordinator.transaction.TransactionCoordinator;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeTransactionsResponseData.TransactionState;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.image.TopicImage;
import org.jspecify.annotations.Nullable;
import scala.Function1;
import scala.jdk.javaapi.CollectionConverters;
import scala.runtime.BoxedUnit;

/**
 * Lets the open transactions of held topics finish, and keeps new ones out (hazards.md#transactions-at-a-hold). Thread-safe.
 */
public final class TransactionHook {
    private static final String ONGOING = "Ongoing";
    private static final Set<String> INCOMPLETE = Set.of(ONGOING, "PrepareCommit", "PrepareAbort", "PrepareEpochFence");

    private final FenceView fences;
    private volatile @Nullable TransactionCoordinator coordinator;

    /**
     * Transactional ids.
     *
     * @param open with an open transaction that includes one of the topics
     * @param completing whose markers are being written; the coordinator no longer knows all of their topics
     */
    public record Incomplete(List<String> open, List<String> completing) {}

    TransactionHook(FenceView fences) {
        this.fences = fences;
    }

    void capture(TransactionCoordinator built) {
        coordinator = built;
    }

    /**
     * Returns true if the request was rejected with a retriable error.
     *
     * @param partitions a Java set, or a Scala set in Kafka 4.1
     */
    boolean delays(String transactionalId, Object partitions, Function1<Errors, BoxedUnit> callback) {
        TransactionCoordinator present = coordinator;
        if (present == null || !fences.anyHold()) {
            return false;
        }
        Collection<?> added = partitions instanceof scala.collection.Set<?> set
                ? CollectionConverters.asJava(set)
                : (Collection<?>) partitions;
        if (added.stream().map(TopicPartition.class::cast).noneMatch(one -> isHeld(one.topic(), one.partition()))) {
            return false;
        }
        TransactionState state = present.handleDescribeTransactions(transactionalId);
        // Kafka reports its own errors, such as NOT_COORDINATOR.
        if (state.errorCode() != Errors.NONE.code() || isOpenOnHeldTopic(state)) {
            return false;
        }
        callback.apply(Errors.CONCURRENT_TRANSACTIONS);
        return true;
    }

    private boolean isOpenOnHeldTopic(TransactionState state) {
        return state.transactionState().equals(ONGOING)
                && state.topics().stream()
                        .anyMatch(
                                topic -> topic.partitions().stream().anyMatch(number -> isHeld(topic.topic(), number)));
    }

    private boolean isHeld(String name, int partition) {
        TopicImage topic = fences.topics().getTopic(name);
        return topic != null && fences.holdOn(topic.id(), partition) != null;
    }

    /**
     * Returns the incomplete transactions of this broker's coordinator.
     *
     * @throws BridgeException TIMEOUT, which is retriable, while the coordinator is starting or loading
     */
    public Incomplete incomplete(Set<String> topics) throws BridgeException {
        TransactionCoordinator present = coordinator;
        ListTransactionsResponseData listed = present == null
                ? null
                : present.handleListTransactions(
                        CollectionConverters.asScala(Set.of()).toSet(),
                        CollectionConverters.asScala(INCOMPLETE).toSet(),
                        -1,
                        null);
        if (present == null || listed == null || listed.errorCode() != Errors.NONE.code()) {
            throw new BridgeException(ErrorCode.TIMEOUT, "the transaction coordinator is not ready; retry");
        }
        Incomplete found = new Incomplete(new ArrayList<>(), new ArrayList<>());
        for (ListTransactionsResponseData.TransactionState one : listed.transactionStates()) {
            TransactionState state = present.handleDescribeTransactions(one.transactionalId());
            if (!state.transactionState().equals(ONGOING)) {
                found.completing().add(one.transactionalId());
            } else if (state.topics().stream().anyMatch(topic -> topics.contains(topic.topic()))) {
                found.open().add(one.transactionalId());
            }
        }
        return found;
    }
}
