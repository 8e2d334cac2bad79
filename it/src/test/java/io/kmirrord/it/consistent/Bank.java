// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.consistent;

import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.ClusterOffsets;
import io.kmirrord.testkit.cluster.KafkaCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * One run of a bank. Tellers write each transfer as a transaction of a debit and a credit. A bookkeeper consumes the committed
 * entries, and writes them to a ledger in the transaction that commits its offsets. Not thread-safe.
 */
final class Bank {
    static final String ABORT = "abort";

    private static final int TELLERS = 3;
    private static final int ABORT_ONE_IN = 6;
    private static final long PACE_MS = 100;

    private final KafkaCluster cluster;
    private final Names names;
    private final String run;
    private final Worker bookkeeper;
    private final List<Worker> tellers = new ArrayList<>();
    private final AtomicLong transfers = new AtomicLong();
    private final AtomicLong booked = new AtomicLong();
    private volatile String padding = "";

    /** Starts the bookkeeper. */
    Bank(KafkaCluster cluster, Names names, String run) {
        this.cluster = cluster;
        this.names = names;
        this.run = run;
        bookkeeper = Worker.start(names.bookkeeper(), this::keepBooks);
    }

    /** Starts the tellers, which together commit about 20 transfers per second. */
    void feed(long seed) {
        SplittableRandom seeds = new SplittableRandom(seed);
        for (int i = 0; i < TELLERS; i++) {
            int number = i;
            SplittableRandom random = seeds.split();
            tellers.add(Worker.start(names.teller(number), worker -> transfer(worker, number, random)));
        }
    }

    private void transfer(Worker worker, int teller, SplittableRandom random) throws InterruptedException {
        Producer<String, String> producer = Clients.transactional(cluster.bootstrapServers(), names.teller(teller));
        String name = run + "-" + teller;
        try {
            long number = 1;
            for (long attempt = 1; worker.runsAfter(random.nextLong(PACE_MS / 2, PACE_MS * 3 / 2)); attempt++) {
                boolean abort = random.nextInt(ABORT_ONE_IN) == 0;
                String id = name + "-" + attempt;
                String value = name + " " + number + " " + (abort ? ABORT : "commit") + " ";
                int from = random.nextInt(Names.PARTITIONS);
                int to = (from + 1) % Names.PARTITIONS;
                producer.beginTransaction();
                // The commit throws if a record was not written.
                var _ = producer.send(new ProducerRecord<>(names.debits(), from, id + "-debit", value));
                var _ = producer.send(new ProducerRecord<>(names.credits(), to, id + "-credit", value + padding));
                if (abort) {
                    // Otherwise the abort discards the records before they reach the log.
                    producer.flush();
                    producer.abortTransaction();
                } else {
                    producer.commitTransaction();
                    number++;
                    transfers.incrementAndGet();
                }
            }
        } finally {
            producer.close(worker.closeTimeout());
        }
    }

    private void keepBooks(Worker worker) throws InterruptedException {
        Map<String, Object> settings = new HashMap<>(cluster.client());
        settings.put("group.id", names.bookkeeper());
        settings.put("isolation.level", "read_committed");
        settings.put("enable.auto.commit", false);
        settings.put("auto.offset.reset", "earliest");
        Producer<String, String> producer = Clients.transactional(cluster.bootstrapServers(), names.bookkeeper());
        KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        try {
            consumer.subscribe(List.of(names.debits(), names.credits()));
            while (worker.runsAfter(PACE_MS)) {
                ConsumerRecords<String, String> entries = consumer.poll(Duration.ofMillis(PACE_MS));
                if (!entries.isEmpty()) {
                    producer.beginTransaction();
                    for (ConsumerRecord<String, String> entry : entries) {
                        var _ = producer.send(new ProducerRecord<>(names.ledger(), entry.key(), run));
                    }
                    producer.sendOffsetsToTransaction(entries.nextOffsets(), consumer.groupMetadata());
                    producer.commitTransaction();
                    booked.addAndGet(entries.count());
                }
            }
        } finally {
            worker.close(producer, consumer);
        }
    }

    /** Raises the throughput of the credits, and of no other topic, to about {@code factor} times 800 kB/s. */
    void inflateCredits(int factor) {
        padding = "x".repeat(40_000 * factor);
    }

    /** Returns the number of committed transfers. */
    long transfers() {
        return transfers.get();
    }

    long booked() {
        return booked.get();
    }

    void requireHealthy() {
        bookkeeper.requireHealthy();
        tellers.forEach(Worker::requireHealthy);
    }

    void stopInput() {
        tellers.forEach(Worker::stop);
    }

    /** Waits until all entries are processed, and checks the result. The input must have stopped. */
    Verdict check(ClusterOffsets offsets) {
        List<ConsumerRecord<String, String>> entries = new ArrayList<>();
        for (String topic : List.of(names.debits(), names.credits())) {
            entries.addAll(Await.consumed(cluster, offsets, names.bookkeeper(), topic, this::requireHealthy));
        }
        return Verdict.ofTransfers(entries, Await.stable(cluster, offsets, names.ledger()));
    }

    void stop() {
        stopInput();
        bookkeeper.stop();
    }

    /** Stops without waiting for the cluster. Idempotent. */
    void kill() {
        tellers.forEach(Worker::kill);
        bookkeeper.kill();
    }
}
