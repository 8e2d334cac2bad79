// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import static io.kmirrord.it.fixture.AdminAnswers.answer;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.kmirrord.it.claims.Ledger.GroupPartition;
import io.kmirrord.it.claims.Ledger.Position;
import io.kmirrord.it.fixture.Clients;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.jspecify.annotations.Nullable;

/** The clients of one round. They enter every acknowledged write in the ledger. For one thread; the slow producer has its own. */
final class Applications implements AutoCloseable {
    private static final Duration SLOW_INTERVAL = Duration.ofMillis(2_500);
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String PADDING = " " + "x".repeat(1_000);

    private final String source;
    private final Admin admin;
    private final String prefix;
    private final Ledger ledger;
    private final Producer<String, String> plain;
    private final Producer<String, String> transactional;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final AtomicLong sequence = new AtomicLong();
    private final List<TopicPartition> partitions = new ArrayList<>();
    private final Map<Position, String> uncommitted = new HashMap<>();
    private @Nullable Future<?> slowProducer;

    /** The admin client of the source stays the caller's. */
    Applications(String source, Admin admin, String prefix, Ledger ledger) {
        this.source = source;
        this.admin = admin;
        this.prefix = prefix;
        this.ledger = ledger;
        // A producer finds a new partition only when it refreshes its metadata.
        // With more requests in flight, a partition that is just being created can accept the second batch before the
        // first, which it then rejects as out of sequence until the delivery times out.
        this.plain = Clients.producer(source, "metadata.max.age.ms", 1_000, "max.in.flight.requests.per.connection", 1);
        this.transactional = Clients.transactional(
                source, prefix + "transactions", (int) Duration.ofMinutes(15).toMillis());
    }

    List<TopicPartition> partitions() {
        return List.copyOf(partitions);
    }

    /** Creates a topic on the source and writes to it. */
    void newTopic(int count) {
        String topic = nextTopic();
        answer(admin.createTopics(List.of(new NewTopic(topic, count, (short) 1)))
                .all());
        for (int index = 0; index < count; index++) {
            added(new TopicPartition(topic, index));
        }
    }

    /** Has a consumer auto-create the next topic on the destination before the source creates it; returns its name. */
    String autoCreatedTopic(String destination) {
        String topic = nextTopic();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", destination), new StringDeserializer(), new StringDeserializer())) {
            if (!Poll.until(TIMEOUT, () -> !consumer.partitionsFor(topic).isEmpty())) {
                throw new AssertionError("The destination did not auto-create " + topic);
            }
        }
        newTopic(1);
        return topic;
    }

    void newPartition(String topic) {
        int count = (int)
                partitions.stream().filter(known -> known.topic().equals(topic)).count();
        answer(admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(count + 1)))
                .all());
        added(new TopicPartition(topic, count));
    }

    void burst(TopicPartition partition, int count) {
        ledger.acknowledged(send(plain, partition, count));
    }

    /** Writes one record now and one every 2.5 s from now on, unless such a producer already runs. */
    void slowProducer(TopicPartition partition) {
        if (slowProducer == null) {
            burst(partition, 1);
            long millis = SLOW_INTERVAL.toMillis();
            slowProducer = timer.scheduleAtFixedRate(() -> burst(partition, 1), millis, millis, TimeUnit.MILLISECONDS);
        }
    }

    /** Adds records to the open transaction, and begins one if there is none. */
    void writeInTransaction(TopicPartition partition) {
        if (uncommitted.isEmpty()) {
            transactional.beginTransaction();
        }
        uncommitted.putAll(send(transactional, partition, 20));
    }

    void endTransaction(boolean commit) {
        if (uncommitted.isEmpty()) {
            return;
        }
        if (commit) {
            transactional.commitTransaction();
            ledger.acknowledged(uncommitted);
        } else {
            transactional.abortTransaction();
        }
        uncommitted.clear();
    }

    /** Commits the offset after the last acknowledged record of a partition. */
    void commitOffset(int group, TopicPartition partition) {
        long next = 1
                + ledger.records().keySet().stream()
                        .filter(position -> position.partition().equals(partition))
                        .mapToLong(Position::offset)
                        .max()
                        .orElseThrow();
        GroupPartition place = new GroupPartition(prefix + "group-" + group, partition);
        answer(admin.alterConsumerGroupOffsets(place.group(), Map.of(partition, new OffsetAndMetadata(next)))
                .all());
        ledger.committed(place, next);
    }

    /** Completes the work that is in progress: the slow producer writes its next record and stops, and an open transaction commits. */
    void finish() {
        Future<?> running = slowProducer;
        if (running != null) {
            int before = ledger.records().size();
            if (!Poll.until(TIMEOUT, () -> running.isDone() || ledger.records().size() > before)) {
                throw new AssertionError("The slow producer does not write to " + source);
            }
            if (!running.cancel(false)) {
                answer(running);
            }
            // The timer has one thread, so this returns after a write that is in flight.
            answer(timer.submit(() -> {}));
            slowProducer = null;
        }
        endTransaction(true);
    }

    /** Stops the slow producer, whose writes fail by now; returns whether the source accepts one more. */
    boolean writeAfterSwitchover() {
        if (slowProducer != null) {
            slowProducer.cancel(false);
            answer(timer.submit(() -> {}));
            slowProducer = null;
        }
        return catchThrowable(() -> burst(partitions.get(0), 1)) == null;
    }

    private String nextTopic() {
        return prefix
                + partitions.stream().map(TopicPartition::topic).distinct().count();
    }

    private void added(TopicPartition partition) {
        partitions.add(partition);
        burst(partition, 10);
    }

    private Map<Position, String> send(Producer<String, String> producer, TopicPartition partition, int count) {
        Map<String, Future<RecordMetadata>> sent = new HashMap<>();
        for (int index = 0; index < count; index++) {
            String value = prefix + sequence.incrementAndGet() + PADDING;
            sent.put(value, producer.send(new ProducerRecord<>(partition.topic(), partition.partition(), null, value)));
        }
        Map<Position, String> values = new HashMap<>();
        sent.forEach((value, response) ->
                values.put(new Position(partition, answer(response).offset()), value));
        return values;
    }

    @Override
    public void close() {
        timer.shutdownNow();
        plain.close();
        transactional.close();
    }
}
