// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kmirrord.lab.bench.ClusterPair.Side;
import io.kmirrord.testkit.cluster.KafkaNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.DoubleStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Times the failover of many partitions, and their failback, which salvages and truncates a tail of every partition. Both clusters have
 * one broker, and they swap roles after each round. Stateless.
 *
 * <p>Method of {@code bench/run --only failback}: topics have ten partitions, and the JVMs use only the first JIT compiler. Every
 * partition gets three unreplicated records, and the failback is timed until all have caught up. It needs {@code ulimit -n} of 13,000.
 */
final class FailbackTime implements Benchmark {
    static final String NAME = "failback";

    private static final Size LARGE = new Size("10,000 partitions", 10_000);
    private static final Size SMALL = new Size("1,000 partitions", 1_000);

    private static final String PER_PARTITION = "failback per partition, ms";

    private static final String AGAINST_SMALL = "failback per partition, at 10,000 ÷ at 1,000";
    private static final String FAILOVER = "failover, s";
    private static final String FAILBACK = "failback, s";
    private static final int PARTITIONS_PER_TOPIC = 10;
    private static final int TAIL_RECORDS = 3;
    /** A round adds the stop's mark and a record that is written after the failover. */
    private static final int OFFSETS_PER_ROUND = 2;

    private static final Duration PATIENCE = Duration.ofMinutes(10);
    private static final String WEST = "west";
    private static final String EAST = "east";

    private record Size(String row, int partitions) {}

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Duration budget() {
        return Duration.ofMinutes(25);
    }

    @Override
    public String report(Samples samples) {

        return samples.table("size").value(FAILOVER, 1).value(FAILBACK, 1).value(PER_PARTITION, 1)
                + "\n"
                + new Table("medians of all rounds")
                        .put(
                                AGAINST_SMALL,
                                "ratio",
                                median(samples, LARGE, PER_PARTITION) / median(samples, SMALL, PER_PARTITION),
                                2)
                        .put(AGAINST_SMALL, "target", "≤ 1.5");
    }

    /** Returns NaN without samples. Every round has new JVMs on the cluster that returns, so the first is not set apart. */
    private static double median(Samples samples, Size size, String quantity) {
        double[] values = DoubleStream.concat(
                        DoubleStream.of(samples.values(size.row(), false, quantity)),
                        DoubleStream.of(samples.values(size.row(), true, quantity)))
                .toArray();
        return values.length == 0 ? Double.NaN : Results.median(DoubleStream.of(values));
    }

    @Override
    public void measure(Run run) {
        for (Size size : run.selected(List.of(LARGE, SMALL), Size::row)) {
            run.attemptWithCleanup(size.row(), cleanup -> {
                try {
                    WideTopics topics =
                            WideTopics.of(run.scaled(size.partitions() / PARTITIONS_PER_TOPIC), PARTITIONS_PER_TOPIC);

                    ClusterPair pair = new ClusterPair(run, cleanup, Run.folder(cleanup));
                    new Trial(run, size, pair, pair.installed(), topics).measure();
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        }
    }

    /** Returns the end offset of every partition of both clusters when a round starts. */
    private static long commonEnd(int round) {
        return 1 + (long) OFFSETS_PER_ROUND * round;
    }

    private record Trial(Run run, Size size, ClusterPair pair, BiConsumer<Side, String> mirrorctl, WideTopics topics) {
        private void measure() throws IOException {
            run.note("starting two clusters and creating " + topics.partitions().size() + " partitions");
            Side west = pair.start(WEST, brokers -> brokers.heapMb(2_048));
            Side east = pair.start(EAST, brokers -> brokers.heapMb(2_048));
            pair.connect(west, east, east.cluster().bootstrapServers());
            ClusterPair.startDaemon(east);
            mirror(west, east);

            for (int round = 0; round <= run.rounds(2) && run.hasTime(); round++) {
                List<Side> sides = Run.inTurn(List.of(west, east), round);
                failOver(sides.get(0), sides.get(1), round);
                failBack(sides.get(0), sides.get(1), round);
            }
        }

        private void failOver(Side lost, Side active, int round) {
            mirrorctl.accept(active, "pause " + lost.name() + " --topics wide-.*");
            topics.write(lost.cluster(), "tail of round " + round, TAIL_RECORDS);

            // A clean shutdown moves every recovery point to the log end, so each truncation has to lower one.
            run.note("stopping the source");
            lost.daemons().close();
            KafkaNode broker = lost.cluster().node(1);
            if (!broker.process().stop(PATIENCE)) {
                throw new IllegalStateException("the source did not shut down within " + PATIENCE.toSeconds() + " s");
            }
            double failover =
                    run.seconds("failover", () -> mirrorctl.accept(active, "failover " + lost.name() + " --yes"));
            run.record(size.row(), FAILOVER, round, round > 0, failover);
        }

        /** Leaves {@code lost} as the destination of {@code active}, which is the state that the next round needs. */
        private void failBack(Side lost, Side active, int round) throws IOException {
            KafkaNode broker = lost.cluster().node(1);
            broker.launch();
            topics.write(active.cluster(), kindAt(commonEnd(round + 1) - 1), 1);
            broker.awaitReady(PATIENCE);
            topics.awaitEnds(lost.admin(), commonEnd(round) + TAIL_RECORDS);
            ClusterPair.startDaemon(lost);

            long loss = (long) TAIL_RECORDS * topics.partitions().size();
            double failback = run.seconds("failback", () -> {
                mirrorctl.accept(active, "failback " + lost.name() + " --yes --confirm-loss " + loss);
                topics.awaitEnds(lost.admin(), commonEnd(round + 1));
            });
            run.note("checking the records and the salvages");
            requireRecords(lost, round);
            requireSalvages(lost, active, round);
            run.record(
                    size.row(),
                    Map.of(
                            FAILBACK,
                            failback,
                            PER_PARTITION,
                            1e3 * failback / topics.partitions().size()),
                    round,
                    round > 0);
        }

        /** Leaves each partition with one mirrored record, and times the commands that read this mirror. */
        private void mirror(Side west, Side east) {
            topics.create(west.admin());
            topics.write(west.cluster(), kindAt(0), 1);
            mirrorctl.accept(east, "create west --source west --set replication.factor=1 --set failover.offset.gap=0");
            mirrorctl.accept(east, "start west --topics wide-.*");
            topics.awaitEnds(east.admin(), 1);
        }

        private static String kindAt(long offset) {
            return "kept at offset " + offset;
        }

        /** Requires that the tails were replaced by the active cluster's records. */
        private void requireRecords(Side returned, int round) {
            // The first record, and one from each round.
            int records = (2 + round) * topics.partitions().size();
            Map<String, Object> settings = Map.of(
                    "bootstrap.servers",
                    returned.cluster().bootstrapServers(),
                    "auto.offset.reset",
                    "earliest",
                    "max.poll.records",
                    records);
            List<ConsumerRecord<String, String>> read = new ArrayList<>();
            try (KafkaConsumer<String, String> consumer =
                    new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
                consumer.assign(topics.partitions());
                Topics.await("the returned cluster's records are read", () -> {
                    consumer.poll(Duration.ofSeconds(1)).forEach(read::add);
                    return read.size() >= records;
                });
            }
            for (ConsumerRecord<String, String> record : read) {
                TopicPartition partition = new TopicPartition(record.topic(), record.partition());
                String expected = WideTopics.value(kindAt(record.offset()), partition, 0);
                if (!record.value().equals(expected)) {
                    throw new IllegalStateException("after the failback, offset " + record.offset() + " of " + partition
                            + " holds " + record.value() + " instead of " + expected);
                }
            }
        }

        /** Requires that the inventory names a file with the whole tail of every partition. */
        private void requireSalvages(Side returned, Side active, int round) throws IOException {
            Map<TopicPartition, Path> files = new HashMap<>();
            Topics.await("every partition has a salvage", () -> {
                String listed = pair.output(returned, "salvage list " + active.name() + " --output json");
                for (JsonNode salvage : json(listed).path("salvages")) {
                    // The inventory also has the salvages of earlier rounds.
                    if (salvage.path("fromOffset").asLong() == commonEnd(round)) {
                        files.put(
                                new TopicPartition(
                                        salvage.path("topic").asText(),
                                        salvage.path("partition").asInt()),
                                Path.of(salvage.path("path").asText()));
                    }
                }
                return files.keySet().equals(Set.copyOf(topics.partitions()));
            });
            for (Map.Entry<TopicPartition, Path> file : files.entrySet()) {
                String content = Files.readString(file.getValue(), StandardCharsets.ISO_8859_1);
                for (int index = 0; index < TAIL_RECORDS; index++) {
                    String record = WideTopics.value("tail of round " + round, file.getKey(), index);
                    if (!content.contains(record)) {
                        throw new IllegalStateException("the salvage " + file.getValue() + " lacks " + record);
                    }
                }
            }
        }

        private static JsonNode json(String text) {
            try {
                return new ObjectMapper().readTree(text);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
