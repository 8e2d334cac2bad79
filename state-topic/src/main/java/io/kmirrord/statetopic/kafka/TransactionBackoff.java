// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.kafka;

import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.utils.internals.ExponentialBackoff;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The delay before a producer retries a batch of a state transaction. Kafka rejects most first attempts with CONCURRENT_TRANSACTIONS,
 * because the transaction adds partitions on several brokers. A jittered delay would spread the retries over many requests, each of which
 * wakes the followers' fetches of all partitions. Kafka's settings remove the jitter only together with the backoff that an outage needs.
 * Immutable.
 */
public final class TransactionBackoff extends ExponentialBackoff {
    static final long INITIAL_MS = 20;

    private static final Logger LOG = LoggerFactory.getLogger(TransactionBackoff.class);
    private static final long MAX_MS = 640;

    /** More than the collisions of one transaction need. */
    private static final int QUICK_RETRIES = 15;

    TransactionBackoff() {
        super(INITIAL_MS, 2, MAX_MS, 0);
    }

    /** Returns the same producer with this backoff. Call it before the first send. */
    public static <K, V> KafkaProducer<K, V> of(KafkaProducer<K, V> producer) {
        try {
            Object accumulator = AnswerLimit.member(producer, "accumulator");
            AnswerLimit.field(accumulator, "retryBackoff").set(accumulator, new TransactionBackoff());
        } catch (ReflectiveOperationException | IllegalArgumentException e) {
            LOG.warn("Writes to the state topic are slower with this version of the Kafka clients", e);
        }
        return producer;
    }

    @Override
    public long backoff(long attempts) {
        return super.backoff(Math.max(0, attempts - QUICK_RETRIES));
    }
}
