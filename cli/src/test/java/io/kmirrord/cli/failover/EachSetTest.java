// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failover;

import static io.kmirrord.cli.fake.VerbFixture.obey;
import static io.kmirrord.cli.fake.VerbFixture.west;
import static io.kmirrord.cli.fake.VerbFixture.written;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.FakeCluster.Run;
import io.kmirrord.cli.fake.Leaders;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.model.codec.SetsOutcome;
import io.kmirrord.model.view.DaemonRequest.LeaderProbe;
import io.kmirrord.model.view.DaemonRequest.ScopedFailover;
import io.kmirrord.model.view.JournalStart;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.RecoveryCause;
import io.kmirrord.model.view.RecoveryPoint;
import io.kmirrord.model.view.RecoverySets;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.TransactionUse;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.Memory;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.Rewind;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.Touch;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.testkit.mirror.StateValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A failover or stop without options. Transactions use orders, but not users. */
final class EachSetTest {
    private static final RecoveryPoint POINT = new RecoveryPoint(
            FakeCluster.NOW_MS - 1_500, 1_200, 7, 2, 340, 3, List.of("bank-1"), 4, List.of("topic audit"));
    private static final SetsOutcome REWOUND = new SetsOutcome(RecoverySets.NONE, POINT, "", "");
    private static final Rewind REWIND = new Rewind(Map.of(0, new Rewind.Target(1_200, 5, List.of())), false);
    private static final String TORN = "`mirrorctl failover west --yes --accept TORN_TRANSACTIONS`";

    private final FakeCluster cluster = west();
    private Function<ScopedFailover, SetsOutcome> coordinator = _ -> REWOUND;
    private Rewind reached = REWIND.opened();

    @BeforeEach
    void setUp() {
        cluster.state.seed(
                new StateRecord(
                        new RecordKey.TransactionUse("west", "orders"),
                        new TransactionUse(Samples.GENERATION - 1, true, "orders", 1)),
                new StateRecord(new RecordKey.JournalStart("west"), new JournalStart(Samples.GENERATION - 1, 1)));
        partitions("orders", 2, Touch.MIRRORED, null);
        partitions("users", 1, Touch.MIRRORED, null);
        obey(cluster, StateName.STOPPED);
        Leaders.confirm(cluster);
        reportRelease("0.8.0", 0);
        cluster.state.also(record ->
                record.key() instanceof RecordKey.Request key && record.value() instanceof ScopedFailover request
                        ? serve(key, request)
                        : List.of());
        // The daemons have no evidence about the source, and say so before the command's wait ends.
        cluster.state.also(record ->
                record.key() instanceof RecordKey.Request key && record.value() instanceof LeaderProbe probe
                        ? List.of(new StateRecord(
                                new RecordKey.RequestOutcome("west", key.requestId()),
                                new RecordValue.Outcome(true, "", probe.nodeId(), FakeCluster.NOW_MS, Map.of())))
                        : List.of());
    }

    private List<StateRecord> serve(RecordKey.Request key, ScopedFailover request) {
        SetsOutcome outcome = coordinator.apply(request);
        List<StateRecord> records = new ArrayList<>();
        if (outcome.point() != null && !request.preview()) {
            records.add(new StateRecord(
                    new RecordKey.MirrorTopic("west", "orders", Samples.GENERATION, 1, "coordinator"),
                    StateValues.topic(Samples.id("orders"), Desired.STOPPED, false, false, 1)
                            .withRewind(reached)));
            IntStream.range(0, 2)
                    .forEach(number -> records.add(Samples.state(
                            "west", "orders", number, reached.open() ? StateName.STOPPED : StateName.STOPPING, 10)));
        }
        records.add(new StateRecord(
                new RecordKey.RequestOutcome("west", key.requestId()),
                new RecordValue.Outcome(true, "", 1, FakeCluster.NOW_MS, outcome.details())));
        return records;
    }

    private void reportRelease(String version, long beat) {
        List.of(1, 2)
                .forEach(node -> cluster.state.seed(new StateRecord(
                        new RecordKey.Heartbeat(node),
                        StateValues.heartbeat(
                                10 + beat, "host-" + node, version, true, FakeCluster.NOW_MS, "", null, List.of()))));
    }

    private void partitions(String topic, int count, Touch touch, @Nullable FailureCode code) {
        Recorded state = Samples.recorded(
                code == null ? StateName.MIRRORING : StateName.FAILED,
                Samples.GENERATION,
                code == null && touch == Touch.MIRRORED ? 5 : 6,
                Memory.beginning(null).withTouch(touch),
                code == null ? null : new Failure(code, ""),
                code == null ? 0 : 1,
                -1);
        IntStream.range(0, count).forEach(number -> cluster.state.seed(Samples.record("west", topic, number, state)));
    }

    private List<String> stoppedPlainly() {
        return cluster.state.written().stream()
                .flatMap(record ->
                        record.key() instanceof RecordKey.MirrorTopic key ? Stream.of(key.topic()) : Stream.empty())
                .toList();
    }

    private static SetsOutcome old(long offsets) {
        return new SetsOutcome(
                RecoverySets.of(List.of(new RecoverySets.TopicSet(
                        RecoverySets.Status.NEEDS_CONFIRMATION,
                        List.of("orders"),
                        List.of(),
                        FakeCluster.NOW_MS - 300_000,
                        offsets,
                        "orders-1 lags"))),
                null,
                "",
                "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"failover", "stop"})
    void aSetIsRewoundAndTheOtherTopicsOpenFirst(String verb) {
        coordinator = _ -> {
            assertThat(stoppedPlainly()).containsExactly("users");
            return REWOUND;
        };
        Run run = cluster.run(verb, "west", "--yes");
        assertThat(run.exitCode()).as("%s", run).isZero();
        assertThat(run.out())
                .contains(
                        "all 3 partitions are done",
                        "salvaged and truncated 340 offsets",
                        "not covered: topic audit",
                        "delete the local state")
                .doesNotContain("plain failover");
        assertThat(stoppedPlainly()).containsExactly("users");
        assertThat(written(cluster, RecordValue.Operation.class).getFirst().topics())
                .containsExactly("orders", "users");
    }

    @Test
    void aSetWithAnOldPointStaysReadOnlyUntilThePrintedCommandIsRun() {
        coordinator = request -> request.confirmedOffsets() >= 5_200 ? REWOUND : old(5_200);
        Run first = cluster.run("failover", "west", "--yes");
        assertThat(first.exitCode()).isEqualTo(ExitCode.PARTIAL);
        assertThat(first.out())
                .contains(
                        "still read-only: orders",
                        "orders-1 lags",
                        "`mirrorctl failover west --yes --confirm-loss 5200`",
                        TORN,
                        "For the open topics, move");
        assertThat(cluster.run("failover", "west", "--yes", "--confirm-loss", "5200")
                        .exitCode())
                .isZero();
        assertThat(stoppedPlainly()).containsExactly("users");
    }

    @Test
    void withoutAJournalOnlyTheTransactionalTopicsNeedConsent() {
        cluster.state.seed(new StateRecord(new RecordKey.JournalStart("west"), null));
        Run first = cluster.run("failover", "west", "--yes");
        assertThat(first.exitCode()).isEqualTo(ExitCode.PARTIAL);
        assertThat(first.out()).contains("no journal", TORN).doesNotContain("--confirm-loss");
        Run second = cluster.run("failover", "west", "--yes", "--accept", "TORN_TRANSACTIONS");
        assertThat(second.exitCode()).isZero();
        assertThat(second.out()).contains("first recover exactly-once applications");
        assertThat(stoppedPlainly()).containsExactly("users", "orders");
        assertThat(written(cluster, ScopedFailover.class)).isEmpty();
    }

    @Test
    void aFirstTransactionCountsBeforeTheCoordinatorHasStoredIt() {
        cluster.transactions.put(new TopicPartition("users", 0), 7L);
        Run run = cluster.run("failover", "west", "--yes");
        assertThat(run.exitCode()).isEqualTo(ExitCode.PARTIAL);
        assertThat(run.out()).contains("still read-only: users");
        assertThat(stoppedPlainly()).isEmpty();
    }

    @Test
    void aTopicWhoseLeaderDoesNotRespondCountsAsTransactional() {
        cluster.unreported.add(new TopicPartition("users", 0));
        Run run = cluster.run("failover", "west", "--yes");
        assertThat(run.exitCode()).isEqualTo(ExitCode.PARTIAL);
        assertThat(run.out()).contains("still read-only: users", "one of its leaders does not respond", TORN);
        assertThat(stoppedPlainly()).isEmpty();
    }

    @Test
    void aRecordOfAnEarlierMirrorDoesNotProveThatATopicIsPlain() {
        cluster.state.seed(new StateRecord(
                new RecordKey.TransactionUse("west", "users"), TransactionUse.none(Samples.GENERATION - 2, 1)));
        cluster.unreported.add(new TopicPartition("users", 0));
        assertThat(cluster.run("failover", "west", "--yes").exitCode()).isEqualTo(ExitCode.PARTIAL);
        assertThat(stoppedPlainly()).isEmpty();
    }

    @Test
    void aTopicThatIsKnownToBePlainNeedsNoResponseOfItsLeader() {
        cluster.state.seed(new StateRecord(
                new RecordKey.TransactionUse("west", "users"), TransactionUse.none(Samples.GENERATION - 1, 1)));
        cluster.unreported.add(new TopicPartition("users", 0));
        assertThat(cluster.run("failover", "west", "--yes").exitCode()).isZero();
        assertThat(stoppedPlainly()).containsExactly("users");
    }

    @ParameterizedTest
    @ValueSource(strings = {"delete west --yes", "config west --add-exclude orders"})
    void aPrintedStopWorksWithoutARecoveryPoint(String line) {
        coordinator = _ -> SetsOutcome.blocked(List.of("orders"), RecoveryCause.LAG, "orders-1 lags");
        Run run = cluster.run(line.split(" "));
        Matcher printed = Pattern.compile("`mirrorctl (stop [^`]*)`").matcher(run.out() + run.err());
        assertThat(printed.find()).as("%s", run).isTrue();
        cluster.type("west");
        assertThat(cluster.run(printed.group(1).split(" ")).exitCode()).isZero();
        assertThat(stoppedPlainly()).contains("orders");
    }

    @Test
    void noErrorPrintsAStopThatCanLeaveATopicReadOnly() {
        assertThat(List.of(CliError.values()))
                .map(CliError::remedy)
                .filteredOn(remedy -> remedy.contains("mirrorctl stop"))
                .isNotEmpty()
                .allMatch(remedy -> remedy.contains("--accept TORN_TRANSACTIONS`"));
    }

    @Test
    void aTerminalOffersTheChoices() {
        coordinator = _ -> old(5_200);
        cluster.typeInTurn("west", "torn");
        Run run = cluster.run("failover", "west");
        assertThat(run.err()).contains("would stay read-only: orders", "Type 'older' to accept");
        assertThat(run.exitCode()).isZero();
        assertThat(stoppedPlainly()).containsExactly("users", "orders");
    }

    @Test
    void onlyTheConsentEndsAStuckRewind() {
        reached = REWIND;
        coordinator = _ -> new SetsOutcome(RecoverySets.NONE, POINT, "", "partitions are not truncated yet: orders-0");
        for (int attempt = 0; attempt < 2; attempt++) {
            Run run = cluster.run("failover", "west", "--yes", "--timeout", "1ms");
            assertThat(run.exitCode()).isEqualTo(ExitCode.PARTIAL);
            assertThat(run.out()).contains("not truncated yet: orders-0", TORN, "delete their local state");
        }
        assertThat(stoppedPlainly()).containsExactly("users");
        assertThat(cluster.run("failover", "west", "--yes", "--accept", "TORN_TRANSACTIONS")
                        .exitCode())
                .isZero();
        assertThat(stoppedPlainly()).containsExactly("users", "orders");
    }

    @Test
    void aDerivedOrderKeepsNoTopicClosed() {
        cluster.state.seed(Samples.desired("west", "_schemas", Desired.MIRRORING));
        cluster.topics.put("_schemas", Samples.facts("_schemas", 1));
        partitions("_schemas", 1, Touch.MIRRORED, null);
        coordinator = _ -> {
            assertThat(stoppedPlainly()).isEmpty();
            return new SetsOutcome(RecoverySets.NONE, POINT, "_schemas-0 lags", "");
        };
        Run run = cluster.run("failover", "west", "--yes");
        assertThat(run.out())
                .contains("derived order not applied", "_schemas-0 lags")
                .doesNotContain("read-only");
        assertThat(stoppedPlainly()).containsExactly("_schemas", "users");
    }

    @Test
    void aDrillLeavesOutTheSetsThatStayReadOnly() {
        coordinator = _ -> SetsOutcome.blocked(List.of("orders"), RecoveryCause.LAG, "orders-1 lags");
        assertThat(cluster.run("failover", "west", "--drill", "--yes").exitCode())
                .isEqualTo(ExitCode.PARTIAL);
        assertThat(cluster.state.written().stream()
                        .filter(record -> record.key().equals(new RecordKey.Drill("west", "orders")))
                        .toList()
                        .getLast()
                        .value())
                .isNull();
    }

    @Test
    void thePlanAndTheDryRunPredictAClosedSet() {
        coordinator = _ -> old(5_200);
        assertThat(cluster.run("plan", "failover", "west").out())
                .contains("would make 1 topic", "would stay read-only: orders");
        assertThat(cluster.run("failover", "west", "--dry-run").exitCode()).isEqualTo(ExitCode.PARTIAL);
        assertThat(stoppedPlainly()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(FailureCode.class)
    void aStopThatARemedyNamesOpensTheTopicAsItIs(FailureCode code) {
        partitions("orders", 2, Touch.MIRRORED, code);
        boolean named = code.remedy().matches(".*(stop the topic|stop it|mirrorctl stop).*");
        cluster.run("stop", "west", "--topics", "orders", "--yes");
        if (named) {
            assertThat(stoppedPlainly()).containsExactly("orders");
        }
        assertThat(written(cluster, ScopedFailover.class).isEmpty())
                .isEqualTo(stoppedPlainly().contains("orders"));
    }

    @Test
    void aStopBesideALostSourceStillRewinds() {
        partitions("orders", 2, Touch.MIRRORED, FailureCode.SOURCE_UNREACHABLE);
        assertThat(cluster.run("stop", "west", "--yes").out()).contains("salvaged and truncated");
    }

    @Test
    void aTopicThatWasNeverReplicatedIsNotRewound() {
        partitions("orders", 2, Touch.UNTOUCHED, null);
        assertThat(cluster.run("failover", "west", "--yes").out()).contains("not rewound");
        assertThat(stoppedPlainly()).containsExactly("orders", "users");
    }

    @Test
    void untilEveryDaemonIsUpgradedTheFailoverIsPlain() {
        reportRelease("0.7.0", 1);
        assertThat(cluster.run("failover", "west", "--yes").out())
                .contains("daemon 0.7.0 on node 1", "first recover exactly-once applications");
        assertThat(stoppedPlainly()).containsExactly("orders", "users");
    }
}
