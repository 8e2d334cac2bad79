// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import io.kmirrord.bridge.wire.Response;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/** Reads a log's producer state in place, because {@link UnifiedLog#activeProducers} copies every producer. Takes the log's lock. Stateless. */
public final class ProducerStates {
    private ProducerStates() {}

    /** Returns the first offset of the oldest transaction that has no marker. It visits no producer. */
    public static OptionalLong firstOpenOffset(UnifiedLog log) {
        synchronized (BrokerMembers.lock(log)) {
            return log.producerStateManager().firstUndecidedOffset();
        }
    }

    /** Only a transaction marker gives a producer a coordinator epoch. Kafka keeps it for {@code producer.id.expiration.ms}. */
    public static boolean hasEndedTransaction(UnifiedLog log) {
        synchronized (BrokerMembers.lock(log)) {
            return log.producerStateManager().activeProducers().values().stream()
                    .anyMatch(producer -> producer.coordinatorEpoch() >= 0);
        }
    }

    /** Returns the transactions with data in the log and no marker yet, by producer id. */
    public static List<Response.OpenTransaction> openTransactions(UnifiedLog log) {
        synchronized (BrokerMembers.lock(log)) {
            if (firstOpenOffset(log).isEmpty()) {
                return List.of();
            }
            return log.producerStateManager().activeProducers().values().stream()
                    .filter(producer -> producer.currentTxnFirstOffset().isPresent())
                    .map(producer -> new Response.OpenTransaction(
                            producer.producerId(),
                            producer.producerEpoch(),
                            producer.currentTxnFirstOffset().getAsLong(),
                            producer.coordinatorEpoch()))
                    .sorted(Comparator.comparingLong(Response.OpenTransaction::producerId))
                    .toList();
        }
    }
}
