// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import static io.kmirrord.statetopic.kafka.Topics.id;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kmirrord.cli.io.ExitCode;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.mirror.DaemonProcess;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * Times commands and a daemon's start while up to 50,000 partitions are busy. The topics exist only in the cluster's metadata: their
 * broker is killed, and its session does not expire. A {@link SimulatedDaemon} reports on them. Stateless.
 *
 * <p>Method of {@code bench/run --only busy-partitions}: the controller, the state topic's broker, {@code mirrorctl} (384 MB of heap)
 * and the daemon that starts (512 MB) are real. The topics, of ten partitions each, exist only in the metadata: their broker is killed
 * and its session never expires. A simulated daemon writes their states and snapshots with the real writers, and stops nothing, so
 * {@code failover} has {@code --timeout 1s}. The printed lag and loss are checked.
 */
final class BusyPartitions implements Benchmark {
    private static final List<Integer> TOPICS = List.of(100, 1_000, 5_000);
    private static final List<String> TARGETS = List.of("≤ 1.5", "≤ 3", "≤ 6");
    private static final int PARTITIONS_PER_TOPIC = 10;
    private static final int TOPICS_PER_REQUEST = 200;
    private static final int REAL = 1;
    private static final int SIMULATED = 2;
    private static final String BUSY = "busy, s";
    private static final String IDLE = "idle, s";
    private static final String START = "daemon start";

    @Override
    public String name() {
        return "busy-partitions";
    }

    @Override
    public Duration budget() {
        return Duration.ofMinutes(12);
    }

    @Override
    public String report(Samples samples) {
        Map<String, String> targets = new HashMap<>();
        for (int size = 0; size < TOPICS.size(); size++) {
            targets.put(row("`describe`", TOPICS.get(size) * PARTITIONS_PER_TOPIC), TARGETS.get(size));
        }
        return CommandLatency.table(
                        samples.rows(row -> !row.startsWith(START)), row -> targets.getOrDefault(row, "none"))
                + "\n"
                + samples.rows(row -> row.startsWith(START))
                        .table("until `/readyz` responds with 200")
                        .value(BUSY, 1)
                        .value(IDLE, 1)
                        .ratio("ratio", BUSY, IDLE)
                        .target(row -> "≤ 1.5");
    }

    private static String row(String what, int partitions) {
        return String.format(Locale.ROOT, "%s, %,d partitions", what, partitions);
    }

    @Override
    public void measure(Run run) {
        Path dir = run.folder();
        BridgedCluster started = BridgedCluster.start(
                Testbed.plainBuilder("destination", dir, run.cleanup())
                        .brokers(2)
                        .dedicatedControllers(1)
                        .heapMb(1_024)
                        .property("transaction.state.log.min.isr", "1")
                        .property("broker.session.timeout.ms", "86400000"),
                List.of("-Xmx512m"),
                dir,
                run.cleanup());
        KafkaCluster cluster = started.cluster();
        String address = cluster.node(REAL).address();
        SimulatedDaemon simulated = new SimulatedDaemon(address, SIMULATED);
        run.cleanup().process(simulated);
        Admin admin = cluster.admin();
        run.cleanup().process(admin);
        InstalledMirrorctl mirrorctl =
                InstalledMirrorctl.copyTo(dir.resolve("kmirrord"), address).withArchive();
        Trial trial = new Trial(run, admin, simulated, started.daemons().beside(REAL), mirrorctl);

        // The daemon's first start creates the topic of the transaction coordinator, which must not stay on the other
        // broker.
        trial.secondsToStart();
        moveAllTopics(cluster, admin);
        cluster.node(SIMULATED).kill();
        simulated.start();
        for (int topics : TOPICS) {
            trial.growTo(run.scaled(topics));
            trial.timeDescribe();
        }
        run.attempt(START, trial::timeStarts);
        trial.timeFailover();
    }

    private static void moveAllTopics(KafkaCluster cluster, Admin admin) {
        Set<String> names = Topics.result(
                admin.listTopics(new ListTopicsOptions().listInternal(true)).names());
        try (Topics topics = new Topics(cluster)) {
            Topics.result(admin.describeTopics(names).allTopicNames())
                    .forEach((name, topic) ->
                            topics.move(new Topic(name, topic.partitions().size(), 0, 0), List.of(REAL)));
        }
        Topics.await(
                "all topics are on broker " + REAL,
                () -> Topics.result(admin.listPartitionReassignments().reassignments())
                        .isEmpty());
    }

    private record Trial(
            Run run, Admin admin, SimulatedDaemon simulated, DaemonProcess daemon, InstalledMirrorctl mirrorctl) {

        private void growTo(int topics) {
            Map<Integer, List<Integer>> replicas = IntStream.range(0, PARTITIONS_PER_TOPIC)
                    .boxed()
                    .collect(Collectors.toMap(partition -> partition, partition -> List.of(SIMULATED)));
            for (int from = simulated.partitions() / PARTITIONS_PER_TOPIC; from < topics; from += TOPICS_PER_REQUEST) {
                CreateTopicsResult created =
                        admin.createTopics(IntStream.range(from, Math.min(topics, from + TOPICS_PER_REQUEST))
                                .mapToObj(index -> new NewTopic("busy-" + index, replicas))
                                .toList());
                Map<String, UUID> ids = new HashMap<>();
                for (String name : created.values().keySet()) {
                    ids.put(name, id(Topics.result(created.topicId(name))));
                }
                simulated.add(ids, PARTITIONS_PER_TOPIC);
            }
            simulated.awaitSnapshot();
        }

        private long lag() {
            return (long) SimulatedDaemon.LAG * simulated.partitions();
        }

        private void timeDescribe() {
            mirrorctl.seconds("describe", "--output", "json");
            long lag = json().at("/mirrors/0/topics").findValues("partitions").stream()
                    .flatMap(partitions -> partitions.findValues("lag").stream())
                    .mapToLong(JsonNode::asLong)
                    .sum();
            if (lag != lag()) {
                throw new IllegalStateException("describe reports a lag of " + lag + " instead of " + lag());
            }
            for (int round = 0; round <= run.rounds(5); round++) {
                CommandLatency.time(
                        run,
                        mirrorctl,
                        row("`describe`", simulated.partitions()),
                        round,
                        () -> mirrorctl.seconds("describe"));
            }
        }

        private void timeStarts() {
            String current = BUSY;
            for (int round = 0; round <= run.rounds(2) && run.hasTime(); round++) {
                for (String load : Run.inTurn(List.of(BUSY, IDLE), round)) {
                    if (!load.equals(current)) {
                        simulated.setBusy(load.equals(BUSY));
                        simulated.awaitSnapshot();
                        current = load;
                    }
                    run.record(row(START, simulated.partitions()), load, round, round > 0, secondsToStart());
                }
            }
        }

        private double secondsToStart() {
            long startNanos = System.nanoTime();
            BridgedCluster.awaitPage(daemon.start(), "/readyz");
            double seconds = (System.nanoTime() - startNanos) / 1e9;
            daemon.stop();
            return seconds;
        }

        /** No daemon stops the partitions, so the command times out; it reports the loss nevertheless. */
        private void timeFailover() {
            simulated.setBusy(true);
            simulated.awaitSnapshot();
            String[] failover = {"failover", SimulatedDaemon.MIRROR, "--yes", "--timeout", "1s", "--output", "json"};
            CommandLatency.time(
                    run,
                    mirrorctl,
                    row("`failover` until it prints the loss", simulated.partitions()),
                    0,
                    () -> mirrorctl.seconds(ExitCode.TIMEOUT, failover));
            String loss = json().at("/details/loss").asText();
            run.note("failover printed the loss: " + loss);
            if (!loss.contains(" " + lag() + " ")) {
                throw new IllegalStateException("failover reports the loss '" + loss + "' instead of " + lag());
            }
        }

        /** Returns the result of the last command, without the lines of its progress. */
        private JsonNode json() {
            String output = mirrorctl.output();
            try {
                return new ObjectMapper().readTree(output.substring(Math.max(0, output.indexOf("{"))));
            } catch (JsonProcessingException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
