// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.writer;

import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.kafka.ClientSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes in transactions, and without them while none can be committed: in an outage the transaction coordinator may be unreachable or
 * short of replicas, or a partition of the topic may have no leader. Without transactions such a partition delays only its own records, and
 * the other partitions need only a leader.
 *
 * <p>Transactions fence a predecessor on the same node. While writing without them, this class periodically queries the coordinator, if it
 * responds, to detect whether another writer has taken over.
 */
final class DaemonDelivery implements Delivery {
    private static final Logger LOG = LoggerFactory.getLogger(DaemonDelivery.class);
    private static final long FIRST_PAUSE_NS = Duration.ofSeconds(30).toNanos();
    private static final long MAX_PAUSE_NS = Duration.ofMinutes(5).toNanos();
    private static final long CHECK_NS = Duration.ofSeconds(10).toNanos();

    /** The response timeout for a partition that has a leader. */
    private static final long ANSWER_MS = 4_000;

    /** The number of attempts to fence the previous writer before a new one continues without fencing it. */
    private static final int STARTS = 3;

    private final TransactionalDelivery transactions;
    private final Supplier<Producer<byte[], byte[]>> factory;
    private final Ownership ownership;
    private final StateTopicConfig config;
    private final LongSupplier nanos;
    /** Acknowledged records of a transaction that is to be aborted. They are rewritten before the abort, and before all other records. */
    private final List<ProducerRecord<byte[], byte[]>> again = new ArrayList<>();

    private @Nullable AsyncSender sender;
    private long pauseNs = FIRST_PAUSE_NS;
    private long transactionsAgainNs;
    private long nextCheckNs;
    private int silentStarts;
    /** Stays set if giving up throws: no abort may run before the acknowledged records that it removes are known. */
    private boolean mustGiveUp;

    /** @param factory creates producers without transactions that wait for a leader indefinitely */
    DaemonDelivery(
            TransactionalDelivery transactions,
            Supplier<Producer<byte[], byte[]>> factory,
            Ownership ownership,
            StateTopicConfig config,
            LongSupplier nanos) {
        this.transactions = transactions;
        this.factory = factory;
        this.ownership = ownership;
        this.config = config;
        this.nanos = nanos;
    }

    @Override
    public int maxWrites() {
        return transactions.maxWrites();
    }

    @Override
    public Attempt attempt(List<PendingWrite> writes) {
        AsyncSender current = sender;
        // A write that still waits for its partition must not be appended after a later one of the same key.
        boolean inTransaction = current == null
                || (current.isIdle() && again.isEmpty() && nanos.getAsLong() - transactionsAgainNs >= 0);
        if (inTransaction) {
            Attempt attempt = withTransaction(writes);
            if (!(attempt instanceof Attempt.Again again) || !WriteError.isSilence(again.cause())) {
                leave(attempt instanceof Attempt.Done);
                return attempt;
            }
            if (!transactions.everReady() && ++silentStarts < STARTS) {
                return attempt;
            }
        }
        if (takenOver()) {
            return new Attempt.Fenced();
        }
        try {
            return withoutTransaction(writes, inTransaction);
        } catch (InterruptException e) {
            throw e;
        } catch (RuntimeException e) {
            // Such as a bootstrap name that cannot be resolved in an outage: no client can be created then.
            return WriteError.of(e, config);
        }
    }

    /** A commit that took too long has an unknown outcome: Kafka acknowledges it even if another daemon aborted it. */
    private Attempt withTransaction(List<PendingWrite> writes) {
        long beganNs = nanos.getAsLong();
        Attempt attempt = transactions.attempt(writes);
        boolean late = nanos.getAsLong() - beganNs >= ClientSettings.HANGING_AFTER.toNanos();
        return late && attempt instanceof Attempt.Done && !writes.isEmpty()
                ? new Attempt.Again(new TimeoutException("the transaction was open for too long"))
                : attempt;
    }

    private Attempt withoutTransaction(List<PendingWrite> writes, boolean giveUp) {
        AsyncSender current = sender;
        if (current == null) {
            LOG.warn("Transactions cannot be committed; writing to topic {} without transactions", config.stateTopic());
            current = new AsyncSender(factory, config);
            sender = current;
        }
        if (giveUp) {
            transactionsAgainNs = nanos.getAsLong() + pauseNs;
            pauseNs = Math.min(MAX_PAUSE_NS, 2 * pauseNs);
            mustGiveUp = true;
        }
        if (mustGiveUp) {
            again.addAll(transactions.giveUp());
            mustGiveUp = false;
        }
        if (!again.isEmpty()) {
            PendingWrite first = new PendingWrite(List.copyOf(again), new CompletableFuture<>());
            Attempt attempt = current.send(List.of(first));
            if (!(attempt instanceof Attempt.HandedOver)) {
                return attempt;
            }
            if (!isAnswered(first)) {
                return new Attempt.Again(
                        new TimeoutException("the records of a transaction have not been rewritten yet"));
            }
            again.clear();
        }
        transactions.abortOpen();
        return current.send(writes);
    }

    private static boolean isAnswered(PendingWrite write) {
        try {
            write.done().get(ANSWER_MS, TimeUnit.MILLISECONDS);
        } catch (java.util.concurrent.TimeoutException e) {
            return false;
        } catch (ExecutionException e) {
            // It would be rejected each time, and block all other states.
            LOG.error("Previously written states are lost: the topic rejected them when they were rewritten", e);
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
        return true;
    }

    private boolean takenOver() {
        long now = nanos.getAsLong();
        if (!transactions.everReady() || (sender != null && now - nextCheckNs < 0)) {
            return false;
        }
        try {
            return ownership.takenOver();
        } catch (InterruptException e) {
            throw e;
        } catch (RuntimeException e) {
            LOG.debug("The transaction coordinator does not report the producer: {}", e.toString());
            return false;
        } finally {
            nextCheckNs = nanos.getAsLong() + CHECK_NS;
        }
    }

    private void leave(boolean committed) {
        AsyncSender before = sender;
        if (before != null && committed) {
            LOG.info("Transactions are committed again");
            sender = null;
            pauseNs = FIRST_PAUSE_NS;
            before.close();
        }
    }

    @Override
    public void close() {
        transactions.close();
        if (sender != null) {
            sender.close();
        }
    }
}
