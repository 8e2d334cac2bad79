// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.consistent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kmirrord.it.clients.ConnectWorker;
import io.kmirrord.it.fixture.ClusterOffsets;
import io.kmirrord.it.fixture.Committed;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.it.recovery.UpgradedSite;
import io.kmirrord.testkit.cluster.KafkaClassPath;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.Release;
import io.kmirrord.testkit.process.SupervisedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.awaitility.core.ThrowingRunnable;

/**
 * The steps of {@link LedgerIT}. West has one broker, and east three. The applications are those of {@link Applications} and
 * {@link Relay}, and a Connect source connector. They are judged by their own records and by consumers, never by a report of
 * {@code mirrorctl}. Not thread-safe.
 */
final class LedgerRound implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final Names NAMES = new Names("app");
    private static final int ABSENT = 3;
    private static final long SLOW_BYTES_PER_SECOND = 60_000;

    /** About 15 s of input, which includes a round of the group sync. */
    private static final int WHILE_SLOW = 250;

    private final Clusters clusters;
    private final Path dir;
    private final Site west;
    private final SourceLinks links;
    private final UpgradedSite east;
    private final Map<String, String> environment;
    private final Relay relay = new Relay(NAMES);
    private final ConnectWorker connect;
    private SupervisedProcess worker;

    /** @param release on which east starts, and whose {@code mirrorctl} creates the mirror */
    LedgerRound(Clusters clusters, String name, Release release) throws IOException {
        this.clusters = clusters;
        dir = Files.createDirectories(clusters.dir().resolve(name).toAbsolutePath());
        west = clusters.manage(Site.withoutStateTopic(
                clusters, name + "-west", KafkaCluster.builder(), Map.of("close.after.failover", "true")));
        List<String> topics = new ArrayList<>(NAMES.userTopics());
        topics.addAll(List.of(relay.input, relay.output));
        topics.forEach(topic -> Records.create(west.cluster(), topic, Names.PARTITIONS, 1));
        Records.create(west.cluster(), ConnectWorker.ID, 1, 1);
        connect = clusters.manage(new ConnectWorker(dir, KafkaClassPath::mirrorMaker));
        worker = startWorker(west.cluster());
        links = clusters.manage(SourceLinks.open(west.cluster(), Duration.ZERO));
        Map<String, String> profile = new HashMap<>();
        links.settings().forEach((key, value) -> profile.put(key.substring("source.".length()), value));
        east = clusters.manage(new UpgradedSite(
                clusters,
                name + "-east",
                release,
                Map.of("west", profile),
                KafkaCluster.builder()
                        .brokers(3)
                        .property("default.replication.factor", "3")
                        .property("min.insync.replicas", "2")));
        west.daemons().profiles().write("east", east.profile());
        Path named = Files.write(
                dir.resolve("clusters.properties"),
                List.of(
                        "west.bootstrap.servers=" + west.cluster().bootstrapServers(),
                        "east.bootstrap.servers=" + east.cluster().bootstrapServers()));
        environment = Map.of("MIRRORCTL_CLUSTERS", named.toString());
    }

    /** Mirrors applications that have run before. */
    void mirror() throws IOException {
        connect.startConnectors();
        try (Applications earlier = Applications.run(west.cluster(), NAMES, "earlier", dir, false)) {
            earlier.feed(0);
            earlier.awaitProgress(10);
            earlier.stop();
        }
        east.formerMirrorctl("create", "west", "--source", "west", "--topics", NAMES.pattern());
        east.formerMirrorctl("start", "west");
    }

    void upgrade() throws IOException {
        east.upgradeBridges();
        for (KafkaNode node : east.cluster().brokers()) {
            east.restartDaemon(node.id());
            east.awaitReady(node.id(), "ok");
        }
        awaitRecoveryPoint();
    }

    void loseTheSourceAndReturn() throws IOException {
        east.stopHost(ABSENT);
        disaster();
        failOver();

        KafkaCluster active = east.cluster();
        assertThat(relay.acknowledged).as("the disaster has lost input").anyMatch(lacking(active, relay.input));
        assertThat(relay.received).as("the reader has read lost records").anyMatch(lacking(active, relay.output));
        // Early, so that the sessions and transactions that the disaster has left on west expire meanwhile.
        links.slowDown(0);
        west.cluster().nodes().forEach(KafkaNode::launch);
        restartAndCheck(active, "second");

        List<String> events = failBack();
        replay();
        assertThat(keys(active, NAMES.events())).containsAll(events).doesNotHaveDuplicates();
        assertThat(keys(active, relay.input)).containsAll(relay.acknowledged).doesNotHaveDuplicates();

        mirrorctl("west switchover east --yes --timeout 180s");
        restartAndCheck(west.cluster(), "third");
        assertThat(keys(west.cluster(), NAMES.events())).containsAll(events);
        assertThat(relay.received).containsAll(relay.acknowledged);
    }

    /** Kills west while the applications run, and the link carries a fraction of what they write. */
    private void disaster() {
        try (Applications first = Applications.run(west.cluster(), NAMES, Applications.FIRST_RUN, dir, false)) {
            first.feed(1);
            relay.start(west.cluster(), Applications.FIRST_RUN);
            first.awaitProgress(10);
            awaitRecoveryPoint();
            links.slowDown(SLOW_BYTES_PER_SECOND);
            relay.inflateOutput();
            int received = relay.received.size();
            first.await("the reader continues", () -> relay.received.size() >= received + WHILE_SLOW);
            relay.requireHealthy();
            west.cluster().nodes().forEach(KafkaNode::kill);
            links.links().forEach(link -> link.reset());
            west.daemons().close();
            relay.close();
            worker.kill();
        }
    }

    /** The command waits for a minute, which an overloaded machine can exceed. It then asks to be repeated. */
    private void failOver() {
        String line = "east failover west --yes";
        Console first = run(line);
        System.out.println(first);
        if (first.exitCode() != 0) {
            assertThat(first.out()).containsAnyOf("when the timeout expired", "the rewind has not finished");
            mirrorctl(line);
        }
    }

    private void awaitRecoveryPoint() {
        long nowMs = Instant.now().toEpochMilli();
        eventually(() -> {
            Console plan = run("east plan failover west -o json");
            assertThat(plan.json().hasNonNull("left")).as(plan.out()).isFalse();
            assertThat(plan.json().at("/recoveryPoint/atMs").asLong())
                    .as(plan.out() + plan.err())
                    .isGreaterThan(nowMs);
        });
    }

    /** Restarts every application with more input, and checks its complete result. */
    private void restartAndCheck(KafkaCluster cluster, String run) throws IOException {
        worker = startWorker(cluster);
        relay.start(cluster, run);
        try (ClusterOffsets offsets = new ClusterOffsets(cluster.bootstrapServers())) {
            assertThat(Applications.restartAndCheck(cluster, offsets, NAMES, run, dir, 2))
                    .allSatisfy(verdict -> {
                        System.out.println(run + " run: " + verdict);
                        assertThat(verdict.faults()).as(verdict.examples()).isEmpty();
                        assertThat(verdict.survivors()).isPositive();
                    });
        }
        relay.stopInput();
        List<String> inputs = keys(cluster, relay.input);
        assertThat(inputs).anyMatch(key -> key.startsWith(run));
        List<Long> lines = connect.lines();
        eventually(() -> {
            relay.requireHealthy();
            assertThat(keys(cluster, relay.output)).as("the copier's output").containsAll(inputs);
            assertThat(relay.received).as("the reader").containsAll(inputs);
            assertThat(Committed.records(cluster, ConnectWorker.ID).stream()
                            .map(record -> Long.valueOf(record.value()))
                            .distinct()
                            .toList())
                    .as("the connector's topic")
                    .startsWith(lines.toArray(Long[]::new));
        });
        relay.stop();
        assertThat(worker.stop(PATIENCE)).isTrue();
    }

    /** Makes west the standby, with the confirmation that the plan names. Returns the events that west had. */
    private List<String> failBack() {
        west.daemons().start();
        west.cluster().awaitReady(PATIENCE);
        // The marker of each transaction that west aborts raises the figure to confirm, and the failback then rejects
        // the older one.
        eventually(() -> assertThat(
                        west.offsets().admin().listTransactions().all().get())
                .map(TransactionListing::state)
                .doesNotContain(
                        TransactionState.ONGOING, TransactionState.PREPARE_ABORT, TransactionState.PREPARE_COMMIT));
        List<String> events = keys(west.cluster(), NAMES.events());
        Console plan = run("east plan failback west");
        Matcher loss = Pattern.compile("--confirm-loss\\s+(\\d+)").matcher(plan.out());
        assertThat(loss.find()).as("%s", plan).isTrue();
        mirrorctl("east failback west --yes --timeout 180s --active east --confirm-loss " + loss.group(1));
        return events;
    }

    /** The lost input goes back to its topics. The applications produce its output again. */
    private void replay() {
        mirrorctl("west salvage replay east --peer east --to-original --topics " + NAMES.events() + "," + relay.input);
    }

    private SupervisedProcess startWorker(KafkaCluster cluster) throws IOException {
        return clusters.manage(SupervisedProcess.start(connect.command(cluster.bootstrapServers())));
    }

    private static Predicate<String> lacking(KafkaCluster cluster, String topic) {
        List<String> keys = keys(cluster, topic);
        return key -> !keys.contains(key);
    }

    private static List<String> keys(KafkaCluster cluster, String topic) {
        return Committed.records(cluster, topic).stream()
                .map(ConsumerRecord::key)
                .toList();
    }

    private Console run(String line) {
        return Console.script(environment, ("--cluster " + line).split(" ", -1));
    }

    private String mirrorctl(String line) {
        Console run = run(line);
        String output = run.out() + run.err();
        System.out.println("$ mirrorctl --cluster " + line + "\n" + output);
        assertThat(run.exitCode()).as(() -> line + "\n" + output + east.logs()).isZero();
        return output;
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(2)).untilAsserted(assertion);
    }

    @Override
    public void close() {
        relay.close();
        worker.close();
        connect.close();
        links.close();
        east.close();
        west.close();
    }
}
