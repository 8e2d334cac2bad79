// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.cli.io.CliException;
import io.kmirrord.lab.bench.ClusterPair.Side;
import io.kmirrord.lab.site.Cleanup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Measures what the truncations of a failback and of a consistent failover do to the other topics of three brokers. Stateless.
 *
 * <p>Method of {@code bench/run --only truncations}: the cluster under test has three brokers, three replicas and Kafka's default
 * timeouts. The other cluster has one broker. Each round starts new clusters with only the first JIT compiler, and runs three
 * commands:
 *
 * <ol>
 *   <li>A failback truncates three records in every partition. It is timed until all partitions have caught up.
 *   <li>A consistent failover undoes a transaction in every partition.
 *   <li>The mirror starts again, and a plain failover stops it.
 * </ol>
 *
 * <p>The topic receives 2 GB before each of the first two commands, because a truncation scans the log from the last producer
 * snapshot. After each command, a {@code read_committed} consumer checks the number of records beyond that data.
 *
 * <ul>
 *   <li>The partitions of {@code many}: 1,000, which receive 2 MB each
 *   <li>The partitions of {@code full}: two, which receive 1 GB each and so nearly fill a default segment. Each further 1,000
 *       {@code --megabytes} add a partition, and need 8 GB of disk space
 * </ul>
 *
 * <p>Two producers each write 10 records per second with {@code acks=all} to leaders on all three brokers. The <em>neighbour's</em>
 * topic has three replicas. The <em>control's</em> topic has one, so it shares the CPU time and the disk, but waits for no replica
 * fetcher. Their worst latencies cover the command and the time until all mirror replicas are in sync.
 *
 * <p>ISR shrinks are counted in the leaders' logs, and other topics include the internal ones. A broker whose session expires leaves
 * all its ISRs without such a log line, and is counted as fenced.
 *
 * <p>The consistent failover is a favourable case: the setting is enabled after the data, so a producer snapshot lies directly before
 * its truncation. The failback has no such snapshot.
 *
 * <p>The ratios of the case {@code full} are unreliable, because each rests on one slow write or on a command of a few seconds.
 */
final class Truncations implements Benchmark {
    static final String NAME = "truncations";
    private static final int REPLICAS = 3;
    private static final int TAIL_RECORDS = 3;
    /** With its batch headers, this nearly fills a default segment of 1 GiB. */
    private static final long SEGMENT_BYTES = 1_000_000_000;
    /** {@link Data#RANDOM} writes this much to each partition in turn. */
    private static final long STRIPE_BYTES = 20_000;

    private static final String PAUSED = "paused";
    private static final String FAILBACK = "`failback`";
    private static final String CONSISTENT = "`failover --consistent`";
    private static final String PLAIN = "`failover`";
    private static final String SECONDS = "duration, s";
    private static final String NEIGHBOUR = "neighbour's worst, ms";
    private static final String CONTROL = "control's worst, ms";
    private static final String OTHERS = "ISR shrinks, other topics";
    private static final String MIRRORED = "ISR shrinks, mirror topics";
    private static final String FENCINGS = "fenced brokers";

    private record Shape(String kind, int partitions, long partitionBytes) {
        static Shape of(String kind, int partitions, long bytes) {
            return new Shape(kind, partitions, Math.max(1, bytes / partitions / STRIPE_BYTES) * STRIPE_BYTES);
        }

        String text() {
            return String.format(Locale.ROOT, "%s, %,d × %,.0f MB", kind, partitions, partitionBytes / 1e6);
        }
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Duration budget() {
        return Duration.ofMinutes(45);
    }

    @Override
    public String report(Samples samples) {
        return samples.quantityPrefixesAsRows()
                        .table("case and command")
                        .value(SECONDS, 1)
                        .value(NEIGHBOUR, 0)
                        .value(CONTROL, 0)
                        .ratio("neighbour ÷ control", NEIGHBOUR, CONTROL)
                        .value(OTHERS, 0)
                        .target(row -> "≤ 3, and 0")
                        .value(MIRRORED, 0)
                        .value(FENCINGS, 0)
                + "\n"
                + samples.table("case")
                        .ratio(
                                CONSISTENT + " ÷ " + PLAIN,
                                Speed.quantity(CONSISTENT, SECONDS),
                                Speed.quantity(PLAIN, SECONDS))
                        .target(row -> row.startsWith("many") ? "≤ 2" : "none");
    }

    @Override
    public void measure(Run run) {
        long bytes = run.topicBytes();
        int segments = (int) Math.max(2, bytes / SEGMENT_BYTES);
        List<Shape> shapes = run.selected(
                List.of(
                        Shape.of("many partitions", run.scaled(1_000), bytes),
                        Shape.of("full segments", segments, Math.min(bytes, segments * SEGMENT_BYTES))),
                Shape::text);
        // Each round has new clusters, because a truncation leaves a producer snapshot that would shorten the next one.
        for (int round = 1; round <= Math.max(1, run.rounds(1)); round++) {
            int current = round;
            for (Shape shape : shapes) {
                run.attemptWithCleanup(shape.text() + ", round " + round, cleanup -> {
                    try {
                        new Trial(run, cleanup, shape, current).measure();
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                });
            }
        }
    }

    /** East has three brokers, and is observed. It starts as the source of west, which has one. */
    private static final class Trial {
        private final Run run;
        private final Shape shape;
        private final int round;
        private final WideTopics wide;
        private final String topic;
        private final ClusterPair pair;
        private final Side west;
        private final Side east;
        private final Topics eastTopics;
        private final Topic neighbourTopic;
        private final Topic controlTopic;

        Trial(Run run, Cleanup cleanup, Shape shape, int round) throws IOException {
            this.run = run;
            this.shape = shape;
            this.round = round;
            wide = WideTopics.of(1, shape.partitions());
            topic = wide.topics().get(0);
            pair = new ClusterPair(run, cleanup, Run.folder(cleanup));
            west = pair.start("west", brokers -> brokers.heapMb(1_024));
            east = pair.start("east", brokers -> brokers.brokers(REPLICAS).heapMb(1_024));
            pair.connect(west, east, east.cluster().bootstrapServers());
            ClusterPair.startDaemon(west);
            ClusterPair.startDaemon(east);
            eastTopics = new Topics(east.cluster());
            cleanup.process(eastTopics);
            neighbourTopic = eastTopics.spread("neighbour", REPLICAS, REPLICAS);
            controlTopic = eastTopics.spread("control", REPLICAS, 1);
        }

        void measure() {
            long end = failBack() + fill(west);
            wide.awaitEnds(east.admin(), end);
            tearTransaction();
            // The transaction's record and its marker.
            wide.awaitEnds(east.admin(), end + 2);
            observe(
                    CONSISTENT,
                    () -> pair.change(east, "failover west --consistent --yes"),
                    () -> requireCommitted(end, 0));

            pair.change(east, "start west --topics " + topic + "," + PAUSED);
            wide.awaitEnds(east.admin(), end + 2);
            observe(
                    PLAIN,
                    () -> pair.change(east, "failover west --yes --accept TORN_TRANSACTIONS"),
                    () -> requireCommitted(end, 1));
        }

        /** Returns the end offset of every partition afterwards. */
        private long failBack() {
            eastTopics.spread(topic, shape.partitions(), REPLICAS);
            eastTopics.spread(PAUSED, 1, REPLICAS);
            long common = fill(east);
            pair.change(west, "create east --source east --set replication.factor=1 --set failover.offset.gap=0");
            pair.change(west, "start east --topics " + topic + "," + PAUSED);
            wide.awaitEnds(west.admin(), common);
            pair.change(west, "pause east --topics " + topic);
            wide.write(east.cluster(), "tail", TAIL_RECORDS);
            pair.change(west, "failover east --yes --accept TORN_TRANSACTIONS");
            wide.write(west.cluster(), "kept", 1);
            // The mark and the kept record.
            long end = common + 2;
            observe(
                    FAILBACK,
                    () -> {
                        pair.change(
                                west,
                                "failback east --yes --active west --confirm-loss "
                                        + TAIL_RECORDS * shape.partitions());
                        wide.awaitEnds(east.admin(), end);
                    },
                    () -> requireCommitted(common, 1));
            return end;
        }

        /** A truncation scans the log from the last producer snapshot, so each needs new data. Returns the records per partition. */
        private long fill(Side side) {
            run.note("filling " + side.name());
            // Each request causes replica fetches that visit all partitions. The batches keep their default size.
            Map<String, Object> client = new HashMap<>(side.cluster().client());
            client.putAll(Map.of("max.request.size", 8 << 20, "buffer.memory", 64L << 20, "linger.ms", 1_000));
            return Data.RANDOM.write(client, topic, shape.partitions(), shape.partitions() * shape.partitionBytes())
                    / shape.partitions();
        }

        /** Commits a transaction that reaches every partition of east except the paused one. */
        private void tearTransaction() {
            Map<String, Object> settings =
                    Map.of("bootstrap.servers", west.cluster().bootstrapServers(), "transactional.id", "torn");
            try (KafkaProducer<String, String> producer =
                    new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
                producer.initTransactions();
                pair.change(east, "config west --set consistent.failover=true");
                Topics.await("the mirror has a recovery point", this::hasRecoveryPoint);
                pair.change(east, "pause west --topics " + PAUSED);
                producer.beginTransaction();
                Writes.all(
                        producer,
                        Stream.concat(wide.partitions().stream(), Stream.of(new TopicPartition(PAUSED, 0)))
                                .map(partition -> new ProducerRecord<String, String>(
                                        partition.topic(), partition.partition(), null, "torn")));
                producer.commitTransaction();
            }
        }

        private boolean hasRecoveryPoint() {
            try {
                pair.output(east, "plan failover west --consistent");
                return true;
            } catch (CliException e) {
                run.note("no recovery point yet: " + e.getMessage());
                return false;
            }
        }

        /** @param check throws if the command did not have its effect, so that nothing is recorded */
        private void observe(String command, Runnable operation, Runnable check) {
            eastTopics.awaitInSync(topic);
            eastTopics.awaitInSync(neighbourTopic.name());
            Set<String> mirrorTopics = Set.of(topic, PAUSED);
            IsrShrinks before = IsrShrinks.of(east.cluster(), mirrorTopics);
            Map<String, Double> values = new LinkedHashMap<>();
            try (PacedProducer neighbour =
                            PacedProducer.neighbour(east.cluster().client(), neighbourTopic);
                    PacedProducer control =
                            PacedProducer.neighbour(east.cluster().client(), controlTopic)) {
                long startNanos = System.nanoTime();
                operation.run();
                values.put(Speed.quantity(command, SECONDS), (System.nanoTime() - startNanos) / 1e9);
                // A follower that left the ISR can still be truncating.
                eastTopics.awaitInSync(topic);
                values.put(Speed.quantity(command, NEIGHBOUR), worstMs("neighbour", neighbour));
                values.put(Speed.quantity(command, CONTROL), worstMs("control", control));
            }
            IsrShrinks shrinks = IsrShrinks.of(east.cluster(), mirrorTopics).since(before);
            values.put(Speed.quantity(command, OTHERS), (double) shrinks.others());
            values.put(Speed.quantity(command, MIRRORED), (double) shrinks.mirrored());
            values.put(Speed.quantity(command, FENCINGS), (double) shrinks.fencings());
            check.run();
            run.record(shape.text(), values, round, false);
        }

        private double worstMs(String name, PacedProducer producer) {
            long[] nanos = producer.flushAndTake();
            run.note(name + ": " + Latency.worst(nanos));
            return Latency.percentile(nanos, 100);
        }

        private void requireCommitted(long fromOffset, int perPartition) {
            Map<String, Object> settings =
                    Map.of("bootstrap.servers", east.cluster().bootstrapServers(), "isolation.level", "read_committed");
            AtomicLong records = new AtomicLong();
            try (KafkaConsumer<byte[], byte[]> consumer =
                    new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
                consumer.assign(wide.partitions());
                wide.partitions().forEach(partition -> consumer.seek(partition, fromOffset));
                Map<TopicPartition, Long> ends = consumer.endOffsets(wide.partitions());
                Topics.await("east's records are read", () -> {
                    records.addAndGet(consumer.poll(Duration.ofMillis(200)).count());
                    return ends.entrySet().stream().allMatch(end -> consumer.position(end.getKey()) >= end.getValue());
                });
            }
            long expected = (long) perPartition * shape.partitions();
            if (records.get() != expected) {
                throw new IllegalStateException("east has " + records + " committed records from offset " + fromOffset
                        + " instead of " + expected);
            }
        }
    }
}
