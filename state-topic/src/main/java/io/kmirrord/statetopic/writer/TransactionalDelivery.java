// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.writer;

import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.kafka.ClientSettings;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes each attempt in one transaction.
 *
 * <p>After a fatal error, including fencing, the producer is replaced by one with the same transactional id, but only once it is known that
 * no other writer took over, because the replacement would fence that one.
 */
final class TransactionalDelivery implements Delivery {
    private static final Logger LOG = LoggerFactory.getLogger(TransactionalDelivery.class);
    private static final int MAX_WRITES = 2_000;
    /** Longer than an election of another coordinator takes. */
    private static final int COMMITS = 2;
    /** The time that a newer writer gets to complete its initialization after it has aborted our transaction. */
    private static final long TAKEOVER_NS = Duration.ofSeconds(10).toNanos();

    private final Supplier<Producer<byte[], byte[]>> factory;
    private final Ownership ownership;
    private final OpenTransactions open;
    private final StateTopicConfig config;
    private final LongSupplier nanos;
    /** Until then no producer is created, because it could fence a newer writer (hazards.md#takeover-in-two-steps). */
    private long yieldUntilNs;

    private @Nullable Producer<byte[], byte[]> producer;
    private boolean ready;
    private boolean everReady;
    private long producerId = -1;

    /** The number of transactions for which {@link #producerId} is certain to stay valid. */
    private int transactionsLeft;

    /** The producer id of the last transaction that was committed. */
    private long committedBy = -1;
    /** Records of the last transaction that was committed: its markers are written after its commit was acknowledged. */
    private List<ProducerRecord<byte[], byte[]>> committed = List.of();
    /** Records of a later transaction whose outcome is unknown. */
    private List<ProducerRecord<byte[], byte[]>> doubtful = List.of();

    TransactionalDelivery(
            Supplier<Producer<byte[], byte[]>> factory,
            Ownership ownership,
            OpenTransactions open,
            StateTopicConfig config,
            LongSupplier nanos) {
        this.nanos = nanos;
        this.yieldUntilNs = nanos.getAsLong();
        this.factory = factory;
        this.ownership = ownership;
        this.open = open;
        this.config = config;
    }

    @Override
    public int maxWrites() {
        return MAX_WRITES;
    }

    @Override
    public Attempt attempt(List<PendingWrite> writes) {
        Producer<byte[], byte[]> current = producer;
        try {
            if (current == null) {
                if (everReady && ownership.takenOver()) {
                    return new Attempt.Fenced();
                }
                if (nanos.getAsLong() - yieldUntilNs < 0) {
                    return new Attempt.Again(
                            new KafkaException("another producer is taking over the transactional id"));
                }
                current = factory.get();
                producer = current;
            }
            if (!ready) {
                current.initTransactions();
                ready = true;
                everReady = true;
                producerId = -1;
                transactionsLeft = 0;
            }
            if (transactionsLeft <= 0) {
                identify();
            }
        } catch (InterruptException e) {
            throw e;
        } catch (RuntimeException e) {
            return failedToStart(e);
        }
        return writes.isEmpty() ? new Attempt.Done() : transaction(current, PendingWrite.records(writes));
    }

    /**
     * Looks up the producer id, which is needed once the coordinator is unreachable. With transaction version 2, each transaction
     * raises the epoch, and Kafka replaces the id when the epochs run out. A failed transaction can take two epochs.
     */
    private void identify() {
        ownership.identity().ifPresent(identity -> {
            producerId = identity.producerId();
            transactionsLeft = (Short.MAX_VALUE - identity.epoch()) / 2;
        });
    }

    /** Returns whether this writer ever fenced its predecessor. */
    boolean everReady() {
        return everReady;
    }

    /** After a timeout the same producer continues its initialization; a new producer would start over. */
    private Attempt failedToStart(RuntimeException e) {
        if (!(e instanceof TimeoutException)) {
            discard();
        }
        return WriteError.of(e, config);
    }

    private Attempt transaction(Producer<byte[], byte[]> current, List<ProducerRecord<byte[], byte[]>> records) {
        doubtful = records;
        transactionsLeft--;
        long beganNs = nanos.getAsLong();
        try {
            current.beginTransaction();
            for (ProducerRecord<byte[], byte[]> record : records) {
                // A send that fails makes the commit fail, with its cause.
                var _ = current.send(record);
            }
            if (!commit(current)) {
                discard();
                return new Attempt.Again(new TimeoutException("no response to a transaction commit"));
            }
            committed = records;
            committedBy = producerId;
            doubtful = List.of();
            return new Attempt.Done();
        } catch (InterruptException e) {
            throw e;
        } catch (RuntimeException e) {
            if (WriteError.isSilence(e)) {
                // An abort would wait for the same response: see giveUp.
                discard();
            } else {
                abort(current, e, beganNs);
            }
            return WriteError.of(e, config);
        }
    }

    /**
     * Commits. A commit that timed out may have succeeded: only a retry shows whether it did.
     *
     * @return false if that is still not known
     */
    private static boolean commit(Producer<byte[], byte[]> current) {
        for (int tries = 1; tries <= COMMITS; tries++) {
            try {
                current.commitTransaction();
                return true;
            } catch (TimeoutException e) {
                LOG.warn("No response to a transaction commit: {}", e.getMessage());
            } catch (InterruptException e) {
                throw e;
            } catch (KafkaException e) {
                if (tries == 1) {
                    throw e;
                }
                // The producer gave up meanwhile. An abort would wait for the same coordinator, while a failover waits
                // for us.
                LOG.warn("Still no response to a transaction commit; its outcome is unknown: {}", e.getMessage());
                return false;
            }
        }
        return false;
    }

    private void abort(Producer<byte[], byte[]> current, RuntimeException cause, long beganNs) {
        try {
            current.abortTransaction();
            doubtful = List.of();
        } catch (InterruptException e) {
            throw e;
        } catch (RuntimeException e) {
            LOG.info("The transaction cannot be aborted by its producer: {}", e.toString());
            long nowNs = nanos.getAsLong();
            // A takeover causes several kinds of errors. The coordinator itself aborts only after the timeout.
            // An expired id has no transaction to abort, so a newer writer gets it in one step.
            if (!WriteError.isSilence(e)
                    && !WriteError.isExpiry(cause)
                    && !WriteError.isExpiry(e)
                    && WriteError.of(cause, config) instanceof Attempt.Again
                    && Duration.ofNanos(nowNs - beganNs).toMillis() < ClientSettings.MIN_TRANSACTION_TIMEOUT_MS) {
                yieldUntilNs = nowNs + TAKEOVER_NS;
            }
            discard();
        }
    }

    /**
     * Abandons the producer, because its coordinator does not end its transactions. An open transaction hides all later records of its
     * partitions until {@link #abortOpen}. Blocks.
     *
     * @return records that were acknowledged and that the abort removes. They must be rewritten before the abort, as the process may die at
     *     any moment
     */
    List<ProducerRecord<byte[], byte[]>> giveUp() {
        discard();
        Map<TopicPartition, Boolean> hidden = new HashMap<>(open.find(partitions(committed), committedBy));
        // Where both transactions wrote, an abort could hit the acknowledged one. Such a partition gets a second
        // request, as its leader may just have changed. Without a response nothing is aborted in that partition.
        Set<TopicPartition> unknown = partitions(committed);
        unknown.retainAll(partitions(doubtful));
        unknown.removeAll(hidden.keySet());
        hidden.putAll(open.find(unknown, committedBy));
        unknown.removeAll(hidden.keySet());
        doubtful = doubtful.stream()
                .filter(record -> !unknown.contains(partition(record)))
                .toList();
        committed = committed.stream()
                .filter(record -> hidden.getOrDefault(partition(record), false))
                .toList();
        return committed;
    }

    /** Aborts the open transactions of the abandoned producer, if there is one. Blocks. */
    void abortOpen() {
        Set<TopicPartition> left = partitions(doubtful);
        if (committedBy == producerId) {
            left.addAll(partitions(committed));
        } else {
            open.abort(partitions(committed), committedBy);
        }
        open.abort(left, producerId);
        committed = List.of();
        doubtful = List.of();
    }

    private static TopicPartition partition(ProducerRecord<byte[], byte[]> record) {
        return new TopicPartition(record.topic(), record.partition());
    }

    private static Set<TopicPartition> partitions(List<ProducerRecord<byte[], byte[]>> records) {
        return records.stream().map(TransactionalDelivery::partition).collect(Collectors.toCollection(HashSet::new));
    }

    private void discard() {
        Producer<byte[], byte[]> current = producer;
        producer = null;
        ready = false;
        if (current != null) {
            try {
                current.close(Duration.ZERO);
            } catch (KafkaException e) {
                LOG.warn("Failed to close the producer of the state topic", e);
            }
        }
    }

    @Override
    public void close() {
        discard();
    }
}
