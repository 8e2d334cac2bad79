// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.lab.bench.Results.Read;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * Measures the time from a producer on the source to a consumer of each cluster.
 *
 * <p>Method of {@code bench/run --only latency}: a producer writes 1,000 records of 1 KB per second to 4 partitions, with
 * {@code linger.ms=0}. One consumer polls the source across the daemon's simulated network, and one the destination. The mirror has
 * {@code fetch.interval.ms=0}. Each measurement lasts 4 s, after one 60 s warm-up.
 */
record EndToEnd(List<Network> networks) implements Benchmark {
    static final String NAME = "latency";
    static final List<Network> NETWORKS = List.of(Network.NEAR, Network.FAR);

    private static final int PER_SECOND = 1_000;
    private static final int PARTITIONS = 4;
    private static final Duration ROUND = Duration.ofSeconds(4);

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Duration budget() {
        return Duration.ofMinutes(3);
    }

    @Override
    public String report(Samples samples) {
        return samples.table("round trip")
                .value(Read.SOURCE_P50, 1)
                .value(Read.SOURCE_P99, 1)
                .value(Read.DESTINATION_P50, 1)
                .value(Read.DESTINATION_P99, 1)
                .ratio("p99 ratio", Read.DESTINATION_P99, Read.SOURCE_P99)
                .target(row -> "≤ 1.2")
                .toString();
    }

    @Override
    public void measure(Run run) {
        Testbed testbed = Testbed.start(Network.RELAYED, 1, run.folder(), run.cleanup());
        networks.forEach(network -> run.attempt(network.text(), () -> measure(run, testbed, network)));
    }

    private void measure(Run run, Testbed testbed, Network network) {
        Topic topic = testbed.sourceTopics().create("read-" + network.roundTripMs(), PARTITIONS, Testbed.LEADER);
        testbed.delay(network);
        Kmirrord mirror = Kmirrord.create(testbed, network);
        // The wait for a round is known, and would hide the cost of the path.
        mirror.set("fetch.interval.ms=0");
        mirror.startAndWait(topic);
        try (Reader source = Reader.start(testbed.client(network), topic);
                Reader destination = Reader.start(testbed.destination().client(), topic);
                PacedProducer producer =
                        new PacedProducer(testbed.source().client(), Map.of("linger.ms", 0), topic, 1_000)) {
            producer.keepWriting(PER_SECOND);
            Topics.await("both consumers read", () -> source.reading && destination.reading);
            // The later networks find the JVMs warm.
            Duration warmUp = Duration.ofSeconds(network.equals(networks.get(0)) ? 60 : 4);
            for (int round = 0; round <= run.rounds(network.relayed() ? 5 : 7); round++) {
                if (round == 1) {
                    run.pause(warmUp);
                }
                source.timings.take();
                destination.timings.take();
                run.pause(ROUND);
                producer.acknowledged().take();
                Read read =
                        new Read(network, Latency.of(source.timings.take()), Latency.of(destination.timings.take()));
                if (round > 0) {
                    run.results().reads().add(read);
                }
                run.record(network.text(), read.quantities(), round, round > 0);
            }
        }
    }

    /** A consumer on its own thread that times the records of a {@link PacedProducer}. */
    private static final class Reader implements AutoCloseable {
        private final Timings timings = new Timings();
        private volatile boolean reading;
        private volatile boolean closed;

        static Reader start(Map<String, ?> client, Topic topic) {
            Map<String, Object> settings = new HashMap<>(client);
            settings.put("auto.offset.reset", "earliest");
            Reader reader = new Reader();
            Thread thread = new Thread(() -> reader.read(settings, topic), "bench-consumer");
            thread.setDaemon(true);
            thread.start();
            return reader;
        }

        private void read(Map<String, Object> settings, Topic topic) {
            try (KafkaConsumer<byte[], byte[]> consumer =
                    new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
                consumer.assign(IntStream.range(0, topic.partitions())
                        .mapToObj(partition -> new TopicPartition(topic.name(), partition))
                        .toList());
                // No pause between polls: it would be measured as latency.
                while (!closed) {
                    ConsumerRecords<byte[], byte[]> polled = consumer.poll(Duration.ofMillis(500));
                    long now = System.nanoTime();
                    polled.forEach(record ->
                            timings.add(now - ByteBuffer.wrap(record.value()).getLong()));
                    if (!polled.isEmpty()) {
                        reading = true;
                    }
                }
            } catch (RuntimeException e) {
                timings.fail(e);
                // Ends the wait for this consumer, so that the failure is reported.
                reading = true;
            }
        }

        @Override
        public void close() {
            closed = true;
        }
    }
}
