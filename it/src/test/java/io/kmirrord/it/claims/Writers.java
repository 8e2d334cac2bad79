// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import static io.kmirrord.it.fixture.AdminAnswers.answer;

import io.kmirrord.it.claims.Ledger.Position;
import io.kmirrord.it.claims.Ledger.Written;
import io.kmirrord.it.fixture.Clients;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** The producers of one mirror on one cluster. They enter every acknowledged write in the ledger. For one thread; the slow producer has its own. */
final class Writers implements AutoCloseable {
    /** The end of the name of a compacted topic. */
    static final String COMPACTED = "-compacted";

    private static final Duration SLOW_INTERVAL = Duration.ofMillis(2_500);

    /** Outlasts a restart of the only broker. */
    private static final int TIMEOUT_MS = 120_000;

    private static final int COMPACTED_KEYS = 7;
    private static final String PADDING = " " + "x".repeat(1_000);
    private static final AtomicLong SEQUENCE = new AtomicLong();

    private final Observer cluster;
    private final String prefix;
    private final Ledger ledger;
    private final Producer<String, String> plain;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final AtomicLong slowWrites = new AtomicLong();
    private final List<Written> uncommitted = new ArrayList<>();
    private @Nullable Producer<String, String> transactional;
    private @Nullable Future<?> slowProducer;

    Writers(Observer cluster, String prefix, Ledger ledger) {
        this.cluster = cluster;
        this.prefix = prefix;
        this.ledger = ledger;
        // A producer finds a new partition only when it refreshes its metadata.
        // With more requests in flight, a partition that is just being created can accept the second batch before the
        // first, which it then rejects as out of sequence until the delivery times out.
        this.plain = producer("metadata.max.age.ms", 1_000, "max.in.flight.requests.per.connection", 1);
    }

    private Producer<String, String> producer(Object... settings) {
        List<Object> all = new ArrayList<>(List.of("delivery.timeout.ms", TIMEOUT_MS, "max.block.ms", TIMEOUT_MS));
        all.addAll(List.of(settings));
        return Clients.producer(cluster.bootstrapServers(), all.toArray());
    }

    List<Written> burst(TopicPartition partition, int count) {
        return burst(partition, count, Duration.ZERO);
    }

    /** Writes records whose timestamps are that old. */
    List<Written> burst(TopicPartition partition, int count, Duration age) {
        List<Written> records = send(plain, partition, count, age);
        ledger.acknowledged(records);
        return records;
    }

    /** Writes one record now and one every 2.5 s from now on, unless such a producer already runs. */
    void slowProducer(TopicPartition partition) {
        if (slowProducer == null) {
            Runnable write = () -> slowWrites.addAndGet(burst(partition, 1).size());
            write.run();
            long millis = SLOW_INTERVAL.toMillis();
            slowProducer = timer.scheduleAtFixedRate(write, millis, millis, TimeUnit.MILLISECONDS);
        }
    }

    /** Adds records to the open transaction, and begins one if there is none. */
    void writeInTransaction(TopicPartition partition) {
        if (transactional == null) {
            transactional = producer("transactional.id", prefix + "transactions", "transaction.timeout.ms", 900_000);
            transactional.initTransactions();
        }
        if (uncommitted.isEmpty()) {
            transactional.beginTransaction();
        }
        uncommitted.addAll(send(transactional, partition, 20, Duration.ZERO));
    }

    boolean hasOpenTransaction() {
        return !uncommitted.isEmpty();
    }

    void endTransaction(boolean commit) {
        if (transactional == null || uncommitted.isEmpty()) {
            return;
        }
        if (commit) {
            transactional.commitTransaction();
            ledger.transactionCommitted(uncommitted);
        } else {
            transactional.abortTransaction();
        }
        uncommitted.clear();
    }

    /** Completes the work that is in progress: the slow producer writes its next record and stops, and an open transaction commits. */
    void finish() {
        Future<?> running = slowProducer;
        if (running != null) {
            long before = slowWrites.get();
            if (!Poll.until(Duration.ofMillis(TIMEOUT_MS), () -> running.isDone() || slowWrites.get() > before)) {
                throw new AssertionError("The slow producer does not write to " + cluster.name());
            }
            if (running.isDone()) {
                answer(running);
            }
            stopSlowProducer();
        }
        endTransaction(true);
    }

    /** Stops the slow producer, even if its writes are failing. */
    void stopSlowProducer() {
        if (slowProducer != null) {
            slowProducer.cancel(false);
            // The timer has one thread, so this returns after a write that is in flight.
            answer(timer.submit(() -> {}));
            slowProducer = null;
        }
    }

    /** Tries once to write a record to an existing partition of either cluster; returns whether it was acknowledged. */
    boolean isAccepted(Observer target, TopicPartition partition) {
        return tryOnce(target, partition).isPresent();
    }

    /** As {@link #isAccepted}, with a record that is owed to no application. */
    static boolean accepts(Observer target, TopicPartition partition) {
        try (Writers probe = new Writers(target, "probe-", new Ledger())) {
            return probe.isAccepted(target, partition);
        }
    }

    Optional<Written> tryOnce(Observer target, TopicPartition partition) {
        String key = prefix + SEQUENCE.incrementAndGet();
        try (Producer<String, String> once =
                Clients.producer(target.bootstrapServers(), "enable.idempotence", false, "retries", 0)) {
            CompletableFuture<Optional<Long>> offset = new CompletableFuture<>();
            var _ = once.send(
                    new ProducerRecord<>(target.local(partition.topic()), partition.partition(), key, key + PADDING),
                    (response, rejection) ->
                            offset.complete(rejection == null ? Optional.of(response.offset()) : Optional.empty()));
            Optional<Written> written =
                    offset.join().map(at -> new Written(new Position(partition, at), key, key + PADDING));
            ledger.acknowledged(written.stream().toList());
            return written;
        }
    }

    private List<Written> send(Producer<String, String> producer, TopicPartition partition, int count, Duration age) {
        List<Supplier<Written>> sent = new ArrayList<>();
        for (int index = 0; index < count; index++) {
            long number = SEQUENCE.incrementAndGet();
            String key = prefix + (partition.topic().endsWith(COMPACTED) ? "key-" + number % COMPACTED_KEYS : number);
            String value = prefix + number + PADDING;
            long timestamp = System.currentTimeMillis() - age.toMillis();
            Future<RecordMetadata> response = producer.send(new ProducerRecord<>(
                    cluster.local(partition.topic()), partition.partition(), timestamp, key, value));
            sent.add(() -> new Written(new Position(partition, answer(response).offset()), key, value));
        }
        return sent.stream().map(Supplier::get).toList();
    }

    @Override
    public void close() {
        timer.shutdownNow();
        plain.close(Duration.ZERO);
        if (transactional != null) {
            transactional.close(Duration.ZERO);
        }
    }
}
