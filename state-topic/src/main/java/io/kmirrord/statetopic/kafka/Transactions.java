// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.kafka;

import org.apache.kafka.clients.admin.AbortTransactionSpec;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;

/** Aborts transactions without their coordinator (KIP-664). Thread-safe. */
public final class Transactions {
    private Transactions() {}

    /**
     * Writes an ABORT marker for a producer into one partition. The coordinator does not learn of it, and would still
     * acknowledge a commit. Never blocks.
     *
     * @return fails with Kafka's error, for example if the producer has a newer epoch by now
     */
    public static KafkaFuture<Void> abort(Admin admin, TopicPartition partition, ProducerState producer) {
        return admin.abortTransaction(new AbortTransactionSpec(
                        partition,
                        producer.producerId(),
                        (short) producer.producerEpoch(),
                        producer.coordinatorEpoch().orElse(0)))
                .all();
    }
}
