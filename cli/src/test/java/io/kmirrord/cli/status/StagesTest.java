// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.cli.base.command.NamedCluster;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.Json;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.cli.fake.Scene;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.Memory;
import io.kmirrord.statemachine.Position;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statetopic.PartitionProgress;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code list} and {@code describe} name the active cluster, its standby and the next command, on either cluster. */
final class StagesTest {
    private static final long MOVED_MS = FakeCluster.NOW_MS - 600_000;
    private static final String MOVED = "2026-12-01T11:50:00Z";
    private static final Map<String, String> NAMED =
            Map.of(NamedCluster.FILE_VARIABLE, "src/test/resources/east-west.properties");

    private final Scene scene = new Scene(false);
    private final FakeCluster east = scene.east;
    private final FakeCluster west = scene.west;

    @BeforeEach
    void connect() {
        west.connectTo("e:9092", east);
    }

    private String out(FakeCluster cluster, String line) {
        FakeCluster.Run run = cluster.runIn(
                NAMED, ((cluster.equals(east) ? "--cluster east " : "--cluster west ") + line).split(" ", -1));
        assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
        return run.out() + run.err();
    }

    private void defineReverse(Map<String, String> settings) {
        Map<String, String> config = new HashMap<>(Map.of("source.profile", "east"));
        config.putAll(settings);
        west.state.seed(new StateRecord(
                new RecordKey.Mirror("east", 1, "op-0"),
                new RecordValue.Mirror(config, List.of(".*"), List.of(), "east-id", 2, false, 1)));
    }

    private void reverse(String... topics) {
        defineReverse(Map.of());
        for (String topic : topics) {
            west.state.seed(
                    Samples.desired("east", topic, Desired.MIRRORING),
                    Samples.state("east", topic, 0, StateName.MIRRORING, 4));
        }
    }

    /** Stops both topics after a log that ends with the leader epoch {@code lme}. */
    private static void stop(FakeCluster cluster, String mirror, String verb, int lme) {
        cluster.state.seed(new StateRecord(
                new RecordKey.Operation(mirror, verb),
                new RecordValue.Operation(verb, List.of("orders", "payments"), "ann", "host", "0.6.0", MOVED_MS)));
        Recorded stopped = new Recorded(
                new EffectId(Samples.GENERATION, Samples.EPOCH, 99),
                StateName.STOPPED,
                "",
                StateName.STOPPED,
                Memory.beginning(null),
                -1,
                new Position("source", lme, 100, lme + 1, 0),
                lme + 1,
                100,
                null,
                0,
                -1,
                0);
        for (String topic : List.of("orders", "payments")) {
            cluster.state.seed(
                    new StateRecord(
                            new RecordKey.MirrorTopic(mirror, topic, Samples.GENERATION, 9, verb),
                            new RecordValue.MirrorTopic(
                                    Samples.id(topic), Desired.STOPPED, false, false, Map.of(), Map.of(), MOVED_MS)),
                    Samples.record(mirror, topic, 0, stopped));
        }
    }

    private static void lose(FakeCluster cluster) {
        cluster.failOpening(() -> CliError.UNREACHABLE.with("no response"));
    }

    @Test
    void scriptsReadOnlyTheTableOfAList() {
        assertThat(out(east, "list"))
                .contains("mirroring; active: west since 2026-12-01T11:00:00Z; standby: east.", "Next: to confirm");
        assertThat(east.runIn(NAMED, "--cluster", "east", "list").out())
                .matches("MIRROR .* PROBLEM\\Rwest .* MIRRORING \\d+\\R");
        stop(east, "west", "failover", 5);
        assertThat(east.runIn(NAMED, "--cluster", "east", "list").out())
                .matches("MIRROR .* PROBLEM\\Rwest .* STOPPED \\d+\\R");
        assertThat(east.runIn(NAMED, "--cluster", "east", "list", "-o", "json").err())
                .isEmpty();
    }

    @Test
    void aPromotionWithoutItsSourceLeadsToAFailover() {
        Scene disaster = new Scene(true);
        disaster.killSource();
        assertThat(disaster.run("promote west --yes").err()).contains("failover west`");
    }

    @Test
    void describeOpensTheSourceOnce() {
        stop(east, "west", "failover", 5);
        reverse("orders", "payments");
        assertThat(out(east, "describe west")).contains("failed back");
        assertThat(west.openings()).isOne();
    }

    @Test
    void aSourceThatAnotherMirrorHasLostIsNotContacted() {
        stop(east, "west", "failover", 5);
        east.state.seed(
                new StateRecord(
                        new RecordKey.Mirror("other", 1, "op-0"),
                        new RecordValue.Mirror(
                                Map.of("source.profile", "west"), List.of("bids"), List.of(), "west-id", 2, false, 1)),
                Samples.desired("other", "bids", Desired.MIRRORING),
                Samples.state("other", "bids", 0, StateName.MIRRORING, 4));
        east.topics.put("bids", Samples.facts("bids", 1));
        PartitionProgress report = Samples.withoutSource("other", "bids", 0);
        east.progress.put(report.partition(), report);

        assertThat(out(east, "list")).contains("west has not confirmed it");
        assertThat(west.openings()).isZero();

        east.progress.remove(report.partition());
        out(east, "list");
        assertThat(west.openings()).isOne();
    }

    @Test
    void aSourceWhoseStateIsPartlyUnreadableConfirmsNothing() {
        stop(east, "west", "failover", 5);
        west.state.unreadable(3);
        assertThat(out(east, "describe west")).contains("standby: none (last known; west has not confirmed it)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"failover west --yes", "failover west --consistent --yes"})
    void aFailoverLeavesNoStandby(String command) throws IOException {
        Scene disaster = new Scene(command.contains("--consistent"));
        disaster.killSource();
        disaster.run(command);
        disaster.diverge();

        for (String query : List.of("list", "describe west")) {
            FakeCluster.Run run = disaster.run(query);
            assertThat((run.out() + run.err()).replaceAll("\\s+", " "))
                    .contains(
                            "failed over; active: east since 2026-12-01T12:00:00Z; standby: none (last known; west has not confirmed it)",
                            "Next: to make west the standby when it is back, run `mirrorctl --cluster east plan failback west`.")
                    .doesNotContain("is healthy");
        }
        JsonNode mirror = Json.MAPPER
                .readTree(disaster.run("describe west -o json").out())
                .at("/mirrors/0");
        assertThat(mirror.path("health").asText()).isEqualTo("HEALTHY");
        assertThat(mirror.at("/stages/0/stage").asText()).isEqualTo("FAILED_OVER");
        assertThat(mirror.at("/stages/0/confirmed").asBoolean(true)).isFalse();
    }

    @Test
    void aReturnedSourceWithoutAStateTopicConfirmsThatThereIsNoStandby() {
        stop(east, "west", "failover", 5);
        west.removeStateTopic();

        assertThat(out(east, "describe west"))
                .startsWith("mirror west is failed over, without a standby")
                .contains("Stage: failed over; active: east since " + MOVED + "; standby: none.");
        assertThat(west.createAsked()).isFalse();
    }

    @Test
    void bothClustersNameTheSwitchBackAfterAFailback() {
        stop(east, "west", "failover", 5);
        reverse("orders", "payments");

        assertThat(List.of(out(east, "describe west"), out(west, "describe east"), out(west, "list")))
                .allSatisfy(
                        text -> assertThat(text)
                                .contains(
                                        "failed back; active: east since " + MOVED + "; standby: west.",
                                        "Next: to move the applications back to west, run `mirrorctl --cluster west plan switchover east`."));
    }

    @Test
    void aPrefixNeedsAPromotionToMoveBack() {
        stop(east, "west", "failover", 5);
        reverse("orders", "payments");
        defineReverse(Map.of("source.topic.prefix", "west."));

        assertThat(out(east, "describe west")).contains("run `mirrorctl --cluster west plan promote east`");
    }

    @Test
    void aProfileOfAnotherNameNeedsThePeer() {
        stop(east, "west", "failover", 5);
        reverse("orders", "payments");
        defineReverse(Map.of("source.profile", "dr"));

        assertThat(out(east, "describe west")).contains("`mirrorctl --cluster west plan switchover east --peer east`");
    }

    @ParameterizedTest
    @ValueSource(strings = {"source.profile=dr", "source.bootstrap.servers=e:9092"})
    void aCommandWithoutThePeerFindsTheSourceByItsId(String source) {
        stop(east, "west", "failover", 5);
        reverse("orders", "payments");
        String[] setting = source.split("=", 2);
        west.state.seed(new StateRecord(
                new RecordKey.Mirror("east", 2, "op-1"),
                new RecordValue.Mirror(
                        Map.of(setting[0], setting[1]), List.of(".*"), List.of(), "east-id", 2, false, 1)));
        assertThat(out(west, "plan failback east")).isEqualTo(out(west, "plan failback east --peer east"));
    }

    @Test
    void unnamedClustersMustBeNamedFirst() {
        stop(east, "west", "failover", 5);

        assertThat(east.runIn(
                                Map.of(NamedCluster.FILE_VARIABLE, "no-such-file"),
                                "--bootstrap-server=e:9092",
                                "describe")
                        .out())
                .contains("active: this cluster", "name both clusters in clusters.properties, and run");
    }

    @Test
    void theDirectionOfTheOlderMirrorTellsASwitchBackFromAMigration() {
        defineReverse(Map.of());
        stop(west, "east", "switchover", 5);
        assertThat(List.of(out(east, "describe west"), out(west, "describe east")))
                .allSatisfy(text -> assertThat(text)
                        .contains(
                                "Stage: switched back; active: west since " + MOVED + "; standby: east.",
                                "run `mirrorctl --cluster east check west`"));
    }

    @Test
    void aSwitchoverIsAMigrationWithAStandby() {
        stop(east, "west", "switchover", 5);
        reverse("orders", "payments");

        assertThat(out(east, "describe west"))
                .contains("migrated; active: east since " + MOVED + "; standby: west.", "--cluster west check east`");
    }

    @Test
    void aReturnedClusterIsOnlyLastKnownToBeActiveUntilItsPeerResponds() {
        defineReverse(Map.of());
        stop(west, "east", "switchover", 5);
        stop(east, "west", "failover", 6);

        assertThat(out(west, "describe east"))
                .contains(
                        "failed over; active: east since " + MOVED + "; standby: none.",
                        "to make west the standby, run `mirrorctl --cluster east plan failback west`");

        lose(east);
        assertThat(out(west, "describe east"))
                .contains("active: west since " + MOVED + "; standby: unknown (last known; east has not confirmed it)")
                .doesNotContain("failback");
    }

    @Test
    void topicsOfOneMirrorCanBeAtDifferentStages() {
        List.of("audit", "users", "views").forEach(scene::mirrored);
        out(east, "promote west --topics audit --yes");
        out(east, "stop west --topics views --yes");
        out(east, "failover west --topics users --yes");
        out(east, "failover west --drill --topics payments --yes");

        assertThat(out(east, "describe west"))
                .containsSubsequence(
                        "Stage (payments): drill; active: west",
                        "Stage (users): failed over; active: east",
                        "Stage (audit): migrated; active: east",
                        "Stage (views): stopped since",
                        "Stage (orders): mirroring; active: west",
                        "Next: when the drill is over, run `mirrorctl --cluster east end-drill west`.",
                        "run `mirrorctl --cluster east plan failback west --topics users`.");

        out(east, "failover west --yes");
        assertThat(out(east, "describe west"))
                .contains(
                        "Stage (orders, payments, users): failed over",
                        "Stage (audit): migrated",
                        "Stage (views): stopped");
    }

    @Test
    void aDrillIsEndedBeforeAFailover() {
        out(east, "failover west --drill --topics payments --yes");
        scene.killSource();

        assertThat(out(east, "describe west"))
                .containsSubsequence(
                        "Next: before a failover, run `mirrorctl --cluster east end-drill west`.",
                        "Next: to preview a failover");
    }

    @Test
    void aDeletedTopicNeedsNoFailback() {
        stop(east, "west", "failover", 5);
        reverse("orders");
        assertThat(out(east, "describe west")).contains("Stage (payments): failed over");

        east.topics.remove("payments");
        assertThat(out(east, "describe west")).contains("Stage: failed back").doesNotContain("plan failback");
    }
}
