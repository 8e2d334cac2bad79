// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.mirror.DaemonProcess;
import io.kmirrord.testkit.mirror.Daemons;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Measures how long commands take, with three destination brokers and idle mirrors of 24 partitions. Stateless.
 *
 * <p>Method of {@code bench/run --only commands}: each command starts through the package's launcher with its class archive, just
 * after a new JVM that lists the topics with an Admin client. Each mirror has 24 idle partitions with three replicas on three brokers.
 * Brokers and daemons use only the first JIT compiler, because the second would compete for the cores. {@code promote} excludes its
 * quiet period.
 *
 * <p>Unless it is new, the state topic has 30 days of compacted heartbeats and group sync records, the maximum of 70 uncompacted
 * minutes, and an hour of progress reports.
 */
final class CommandLatency implements Benchmark {
    private static final String COMMAND = "mirrorctl, s";
    private static final String ADMIN = "Admin client, s";
    private static final int PARTITIONS = 24;
    private static final String FIRST = "first";
    private static final String START = "`create` and `start`";
    private static final String PROMOTE = "`promote`";
    private static final String FAILOVER = "`failover`, source dead";

    @Override
    public String name() {
        return "commands";
    }

    @Override
    public Duration budget() {
        return Duration.ofMinutes(8);
    }

    @Override
    public String report(Samples samples) {
        return table(
                samples,
                row -> Map.of(START, "≤ 5", PROMOTE, "≤ 4", FAILOVER, "≤ 3").getOrDefault(row, "≤ 1.5"));
    }

    /** Returns the table of the samples of {@link #time}. */
    static String table(Samples samples, Function<String, String> target) {
        return samples.table("command")
                .value(COMMAND, 2)
                .value(ADMIN, 2)
                .ratio("ratio", COMMAND, ADMIN)
                .target(target)
                .toString();
    }

    /** Records the time of a command, and that of the Admin client just before it. Round 0 is cold. */
    static void time(Run run, InstalledMirrorctl mirrorctl, String row, int round, DoubleSupplier command) {
        run.record(row, ADMIN, round, round > 0, mirrorctl.adminSeconds());
        run.record(row, COMMAND, round, round > 0, command.getAsDouble());
    }

    /** Times {@code list} and {@code describe}; {@code condition} ends the names of their rows. */
    static void timeReads(Run run, InstalledMirrorctl mirrorctl, String condition, int rounds) {
        for (int round = 0; round <= rounds; round++) {
            for (String verb : List.of("list", "describe")) {
                time(run, mirrorctl, "`" + verb + "`" + condition, round, () -> mirrorctl.seconds(verb));
            }
        }
    }

    @Override
    public void measure(Run run) {
        Path dir = run.folder();
        // The second JIT compiler, in seven new JVMs, would occupy a small machine for longer than the whole benchmark.
        KafkaCluster source = Testbed.plainBuilder("source", dir, run.cleanup()).start();
        BridgedCluster started = BridgedCluster.start(
                Testbed.plainBuilder("destination", dir, run.cleanup()).brokers(3), List.of(), dir, run.cleanup());
        KafkaCluster destination = started.cluster();
        Daemons daemons = started.daemons().start();
        InstalledMirrorctl mirrorctl = InstalledMirrorctl.copyTo(
                        dir.resolve("kmirrord"), destination.bootstrapServers())
                .withArchive();
        fill(source, FIRST);
        start(mirrorctl, source, FIRST);
        mirrorctl.seconds("sync", FIRST);
        timeReads(run, mirrorctl, ", new state topic", run.rounds(5));
        daemons.byNode().values().forEach(DaemonProcess::stop);
        new StateAging(destination).addRecordsOf(Duration.ofHours(run.scaled(30 * 24)));
        daemons.start();
        mirrorctl.seconds("sync", FIRST);
        timeReads(run, mirrorctl, "", run.rounds(5));
        timeChanges(run, mirrorctl, source);
    }

    private static void timeChanges(Run run, InstalledMirrorctl mirrorctl, KafkaCluster source) {
        List<String> mirrors = new ArrayList<>();
        for (int round = 0; round <= run.rounds(5) && run.hasTime(); round++) {
            String mirror = "second-" + round;
            fill(source, mirror);
            time(run, mirrorctl, START, round, () -> start(mirrorctl, source, mirror));
            // Keeps the initial sync out of the next measurement.
            mirrorctl.seconds("sync", mirror);
            time(
                    run,
                    mirrorctl,
                    PROMOTE,
                    round,
                    () -> mirrorctl.seconds("promote", mirror, "--yes", "--quiet-period", "1s") - 1);
            mirrorctl.seconds("start", mirror);
            mirrors.add(mirror);
        }
        source.brokers().forEach(KafkaNode::kill);
        for (int round = 0; round < mirrors.size(); round++) {
            String mirror = mirrors.get(round);
            time(run, mirrorctl, FAILOVER, round, () -> mirrorctl.seconds("failover", mirror, "--yes"));
        }
    }

    private static double start(InstalledMirrorctl mirrorctl, KafkaCluster source, String mirror) {
        return mirrorctl.seconds(
                        "create",
                        mirror,
                        "--source",
                        source.bootstrapServers(),
                        "--topics",
                        mirror,
                        "--set",
                        "replication.factor=3")
                + mirrorctl.seconds("start", mirror);
    }

    /** Creates a topic with a few records, and a consumer group with an offset in each partition. */
    private static void fill(KafkaCluster source, String topic) {
        try (Topics topics = new Topics(source);
                Admin admin = source.admin()) {
            topics.create(topic, PARTITIONS, Testbed.LEADER);
            Data.RANDOM.write(source.client(), topic, PARTITIONS, 1_000_000);
            Map<TopicPartition, OffsetAndMetadata> offsets = IntStream.range(0, PARTITIONS)
                    .boxed()
                    .collect(Collectors.toMap(
                            partition -> new TopicPartition(topic, partition), partition -> new OffsetAndMetadata(1)));
            Topics.result(admin.alterConsumerGroupOffsets(topic, offsets).all());
        }
    }
}
