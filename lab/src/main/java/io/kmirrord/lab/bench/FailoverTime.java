// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.mirror.Release;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Compares default failovers and planned moves with those of the {@link Baseline}. Stateless.
 *
 * <p>docs/development/benchmarks.md has the method. In the case {@code hung follower}, a follower of 1,600 partitions keeps its session,
 * but its first write of a leader epoch checkpoint never returns.
 */
final class FailoverTime implements Benchmark {
    static final String NAME = "failover";

    private static final String PLAIN = "plain";
    private static final String TRANSACTIONS = "transactions";
    private static final String PROMOTE = "promote";
    private static final String HUNG = "hung";
    private static final String HUNG_ROW = "hung follower";
    private static final int PARTITIONS = 24;
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    private record Destination(String column, KafkaCluster cluster, Topics topics, InstalledMirrorctl mirrorctl) {
        double seconds(String line) {
            return mirrorctl.seconds(PATIENCE, line.split(" ", -1));
        }
    }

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
        return Baseline.table(samples, "move, s")
                .target(row -> Map.of(PLAIN, "≤ 1.1", TRANSACTIONS, "≤ 1.5", PROMOTE, "≤ 1")
                        .getOrDefault(row, "≤ 45 s + a failover"))
                .toString();
    }

    @Override
    public void measure(Run run) {
        List<String> cases = run.selected(List.of("defaults", HUNG_ROW), name -> name);
        KafkaCluster source = Testbed.plainBuilder("source", run.folder(), run.cleanup())
                .heapMb(1_024)
                .start();
        List<Destination> both = List.of(
                start(run, Baseline.PRESENT, Release.present()), start(run, Baseline.VERSION, Baseline.release()));
        if (cases.contains("defaults")) {
            defaults(run, source, both);
        }
        if (cases.contains(HUNG_ROW)) {
            int partitions = run.scaled(1_600);
            fill(source, HUNG + "-0", partitions, false);
            both.forEach(destination -> hungFollower(run, source, destination, partitions));
        }
    }

    private static void defaults(Run run, KafkaCluster source, List<Destination> both) {
        int[] rounds = IntStream.rangeClosed(0, run.rounds(3)).toArray();
        for (String mirror : List.of(PLAIN, TRANSACTIONS, PROMOTE)) {
            IntStream.of(rounds)
                    .forEach(round -> fill(source, mirror + "-" + round, PARTITIONS, mirror.equals(TRANSACTIONS)));
            for (Destination destination : both) {
                mirror(source, destination, mirror);
                // Keeps the first sync out of the measurement.
                destination.seconds("sync " + mirror);
            }
        }
        Topics.await("there is a recovery point", Duration.ofSeconds(1), () -> {
            InstalledMirrorctl mirrorctl = both.getFirst().mirrorctl();
            mirrorctl.secondsWithAnyVerdict(Map.of(), "plan", "failover", TRANSACTIONS);
            return mirrorctl.output().contains("recovery point: 2")
                    && !mirrorctl.output().contains("read-only");
        });
        source.node(1).kill();
        for (String mirror : List.of(PLAIN, TRANSACTIONS, PROMOTE)) {
            if (mirror.equals(PROMOTE)) {
                source.node(1).start();
                both.forEach(destination -> destination.seconds("sync " + PROMOTE));
            }
            String command = mirror.equals(PROMOTE) ? "promote --quiet-period 1s " : "failover ";
            for (int round : rounds) {
                for (Destination destination : Run.inTurn(both, round)) {
                    run.settle();
                    double seconds = destination.seconds(command + mirror + " --yes --topics " + mirror + "-" + round);
                    run.record(mirror, destination.column(), round, round > 0, seconds);
                }
            }
        }
    }

    /** Opening a named pipe blocks until it has a reader. */
    private static void hungFollower(Run run, KafkaCluster source, Destination destination, int partitions) {
        mirror(source, destination, HUNG);
        // A broker whose fetcher hangs may stop applying metadata, so it must lead nothing.
        destination.topics().lead(new Topic(HUNG + "-0", partitions, 0, 0), List.of(1, 2, 3));
        Topics.await("all is replicated", () -> destination.topics().records(HUNG + "-0", partitions) == partitions);
        Path logs = destination.cluster().node(3).logDirs().getFirst();
        List<String> command = new ArrayList<>(List.of("mkfifo"));
        IntStream.range(0, partitions)
                .forEach(number -> command.add(HUNG + "-0-" + number + "/leader-epoch-checkpoint.tmp"));
        run.settle();
        Jvms.output(new ProcessBuilder(command).directory(logs.toFile()));
        String consent = destination.column().equals(Baseline.PRESENT) ? " --accept SOURCE_RUNNING" : "";
        run.record(
                HUNG_ROW, destination.column(), 0, false, destination.seconds("failover " + HUNG + " --yes" + consent));
        destination.cluster().nodes().forEach(KafkaNode::kill);
    }

    private static void mirror(KafkaCluster source, Destination destination, String name) {
        destination
                .mirrorctl()
                .seconds("create", name, "--source", source.bootstrapServers(), "--set", "replication.factor=3");
        destination.seconds("start " + name + " --topics " + name + "-.*");
    }

    private static void fill(KafkaCluster source, String topic, int partitions, boolean transactional) {
        Map<String, Object> settings = new HashMap<>(source.client());
        settings.put("batch.size", 512);
        if (transactional) {
            settings.put("transactional.id", topic);
        }
        try (Topics topics = new Topics(source);
                KafkaProducer<String, String> producer =
                        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            topics.create(topic, partitions, 1);
            if (transactional) {
                producer.initTransactions();
                producer.beginTransaction();
            }
            Writes.all(
                    producer,
                    IntStream.range(0, partitions)
                            .mapToObj(number -> new ProducerRecord<String, String>(topic, number, null, "record")));
            if (transactional) {
                producer.commitTransaction();
            }
        }
    }

    private static Destination start(Run run, String column, Release release) {
        Path dir = run.folder();
        BridgedCluster started = BridgedCluster.start(
                release,
                Testbed.plainBuilder("destination", dir, run.cleanup())
                        .brokers(3)
                        .heapMb(768),
                List.of("-Xmx512m"),
                dir,
                run.cleanup());
        Topics topics = new Topics(started.cluster());
        run.cleanup().process(topics);
        started.daemons().start();
        return new Destination(
                column,
                started.cluster(),
                topics,
                InstalledMirrorctl.copyTo(
                        dir.resolve("kmirrord"), started.cluster().bootstrapServers(), release.classPath()));
    }
}
