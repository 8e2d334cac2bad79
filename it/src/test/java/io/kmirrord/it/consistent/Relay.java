// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.consistent;

import static io.kmirrord.it.fixture.AdminAnswers.answer;

import io.kmirrord.it.fixture.Clients;
import io.kmirrord.testkit.cluster.KafkaCluster;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Three clients without transactions: a producer, an at-least-once copier of its records, and a reader of the copier's output that
 * stores its offsets outside Kafka. Their records of what they did outlast each run. Not thread-safe.
 */
final class Relay implements AutoCloseable {
    private static final long PACE_MS = 50;

    final String input;
    final String output;

    /** The keys of the input records that a cluster has acknowledged. */
    final Set<String> acknowledged = ConcurrentHashMap.newKeySet();

    /** The keys that the reader has received. */
    final Set<String> received = ConcurrentHashMap.newKeySet();

    /** The reader's store. */
    final Map<TopicPartition, Long> positions = new ConcurrentHashMap<>();

    private final String group;
    private List<Worker> workers = List.of();
    private volatile String padding = "";

    Relay(Names names) {
        group = names.mirror() + "-relay";
        input = group + "-input";
        output = group + "-output";
        IntStream.range(0, Names.PARTITIONS).forEach(number -> positions.put(new TopicPartition(output, number), 0L));
    }

    /** Starts the clients, with an input of about 20 records per second. */
    void start(KafkaCluster cluster, String run) {
        padding = "";
        workers = List.of(
                Worker.start(input, worker -> feed(worker, cluster, run)),
                Worker.start(group, worker -> copy(worker, cluster)),
                Worker.start(output, worker -> read(worker, cluster)));
    }

    private void feed(Worker worker, KafkaCluster cluster, String run) throws InterruptedException {
        Producer<String, String> producer = Clients.idempotent(cluster.bootstrapServers());
        try {
            for (int number = 0; worker.runsAfter(PACE_MS); number++) {
                String key = run + "-" + number;
                answer(producer.send(new ProducerRecord<>(input, key, "")));
                acknowledged.add(key);
            }
        } finally {
            producer.close(worker.closeTimeout());
        }
    }

    private void copy(Worker worker, KafkaCluster cluster) throws InterruptedException {
        Producer<String, String> producer = Clients.idempotent(cluster.bootstrapServers());
        KafkaConsumer<String, String> consumer =
                consumer(cluster, Map.of("group.id", group, "auto.offset.reset", "earliest"));
        try {
            consumer.subscribe(List.of(input));
            while (worker.runsAfter(PACE_MS)) {
                ConsumerRecords<String, String> records = consumer.poll(Duration.ofMillis(PACE_MS));
                List<Future<RecordMetadata>> sent = StreamSupport.stream(records.spliterator(), false)
                        .map(record -> producer.send(new ProducerRecord<>(output, record.key(), padding)))
                        .toList();
                sent.forEach(response -> answer(response));
                if (!sent.isEmpty()) {
                    consumer.commitSync();
                }
            }
        } finally {
            worker.close(producer, consumer);
        }
    }

    private void read(Worker worker, KafkaCluster cluster) throws InterruptedException {
        // A reset would hide a stored offset that the cluster does not accept.
        KafkaConsumer<String, String> consumer = consumer(cluster, Map.of("auto.offset.reset", "none"));
        try {
            consumer.assign(positions.keySet());
            positions.forEach(consumer::seek);
            while (worker.runsAfter(PACE_MS)) {
                consumer.poll(Duration.ofMillis(PACE_MS)).forEach(record -> {
                    received.add(record.key());
                    positions.put(new TopicPartition(output, record.partition()), record.offset() + 1);
                });
            }
        } finally {
            consumer.close(CloseOptions.timeout(worker.closeTimeout()));
        }
    }

    private static KafkaConsumer<String, String> consumer(KafkaCluster cluster, Map<String, Object> own) {
        Map<String, Object> settings = new HashMap<>(cluster.client());
        settings.putAll(own);
        settings.put("enable.auto.commit", false);
        return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }

    /** Raises the throughput of the output, and of no other topic, to about 400 kB/s. */
    void inflateOutput() {
        padding = "x".repeat(20_000);
    }

    void requireHealthy() {
        workers.forEach(Worker::requireHealthy);
    }

    void stopInput() {
        workers.getFirst().stop();
    }

    void stop() {
        workers.forEach(Worker::stop);
    }

    /** Stops without waiting for the cluster. Idempotent. */
    @Override
    public void close() {
        workers.forEach(Worker::kill);
    }
}
