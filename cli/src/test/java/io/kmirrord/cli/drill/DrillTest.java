// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.truncation.Obstacle;
import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.io.Json;
import io.kmirrord.cli.base.io.Sizes;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.cli.fake.VerbFixture;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Rejection;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.model.view.TombstoneHistory;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.Memory;
import io.kmirrord.statemachine.Position;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.RefusalCode;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.testkit.mirror.StateValues;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Drills of the mirror west, whose patterns match the topics orders and users. */
final class DrillTest {
    private static final List<String> PATTERNS = List.of("ord.*", "use.*");

    private final FakeCluster cluster = VerbFixture.west();
    private final StateView view = cluster.state.view();

    @BeforeEach
    void followPatterns() {
        cluster.state.seed(definition(PATTERNS, PATTERNS));
        VerbFixture.obey(cluster, StateName.STOPPED);
    }

    private StateRecord definition(List<String> includes, List<String> started) {
        return new StateRecord(
                new RecordKey.Mirror("west", view.revision("west") + 1, "daemon"),
                new RecordValue.Mirror(
                        Map.of("source.profile", "west"), includes, List.of(), started, "west-id", 1, false, 1, 0));
    }

    /** Grants starts as a coordinator does for a stopped mirror: the names replace the started patterns. */
    private void grantStarts() {
        cluster.state.react(record -> {
            if (!(record.key() instanceof RecordKey.Request key
                    && record.value() instanceof DaemonRequest.TopicStart request)) {
                return List.of();
            }
            List<StateRecord> records = new ArrayList<>();
            if (request instanceof DaemonRequest.StartRequest start) {
                records.add(definition(
                        Stream.concat(PATTERNS.stream(), start.includes().stream())
                                .toList(),
                        start.includes()));
                start.includes().forEach(topic -> records.addAll(started(topic, start.generation())));
            }
            records.add(new StateRecord(
                    new RecordKey.RequestOutcome("west", key.requestId()),
                    new RecordValue.Outcome(true, "5 records", 1, FakeCluster.NOW_MS, Map.of())));
            return records;
        });
    }

    private static List<StateRecord> started(String topic, long generation) {
        List<StateRecord> records = new ArrayList<>(List.of(new StateRecord(
                new RecordKey.MirrorTopic("west", topic, generation, 0, "daemon"),
                StateValues.topic(Samples.id(topic), Desired.MIRRORING, false, false, 1))));
        for (int partition = 0; partition < (topic.equals("orders") ? 2 : 1); partition++) {
            records.add(Samples.record(
                    "west", topic, partition, Samples.recorded(StateName.MIRRORING, generation, 1, null, 0, -1)));
        }
        return records;
    }

    private String run(int exitCode, String line) {
        FakeCluster.Run run = cluster.run(line.split(" ", -1));
        assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(exitCode);
        return run.out() + run.err();
    }

    private List<String> findings() throws IOException {
        return Json.MAPPER.readTree(cluster.run("list", "-o", "json").out()).findValuesAsText("code");
    }

    private void assertRestored() {
        assertThat(view.drills("west")).isEmpty();
        assertThat(view.mirror("west").orElseThrow().includes()).isEqualTo(PATTERNS);
        assertThat(view.mirror("west").orElseThrow().started()).isEqualTo(PATTERNS);
    }

    private void loseSource() {
        cluster.state.react(record -> {
            if (record.key() instanceof RecordKey.Request key && record.value() != null) {
                Rejection rejection = new Rejection(RefusalCode.SOURCE_UNREACHABLE.name(), Map.of());
                return List.of(new StateRecord(
                        new RecordKey.RequestOutcome("west", key.requestId()),
                        new RecordValue.Outcome(false, "no source", 1, FakeCluster.NOW_MS, rejection.details())));
            }
            return record.key() instanceof RecordKey.MirrorTopic key
                    ? started(key.topic(), key.generation()).stream().skip(1).toList()
                    : List.of();
        });
    }

    @Test
    void aDrillEndsWithoutItsSource() {
        run(ExitCode.OK, "failover west --drill");
        assertThat(run(ExitCode.OK, "plan failover west")).contains("`mirrorctl end-drill west`");
        loseSource();
        cluster.liveGroups = null;
        assertThat(run(ExitCode.OK, "end-drill west --yes"))
                .contains("`mirrorctl failover west`", "the active groups cannot be listed");
        assertRestored();
    }

    @Test
    void onlyALogThatHadRecordsAtTheStopNeedsConsentToBeEmptied() {
        run(ExitCode.OK, "failover west --drill --topics users");
        cluster.state.seed(new StateRecord(
                new RecordKey.TombstoneHistory("west", "users", true),
                new TombstoneHistory(86_400_000, List.of(), 0, null, 1)));
        cluster.obstacle = new Obstacle(Obstacle.Kind.FROM_SCRATCH, "broker 2 has compacted it");
        grantStarts();

        stopUsersAtEpoch(3, 21);
        assertThat(run(ExitCode.REFUSED, "end-drill west --yes")).contains("--overwrite-local");
        stopUsersAtEpoch(-1, 22);
        run(ExitCode.OK, "end-drill west --yes");
    }

    private void stopUsersAtEpoch(int lme, int step) {
        long generation = Objects.requireNonNull(
                        MirrorSnapshot.of(view, "west").topics().get("users"))
                .generation();
        EffectId id = Samples.recorded(StateName.STOPPED, generation, step, null, 0, -1)
                .id();
        Position stop = new Position("west-id", lme, 5, 1 << 20, FakeCluster.NOW_MS);
        cluster.state.seed(Samples.record(
                "west",
                "users",
                0,
                new Recorded(
                        id,
                        StateName.STOPPED,
                        "",
                        StateName.STOPPED,
                        Memory.beginning(null),
                        -1,
                        stop,
                        -1,
                        -1,
                        null,
                        0,
                        -1,
                        5)));
    }

    @Test
    void aReplicationFromScratchNeedsConsentAndSpace() {
        run(ExitCode.OK, "failover west --drill --topics users");
        cluster.state.seed(new StateRecord(
                new RecordKey.TombstoneHistory("west", "users", true), new TombstoneHistory(1, List.of(), 0, null, 1)));
        cluster.sizes.put(new TopicPartition("users", 0), 5L << 30);
        VerbFixture.upgradeDaemons(cluster, 1L << 30);
        grantStarts();

        assertThat(run(ExitCode.REFUSED, "end-drill west --yes"))
                .contains("users (" + Sizes.text(5L << 30) + ")", "--overwrite-local");
        assertThat(run(ExitCode.REFUSED, "end-drill west --yes --overwrite-local"))
                .contains(
                        "and has " + Sizes.text(1L << 30), "`mirrorctl config west --set salvage.scope=unreplicated`");
        run(ExitCode.OK, "config west --set salvage.scope=unreplicated");
        run(ExitCode.OK, "end-drill west --yes --overwrite-local");
    }

    @Test
    void aDrillIsRecordedAndOneCommandRestoresTheMirror() throws IOException {
        assertThat(run(ExitCode.OK, "failover west --drill")).contains("mirrorctl end-drill west");
        assertThat(view.drilled("west")).containsExactly("orders", "users");
        assertThat(findings()).containsExactly("DRILL_RUNNING");
        assertThat(run(ExitCode.OK, "history west")).contains("failover --drill west");
        grantStarts();
        run(ExitCode.OK, "end-drill west");
        assertRestored();
        assertThat(findings()).doesNotContain("DRILL_RUNNING");
    }

    @Test
    void aRealFailoverIsNeverPartOfADrill() {
        run(ExitCode.OK, "failover west --topics users");
        assertThat(run(ExitCode.REFUSED, "end-drill west --yes")).contains(CliError.NO_DRILL.number());
        run(ExitCode.OK, "failover west --drill");
        assertThat(view.drilled("west")).containsExactly("orders");
        grantStarts();
        assertThat(run(ExitCode.REFUSED, "end-drill west --yes --topics users")).contains(CliError.NO_DRILL.number());
        run(ExitCode.OK, "end-drill west --yes --topics .*");
        assertThat(view.desired("west", "users").orElseThrow().state()).isEqualTo(Desired.STOPPED);
        assertThat(view.desired("west", "orders").orElseThrow().state()).isEqualTo(Desired.MIRRORING);
    }

    @Test
    void aDisasterDuringADrillMakesItARealFailover() {
        run(ExitCode.OK, "failover west --drill --topics orders");
        cluster.type("no");
        assertThat(run(ExitCode.REFUSED, "failover west --topics orders")).contains("turns the drill of orders");
        assertThat(view.drilled("west")).containsExactly("orders");
        run(ExitCode.OK, "failover west --yes");
        assertThat(view.drills("west")).isEmpty();
        run(ExitCode.REFUSED, "end-drill west --yes");
    }

    @Test
    void theMarkOfADrillThatNeverStoppedDoesNotApplyToALaterStop() {
        cluster.state.seed(new StateRecord(
                new RecordKey.Drill("west", "orders"), new RecordValue.Drill(Samples.GENERATION, PATTERNS, 1)));
        assertThat(view.drilled("west")).isEmpty();
        run(ExitCode.OK, "stop west --yes");
        assertThat(view.drills("west")).isEmpty();
    }

    @Test
    void anInterruptedEndIsCompletedByTheSameCommand() {
        run(ExitCode.OK, "failover west --drill");
        grantStarts();
        cluster.state.lose(record -> record.key() instanceof RecordKey.Mirror);
        run(ExitCode.UNREACHABLE, "end-drill west --yes");
        cluster.state.lose(record -> false);
        run(ExitCode.OK, "end-drill west --yes");
        assertThat(view.drills("west")).isEmpty();
        assertThat(view.mirror("west").orElseThrow().started()).containsAll(PATTERNS);
    }

    @Test
    void nothingIsTruncatedWithoutConfirmation() {
        run(ExitCode.OK, "failover west --drill");
        grantStarts();
        assertThat(run(ExitCode.OK, "end-drill west --dry-run")).contains("5 records");
        cluster.type(null);
        assertThat(run(ExitCode.REFUSED, "end-drill west")).contains(CliError.NOT_AGREED.number());
        assertThat(view.drilled("west")).containsExactly("orders", "users");
    }
}
