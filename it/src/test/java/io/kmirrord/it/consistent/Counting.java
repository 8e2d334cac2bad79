// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.consistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.ClusterOffsets;
import io.kmirrord.testkit.cluster.KafkaCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.processor.internals.DefaultKafkaClientSupplier;
import org.apache.kafka.streams.state.KeyValueStore;
import org.jspecify.annotations.Nullable;

/** One run of a Kafka Streams {@code exactly_once_v2} count, and the non-transactional producer of its input. Not thread-safe. */
final class Counting {
    private static final int KEYS = 20;
    private static final int EVENTS_PER_BURST = 10;
    private static final long PACE_MS = 50;
    /** {@code segment.bytes} cannot be below 1 MiB, so time keeps the segments small. */
    private static final Map<String, String> EAGER_COMPACTION =
            Map.of("segment.ms", "1000", "min.cleanable.dirty.ratio", "0.01");

    private final KafkaCluster cluster;
    private final Names names;
    private final String run;
    private final ClosableClients clients = new ClosableClients();
    private final KafkaStreams streams;
    private final List<Worker> feeders = new ArrayList<>();
    private final AtomicLong sent = new AtomicLong();
    private final AtomicLong counted = new AtomicLong();
    private volatile String padding = "";
    private volatile @Nullable Throwable failure;

    /** Starts the application without input. {@code stateDir} must not exist yet. */
    Counting(KafkaCluster cluster, Names names, String run, Path stateDir, boolean eagerCompaction) {
        this.cluster = cluster;
        this.names = names;
        this.run = run;
        assertThat(stateDir).doesNotExist();
        Map<String, Object> settings = new HashMap<>(cluster.client());
        settings.put("application.id", names.streamsApplication());
        settings.put("processing.guarantee", "exactly_once_v2");
        settings.put("state.dir", stateDir.toString());
        streams = new KafkaStreams(topology(eagerCompaction), new StreamsConfig(settings), clients);
        streams.setUncaughtExceptionHandler(error -> {
            failure = error;
            return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
        });
        streams.start();
    }

    /** Each count names the event that caused it, so that the checker can tell which events were repeated or skipped. */
    private Topology topology(boolean eagerCompaction) {
        Serde<String> text = Serdes.String();
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(names.events(), Consumed.with(text, text))
                .map((id, value) -> KeyValue.pair(value.split(" ", 2)[0], id))
                .groupByKey(Grouped.with(Names.GROUPING, text, text))
                .aggregate(
                        () -> "0",
                        (key, id, last) -> (Long.parseLong(last.split(" ", 2)[0]) + 1) + " " + id + " " + run,
                        Materialized.<String, String, KeyValueStore<Bytes, byte[]>>as(Names.STORE)
                                .withKeySerde(text)
                                .withValueSerde(text)
                                // The cache would merge the updates of a key, and the checker needs each of them.
                                .withCachingDisabled()
                                .withLoggingEnabled(eagerCompaction ? EAGER_COMPACTION : Map.of()))
                .toStream()
                .peek((key, count) -> counted.incrementAndGet())
                .to(names.counts(), Produced.with(text, text));
        return builder.build();
    }

    /** Starts the input of about 200 events per second. */
    void feed(long seed) {
        feeders.add(Worker.start(names.events(), worker -> {
            SplittableRandom random = new SplittableRandom(seed);
            Producer<String, String> producer =
                    Clients.producer(cluster.bootstrapServers(), "linger.ms", 5, "batch.size", 1 << 16);
            try {
                while (worker.runsAfter(PACE_MS)) {
                    for (int i = 0; i < EVENTS_PER_BURST; i++) {
                        // Only the events that reach the cluster are expected in the counts.
                        var _ = producer.send(new ProducerRecord<>(
                                names.events(),
                                run + "-" + sent.incrementAndGet(),
                                "k" + random.nextInt(KEYS) + " " + padding));
                    }
                }
            } finally {
                producer.close(worker.closeTimeout());
            }
        }));
    }

    /** Raises the throughput of the input topic, and of no other, to about {@code factor} times 800 kB/s. */
    void inflateEvents(int factor) {
        padding = "x".repeat(4_000 * factor);
    }

    long sent() {
        return sent.get();
    }

    long counted() {
        return counted.get();
    }

    void requireHealthy() {
        if (failure != null) {
            throw new AssertionError(names.streamsApplication() + " failed", failure);
        }
        feeders.forEach(Worker::requireHealthy);
    }

    void stopInput() {
        feeders.forEach(Worker::stop);
    }

    /** Waits until all input is processed, and checks the result. The input must have stopped. */
    Verdict check(ClusterOffsets offsets) {
        String group = names.streamsApplication();
        var events = Await.consumed(cluster, offsets, group, names.events(), this::requireHealthy);
        Await.consumed(cluster, offsets, group, names.repartition(), this::requireHealthy);
        return Verdict.ofCounts(events, Await.stable(cluster, offsets, names.counts()));
    }

    /** Leaves the group, so that the next run does not wait for the session timeout. */
    void stop() {
        stopInput();
        CloseOptions options = CloseOptions.groupMembershipOperation(CloseOptions.GroupMembershipOperation.LEAVE_GROUP);
        assertThat(streams.close(options.withTimeout(Await.TIMEOUT)))
                .as("Kafka Streams has stopped")
                .isTrue();
    }

    /** Stops without waiting for the cluster. Idempotent. */
    void kill() {
        feeders.forEach(Worker::kill);
        streams.close(Duration.ZERO);
        clients.closeImmediately();
    }

    /** The default clients of Kafka Streams, whose own shutdown would retry against a dead cluster for minutes. */
    private static final class ClosableClients extends DefaultKafkaClientSupplier {
        private final List<Runnable> closers = new CopyOnWriteArrayList<>();

        @Override
        public Admin getAdmin(Map<String, Object> config) {
            Admin admin = super.getAdmin(config);
            // A timeout of zero would make the call wait indefinitely for the client's thread.
            closers.add(() -> admin.close(Duration.ofMillis(1)));
            return admin;
        }

        @Override
        public Producer<byte[], byte[]> getProducer(Map<String, Object> config) {
            Producer<byte[], byte[]> producer = super.getProducer(config);
            closers.add(() -> producer.close(Duration.ZERO));
            return producer;
        }

        void closeImmediately() {
            closers.forEach(Runnable::run);
        }
    }
}
