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
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Times the failover of many partitions, and their failback, which salvages and truncates a tail of every partition. Both clusters have
 * one broker, and they swap roles after each round. Stateless.
 */
final class FailbackTime implements Benchmark {
    private static final int PARTITIONS = 10_000;
    private static final String FAILOVER = "failover, s";
    private static final String FAILBACK = "failback, s";
    private static final int PARTITIONS_PER_TOPIC = 10;
    private static final int TAIL_RECORDS = 3;
    /** A round adds the stop's mark and a record that is written after the failover. */
    private static final int OFFSETS_PER_ROUND = 2;

    private static final Duration PATIENCE = Duration.ofMinutes(10);
    private static final String WEST = "west";
    private static final String EAST = "east";

    @Override
    public String name() {
        return "failback";
    }

    @Override
    public Duration budget() {
        return Duration.ofMinutes(25);
    }

    @Override
    public String report(Samples samples) {
        // The rows of commands start with their name in backticks.
        return samples.rows(row -> !row.startsWith("`"))
                        .table("size")
                        .value(FAILOVER, 1)
                        .value(FAILBACK, 1)
                        .ratio("ratio", FAILBACK, FAILOVER)
                        .target(row -> "≤ 4")
                + "\n" + CommandLatency.table(samples.rows(row -> row.startsWith("`")), row -> "≤ 4");
    }

    @Override
    public void measure(Run run) {
        try {
            WideTopics topics = WideTopics.of(run.scaled(PARTITIONS / PARTITIONS_PER_TOPIC), PARTITIONS_PER_TOPIC);
            new Trial(run, new ClusterPair(run, run.folder()), topics, topics.partitions()).measure();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the end offset of every partition of both clusters when a round starts. */
    private static long commonEnd(int round) {
        return 1 + (long) OFFSETS_PER_ROUND * round;
    }

    private record Trial(Run run, ClusterPair pair, WideTopics topics, List<TopicPartition> partitions) {
        private void measure() throws IOException {
            run.note("starting two clusters and creating " + partitions.size() + " partitions");
            Side west = pair.start(WEST, brokers -> brokers.heapMb(2_048));
            Side east = pair.start(EAST, brokers -> brokers.heapMb(2_048));
            pair.connect(west, east, east.cluster().bootstrapServers());
            ClusterPair.startDaemon(east);
            mirror(west, east);
            for (int round = 0; round <= run.rounds(2) && run.hasTime(); round++) {
                List<Side> sides = Run.inTurn(List.of(west, east), round);
                failOverAndBack(sides.get(0), sides.get(1), round);
            }
        }

        /** Leaves {@code lost} as the destination of {@code active}, which is the state that the next round needs. */
        private void failOverAndBack(Side lost, Side active, int round) throws IOException {
            pair.change(active, "pause " + lost.name() + " --topics wide-.*");
            topics.write(lost.cluster(), "tail of round " + round, TAIL_RECORDS);

            // A clean shutdown moves every recovery point to the log end, so each truncation has to lower one.
            run.note("stopping the source");
            lost.daemons().close();
            KafkaNode broker = lost.cluster().node(1);
            if (!broker.process().stop(PATIENCE)) {
                throw new IllegalStateException("the source did not shut down within " + PATIENCE.toSeconds() + " s");
            }
            double failover = seconds(() -> pair.change(active, "failover " + lost.name() + " --yes"));
            broker.launch();
            topics.write(active.cluster(), kindAt(commonEnd(round + 1) - 1), 1);
            broker.awaitReady(PATIENCE);
            topics.awaitEnds(lost.admin(), commonEnd(round) + TAIL_RECORDS);
            ClusterPair.startDaemon(lost);

            long loss = (long) TAIL_RECORDS * partitions.size();
            double failback = seconds(() -> {
                pair.change(active, "failback " + lost.name() + " --yes --confirm-loss " + loss);
                topics.awaitEnds(lost.admin(), commonEnd(round + 1));
            });
            run.note("checking the records and the salvages");
            requireRecords(lost, round);
            requireSalvages(lost, active, round);
            String row = String.format(Locale.ROOT, "%,d partitions", partitions.size());
            run.record(row, FAILOVER, round, round > 0, failover);
            run.record(row, FAILBACK, round, round > 0, failback);
        }

        /** Leaves each partition with one mirrored record, and times the commands that read this mirror. */
        private void mirror(Side west, Side east) {
            topics.create(west.admin());
            topics.write(west.cluster(), kindAt(0), 1);
            pair.change(east, "create west --source west --set replication.factor=1");
            pair.change(east, "start west --topics wide-.*");
            topics.awaitEnds(east.admin(), 1);
            run.attempt(
                    "list and describe",
                    () -> CommandLatency.timeReads(
                            run,
                            InstalledMirrorctl.copyTo(
                                            pair.dir().resolve("kmirrord"),
                                            east.cluster().bootstrapServers())
                                    .withArchive(),
                            "",
                            run.rounds(3)));
        }

        private static String kindAt(long offset) {
            return "kept at offset " + offset;
        }

        /** Requires that the tails were replaced by the active cluster's records. */
        private void requireRecords(Side returned, int round) {
            // The first record, and one from each round.
            int records = (2 + round) * partitions.size();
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
                consumer.assign(partitions);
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
                return files.keySet().equals(Set.copyOf(partitions));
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

        private static double seconds(Runnable work) {
            long startNanos = System.nanoTime();
            work.run();
            return (System.nanoTime() - startNanos) / 1e9;
        }
    }
}
