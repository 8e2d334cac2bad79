// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.SalvageOrigin;
import io.kmirrord.statemachine.SalvageReason;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.view.CleanerConfigs;
import io.kmirrord.statemachine.view.RecordKey;
import io.kmirrord.statemachine.view.RecordValue;
import io.kmirrord.statemachine.view.StateRecord;
import io.kmirrord.statemachine.view.TombstoneHistory;
import io.kmirrord.statetopic.PartitionProgress;
import io.kmirrord.testkit.mirror.StateValues;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code describe} names what a failover has left behind, on either cluster. */
final class FollowUpsTest extends FailedOverClusters {
    private static final Map<String, String> ORIGINAL =
            Map.of("cleanup.policy", "compact", "max.compaction.lag.ms", "3600000");
    private static final Map<String, String> PAUSED = Map.of(
            "cleanup.policy",
            "compact",
            "min.cleanable.dirty.ratio",
            "1",
            "max.compaction.lag.ms",
            Long.toString(Long.MAX_VALUE),
            "delete.retention.ms",
            "691200000");
    private static final String RESTORE = " --alter --topic orders --add-config max.compaction.lag.ms=3600000"
            + " --delete-config delete.retention.ms,min.cleanable.dirty.ratio`";
    private static final List<String> BOTH = List.of("--cluster east describe west", "--cluster west describe east");

    @BeforeEach
    void pauseAndFailBack() {
        west.connectTo("e:9092", east);
        synced(east, "west", Samples.GENERATION, ORIGINAL);
        run(0, "--cluster east failback west --confirm-loss 12 --active east --yes");
        defineReverse(9, List.of());
        west.state.seed(Samples.heartbeat(1, 1_000));
        east.state.seed(Samples.heartbeat(1, 1_000));
        east.configs.put("orders", PAUSED);
        west.configs.put("orders", PAUSED);
    }

    private static void synced(FakeCluster cluster, String mirror, long generation, Map<String, String> configs) {
        cluster.state.seed(new StateRecord(
                new RecordKey.ConfigSync(mirror, "orders", generation),
                new RecordValue.ConfigSync(1, configs, Map.of(), false, 1)));
    }

    private String describe(String line) {
        FakeCluster.Run run = east.runIn(
                Map.of(NamedCluster.FILE_VARIABLE, dir.resolve("clusters").toString()), line.split(" ", -1));
        return (run.out() + run.err()).replaceAll("\\s+", " ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"east", "dr"})
    void anUnreplayedSalvageIsShownOnBothClusters(String profile) {
        List<String> patterns = List.of("payments.*");
        west.state.seed(new StateRecord(
                new RecordKey.Mirror("east", 10, "op-0"),
                new RecordValue.Mirror(
                        Map.of("source.profile", profile), patterns, List.of(), patterns, "east-id", 1, false, 1, 0)));
        west.state.seed(new StateRecord(
                new RecordKey.Salvage("east", "orders-0/17-7-1"),
                new RecordValue.Salvage(
                        "orders",
                        Samples.id("orders"),
                        0,
                        17,
                        7,
                        SalvageReason.PREPARING,
                        "east-id",
                        100,
                        112,
                        1,
                        12,
                        99,
                        1,
                        1,
                        "host-1",
                        "/f",
                        1,
                        new SalvageOrigin(SalvageOrigin.FAILBACK, 100, 5, STOP_EPOCH))));
        assertThat(BOTH)
                .allSatisfy(
                        line -> assertThat(describe(line))
                                .contains(
                                        "up to 12 records",
                                        "`mirrorctl --cluster west salvage replay east orders-0/17-7-1 --peer east` on host-1"));
    }

    private static void caughtUp(FakeCluster cluster, String mirror) {
        PartitionProgress progress = Samples.progress(mirror, "orders", 0, 131, 131);
        cluster.progress.put(progress.partition(), progress);
    }

    @Test
    void raisedConfigsAreShownOnceTheStandbyHasCaughtUpAndUntilTheyAreRestored() {
        assertThat(BOTH).allSatisfy(line -> assertThat(describe(line)).doesNotContain("kafka-configs.sh"));
        caughtUp(west, "east");
        assertThat(BOTH)
                .allSatisfy(line -> assertThat(describe(line)).contains("compaction of orders is paused", RESTORE));
        east.configs.put("orders", ORIGINAL);
        assertThat(BOTH).allSatisfy(line -> assertThat(describe(line)).doesNotContain("kafka-configs.sh"));
    }

    @Test
    void aLoweredConfigIsShownToo() {
        caughtUp(west, "east");
        Map<String, String> lowered = Map.of("cleanup.policy", "compact", "max.compaction.lag.ms", "60000");
        east.configs.put("orders", lowered);
        west.configs.put("orders", lowered);
        assertThat(BOTH)
                .allSatisfy(line -> assertThat(describe(line))
                        .contains("changed in orders", "--add-config max.compaction.lag.ms=3600000`")
                        .doesNotContain("is paused"));
    }

    @Test
    void aRestoredValueIsNotTakenForALoweredOne() {
        long nowMs = FakeCluster.NOW_MS;
        CleanerConfigs original = new CleanerConfigs(Map.of(), nowMs - 2);
        CleanerConfigs extended = new CleanerConfigs(Map.of("delete.retention.ms", "691200000"), nowMs - 1);
        assertThat(extended.changed(Map.of(), original, nowMs)).isEmpty();
        assertThat(extended.changed(Map.of("delete.retention.ms", "1"), original, nowMs))
                .containsExactly("delete.retention.ms");
        assertThat(new CleanerConfigs(PAUSED, nowMs - 1).changed(ORIGINAL, CleanerConfigs.NONE, nowMs))
                .isEmpty();
    }

    /** West has recorded the raised values at its own stop, and east still has those from before. */
    @Test
    void afterTheSwitchBackTheyAreRestoredOnTheFormerSource() {
        long generation = FakeCluster.NOW_MS + 1;
        CleanerConfigs atStop = CleanerConfigs.of(
                east.state.view(),
                east.state.view().desiredTopic("west", "orders").orElseThrow());
        east.state.seed(
                new StateRecord(
                        new RecordKey.TombstoneHistory("west", "orders", false),
                        TombstoneHistory.NONE.with(
                                new TombstoneHistory.AfterStop(Samples.GENERATION, 0, false, atStop), 1)),
                new StateRecord(
                        new RecordKey.MirrorTopic("west", "orders", generation, 0, "back"),
                        StateValues.topic(Samples.id("orders"), Desired.MIRRORING, false, false, 1)),
                Samples.record("west", "orders", 0, Samples.recorded(StateName.MIRRORING, generation, 1, null, 0, -1)));
        long reverse =
                west.state.view().desiredTopic("east", "orders").orElseThrow().generation();
        west.state.seed(new StateRecord(
                new RecordKey.MirrorTopic("east", "orders", reverse, 1, "back"),
                StateValues.topic(Samples.id("orders"), Desired.STOPPED, false, false, FakeCluster.NOW_MS)));
        synced(west, "east", reverse, PAUSED);
        caughtUp(east, "west");
        assertThat(BOTH).allSatisfy(line -> assertThat(describe(line)).contains(RESTORE));

        west.configs.put("orders", ORIGINAL);
        assertThat(BOTH).allSatisfy(line -> assertThat(describe(line)).doesNotContain("kafka-configs.sh"));
    }
}
