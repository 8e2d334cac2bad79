// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Equality;
import io.kmirrord.it.fixture.Leaders;
import io.kmirrord.it.fixture.LogBytes;
import io.kmirrord.it.fixture.LogBytes.Marker;
import io.kmirrord.it.fixture.Metrics;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.SavedRecords;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.it.fixture.Sites;
import io.kmirrord.it.fixture.ToolRun;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.Rewind;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.compare.BatchHeader;
import io.kmirrord.testkit.compare.LogBatch;
import io.kmirrord.testkit.compare.Offsets;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.DaemonProcess;
import io.kmirrord.testkit.mirror.Release;
import io.kmirrord.testkit.process.Poll;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The partitions' part of a consistent failover, with plans that the tests write themselves. */
@Tag("failover")
class RewindIT {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final int BATCH = 100;
    private static final int VALUE_BYTES = 1_000;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static MirrorFixture forth;
    private static MirrorFixture back;

    @BeforeAll
    static void start() {
        List<Site> sites = CLUSTERS.both(
                () -> CLUSTERS.manage(
                        Site.start(CLUSTERS, "a", KafkaCluster.builder().brokers(1))),
                () -> CLUSTERS.manage(Site.start(CLUSTERS, "b", Sites.destination())),
                (a, b) -> List.of(a, b));
        // The limit would reject every truncation of these tests if it applied to a rewind.
        forth = MirrorFixture.between(
                CLUSTERS, "forth", sites.get(0).cluster(), sites.get(1), Map.of("max.cut.records", "5"));
        back = MirrorFixture.between(CLUSTERS, "back", sites.get(1).cluster(), sites.get(0), Map.of());
    }

    private static TopicPartition mirrored(String topic, int batches) {
        TopicPartition partition = new TopicPartition(topic, 0);
        Records.create(forth.source(), topic, 1, 1);
        write(partition, batches);
        forth.startTopics(List.of(topic));
        await(forth, partition, StateName.MIRRORING);
        forth.awaitMirrored(List.of(topic));
        return partition;
    }

    private static void write(TopicPartition partition, int batches) {
        for (int batch = 0; batch < batches; batch++) {
            Records.write(forth.source(), partition, BATCH, VALUE_BYTES);
        }
    }

    private static void await(MirrorFixture fixture, TopicPartition partition, StateName state) {
        fixture.mirrors().awaitState(fixture.mirror(), partition.topic(), 1, state, SOON);
    }

    private static Recorded state(TopicPartition partition) {
        return Objects.requireNonNull(
                forth.mirrors().states(forth.mirror(), partition.topic()).get(0));
    }

    private static Rewind plan(long end, int lastEpoch, Long... commits) {
        return new Rewind(Map.of(0, new Rewind.Target(end, lastEpoch, List.of(commits))), false);
    }

    private static void request(TopicPartition partition, Rewind rewind) {
        forth.mirrors().rewind(forth.mirror(), Map.of(partition.topic(), rewind));
    }

    private static void rewind(TopicPartition partition, Rewind rewind) {
        request(partition, rewind);
        forth.mirrors().awaitStates(forth.mirror(), partition.topic(), 1, Recorded::rewound, SOON, "rewound");
    }

    private static void requireStopped(TopicPartition partition, long lmo, int markers) throws Exception {
        await(forth, partition, StateName.STOPPED);
        assertThat(Objects.requireNonNull(state(partition).position()).lmo()).isEqualTo(lmo);
        try (Producer<String, String> client =
                Clients.idempotent(forth.destination().bootstrapServers())) {
            assertThat(Clients.send(client, partition.topic(), 0, "local")).isEqualTo(lmo + markers + 1);
        }
    }

    private static void plainStop(TopicPartition partition) {
        forth.mirrors().request(forth.mirror(), List.of(partition.topic()), Desired.STOPPED);
    }

    private static void requireEqualReplicas(TopicPartition partition) {
        assertThat(Poll.until(
                        SOON,
                        () -> Set.copyOf(LogBytes.ofAll(forth.destination(), partition)
                                                .values())
                                        .size()
                                == 1))
                .as("equal replicas of %s", partition)
                .isTrue();
    }

    /** Appends two transactions of one record each, another batch and both COMMIT markers. Returns the headers of the two records. */
    private static List<BatchHeader> twoTransactions(TopicPartition partition) throws Exception {
        String source = forth.source().bootstrapServers();
        try (Producer<String, String> one = Clients.transactional(source, partition + "-one");
                Producer<String, String> two = Clients.transactional(source, partition + "-two")) {
            one.beginTransaction();
            Clients.send(one, partition.topic(), 0, "one");
            two.beginTransaction();
            Clients.send(two, partition.topic(), 0, "two");
            write(partition, 1);
            one.commitTransaction();
            two.commitTransaction();
        }
        assertThat(Poll.until(
                        SOON, () -> forth.sourceOffsets().everyTransactionHasItsMarker(List.of(partition.topic()))))
                .isTrue();
        forth.awaitMirrored(List.of(partition.topic()));
        return LogBytes.batches(forth.destinationLeader(partition), partition).stream()
                .map(LogBatch::header)
                .filter(header -> header.transactional() && !header.control())
                .toList();
    }

    private static long fetchedBytes(MirrorFixture fixture) {
        return (long) Metrics.sum(
                fixture.daemons().byNode().values(),
                "kmirrord_fetched_bytes_total{mirror=\"" + fixture.mirror() + "\"}");
    }

    private static void requireEqual(MirrorFixture fixture, TopicPartition partition) {
        await(fixture, partition, StateName.MIRRORING);
        new Equality(fixture).require(List.of(partition.topic()));
    }

    @Test
    void endsReopenedTransactionsWaitsOpensAndFailsBackIncrementally() throws Exception {
        TopicPartition partition = mirrored("orders", 3);
        List<BatchHeader> open = twoTransactions(partition);
        long end = open.get(1).nextOffset();
        SavedRecords saved = new SavedRecords(forth);
        saved.remember(partition);
        Rewind plan = plan(end, open.get(1).leaderEpoch(), open.get(0).producerId());

        rewind(partition, plan);
        saved.require(partition, end);
        new Leaders(forth.destinationOffsets().admin()).moveOn(partition);
        int epoch = forth.destinationOffsets().leaderEpoch(partition);
        forth.mirrors()
                .awaitStates(
                        forth.mirror(),
                        "orders",
                        1,
                        state -> state.rewound() && state.id().leaderEpoch() >= epoch,
                        SOON,
                        "rewound again");
        try (Producer<String, String> client =
                Clients.producer(forth.destination().bootstrapServers(), "enable.idempotence", false, "retries", 0)) {
            assertThatThrownBy(() -> Clients.send(client, "orders", 0, "early"))
                    .hasStackTraceContaining("NotEnoughReplicas");
        }
        assertThat(forth.destinationOffsets().require(partition)).isEqualTo(new Offsets(0, end + 3, end + 3));
        assertThat(LogBytes.markers(forth.destinationLeader(partition), partition))
                .isEqualTo(Map.of(
                        open.get(0).producerId(), Marker.COMMIT, open.get(1).producerId(), Marker.ABORT));

        request(partition, plan.opened());
        requireStopped(partition, end, 2);
        requireEqualReplicas(partition);

        long before = fetchedBytes(back);
        back.startTopics(List.of("orders"));
        requireEqual(back, partition);
        assertThat(fetchedBytes(back) - before).isPositive().isLessThan((long) BATCH * VALUE_BYTES);
    }

    @Test
    void aDrillContinuesFromTheTarget() throws Exception {
        TopicPartition partition = mirrored("drill", 5);
        List<BatchHeader> open = twoTransactions(partition);
        long end = open.get(1).nextOffset();
        request(
                partition,
                plan(end, open.get(1).leaderEpoch(), open.get(0).producerId()).opened());
        requireStopped(partition, end, 2);

        long before = fetchedBytes(forth);
        forth.startTopics(List.of("drill"));
        requireEqual(forth, partition);
        assertThat(fetchedBytes(forth) - before).isPositive().isLessThan(3L * BATCH * VALUE_BYTES);
    }

    @Test
    void aLogThatWasEmptyWhenThePlanWasMadeIsEmptiedAgain() throws Exception {
        TopicPartition partition = mirrored("empty", 5);
        deleteBelow(partition, BATCH);
        forth.awaitMirrored(List.of("empty"));
        SavedRecords saved = new SavedRecords(forth);
        saved.remember(partition);

        rewind(partition, plan(BATCH, -1));
        saved.require(partition, BATCH);
        plainStop(partition);
        requireStopped(partition, BATCH, 0);
        requireEqualReplicas(partition);
    }

    private static void deleteBelow(TopicPartition partition, long offset) throws Exception {
        forth.sourceOffsets()
                .admin()
                .deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(offset)))
                .all()
                .get();
    }

    @Test
    void aPlanThatDoesNotFitRemovesNothingAndAPlainStopOpens() throws Exception {
        TopicPartition partition = mirrored("unfit", 2);
        Map<String, Rewind> plans = Map.of(
                "[0..200)",
                plan(3 * BATCH, -1),
                "leader epoch 77",
                plan(BATCH, 77),
                "inside the batch",
                plan(BATCH + 1, -1));
        plans.forEach((detail, plan) -> {
            request(partition, plan);
            forth.mirrors().awaitStates(forth.mirror(), "unfit", 1, state -> isRejected(state, detail), SOON, detail);
        });

        plainStop(partition);
        requireStopped(partition, 2 * BATCH, 0);
        assertThat(state(partition).memory().cuts().count()).isZero();
    }

    private static boolean isRejected(Recorded state, String detail) {
        Failure failure = state.failure();
        return failure != null
                && failure.code() == FailureCode.REWIND_REJECTED
                && failure.detail().contains(detail);
    }

    @Test
    void theRescueCommandOpensAWaitingPartition() throws Exception {
        TopicPartition partition = mirrored("rescued", 2);
        rewind(partition, plan(BATCH, -1));

        DaemonProcess daemon = forth.actingDaemon(partition);
        Path file = daemon.logFile().resolveSibling(daemon.name() + ".properties");
        ToolRun run = ToolRun.main(
                Release.present().classPath(),
                "",
                DaemonProcess.MAIN_CLASS,
                "--failover",
                forth.mirror(),
                "--topics",
                "rescued",
                "--accept",
                "TORN_TRANSACTIONS",
                "--offset-gap",
                "0",
                "--yes",
                file.toString());
        assertThat(run.out()).as("%s", run).contains("all partitions are open");
        plainStop(partition);
        requireStopped(partition, BATCH, 0);
    }

    @Test
    void aDeadFollowerDoesNotBlockAndTruncatesWhenItReturns() throws Exception {
        TopicPartition partition = mirrored("follower", 2);
        int leader = forth.destinationLeader(partition).id();
        KafkaNode follower = forth.destination().brokers().stream()
                .filter(node -> node.id() != leader)
                .findFirst()
                .orElseThrow();
        requireEqualReplicas(partition);
        follower.kill();
        try {
            request(partition, plan(BATCH, -1).opened());
            requireStopped(partition, BATCH, 0);
        } finally {
            follower.start();
        }
        requireEqualReplicas(partition);
    }

    @Test
    void theLogStartFollowsOnlyAfterTheWindow() throws Exception {
        MirrorFixture held = MirrorFixture.between(CLUSTERS, "held", forth.source(), forth.site(), window(600_000));
        TopicPartition partition = new TopicPartition("app-store-repartition", 0);
        TopicPartition witness = mirrored("witness", 3);
        Records.create(held.source(), partition.topic(), 1, 1);
        write(partition, 3);
        held.startTopics(List.of(partition.topic()));
        requireEqual(held, partition);

        deleteBelow(partition, 2 * BATCH);
        // Two rounds of a mirror without a window: the other one has had its turn as well.
        for (long offset : List.of(10L, 20L)) {
            deleteBelow(witness, offset);
            forth.awaitMirrored(List.of(witness.topic()));
        }
        assertThat(held.destinationOffsets().require(partition).logStart()).isZero();
        assertThat(Objects.requireNonNull(
                                held.mirrors().states("held", partition.topic()).get(0))
                        .memory()
                        .heldSinceMs())
                .isZero();
        Console verify = Console.at(held.destination(), "verify", "held");
        assertThat(verify.exitCode()).as("%s", verify).isZero();

        held.define(window(2_000));
        held.awaitMirrored(List.of(partition.topic()));
    }

    private static Map<String, String> window(long ms) {
        return Map.of("consistent.failover", "true", "consistent.failover.window.ms", Long.toString(ms));
    }
}
