// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.codec.Decoded.Known;
import io.kmirrord.model.verify.CopyDifference;
import io.kmirrord.model.verify.VerifyPass;
import io.kmirrord.model.view.Acl;
import io.kmirrord.model.view.CleanerConfigs;
import io.kmirrord.model.view.ConfigDrift;
import io.kmirrord.model.view.ConfigOrigins;
import io.kmirrord.model.view.CutOwed;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.DrillEnd;
import io.kmirrord.model.view.DrillOffsets;
import io.kmirrord.model.view.Hop;
import io.kmirrord.model.view.JournalStart;
import io.kmirrord.model.view.MarkDelivery;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.ReplicaOrder;
import io.kmirrord.model.view.RpoLimit;
import io.kmirrord.model.view.RpoPolicy;
import io.kmirrord.model.view.RpoProof;
import io.kmirrord.model.view.RpoReport;
import io.kmirrord.model.view.Shrink;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.SyncedGroup;
import io.kmirrord.model.view.Takeover;
import io.kmirrord.model.view.TombstoneHistory;
import io.kmirrord.model.view.TransactionUse;
import io.kmirrord.statemachine.Anchor;
import io.kmirrord.statemachine.Continuity;
import io.kmirrord.statemachine.Cuts;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.Gaps;
import io.kmirrord.statemachine.Memory;
import io.kmirrord.statemachine.OffsetGaps;
import io.kmirrord.statemachine.Position;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.SalvageOrigin;
import io.kmirrord.statemachine.SalvageReason;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.Touch;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statemachine.decision.PlannedCut;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class StateCodecTest {
    private static final Path GOLDEN = Path.of("src/test/resources/io/kmirrord/model/codec/records.jsonl");
    private static final UUID TOPIC = UUID.fromString("01234567-89ab-cdef-0123-456789abcdef");
    private final StateCodec codec = new StateCodec();

    private static List<StateRecord> everyType() {
        Memory memory = new Memory(
                Touch.CUT,
                "cluster-a",
                new Position("cluster-a", 5, 60, 1 << 20, 900),
                new PlannedCut(60, false, 7, 1 << 20),
                2,
                1_000,
                4,
                new Gaps(2, 150, 60, 100),
                1,
                new Cuts(
                        5,
                        70,
                        9_000,
                        List.of(new Cuts.Cut(new EffectId(3, 12, 5), SalvageReason.PREPARING, 60, 80, 18, 1_234))),
                3_000,
                50,
                55,
                58,
                new Anchor(70, 58, 6),
                59,
                9,
                new OffsetGaps(List.of(new OffsetGaps.Range(20, 1_020)), 2_000),
                new Continuity(new Continuity.Proof(60, 5, 12), 2_500, 40),
                false);
        Recorded failed = new Recorded(
                new EffectId(3, 12, 7),
                StateName.FAILED,
                "",
                StateName.PREPARING,
                memory,
                -1,
                null,
                -1,
                -1,
                new Failure(FailureCode.REPLICAS_LAG, "broker 3 ends at 70; the cut is at 60"),
                2,
                5_000,
                4_000);
        Recorded stopping = new Recorded(
                new EffectId(3, 1 << 20, 9),
                StateName.STOPPING,
                "MARKING",
                StateName.STOPPING,
                Memory.beginning(null),
                -1,
                new Position("cluster-a", -1, 0, 1 << 20, 0),
                1 << 20,
                61,
                null,
                0,
                -1,
                4_500);
        return List.of(
                new StateRecord(new RecordKey.Magic(), new RecordValue.Magic("kmirrord", 1)),
                new StateRecord(
                        new RecordKey.Mirror("west", 2, "op-1"),
                        new RecordValue.Mirror(
                                Map.of("bootstrap.servers", "a:9092", "on.gap", "fail"),
                                List.of("orders.*"),
                                List.of("orders.tmp"),
                                "cluster-a",
                                17,
                                false,
                                1_000)),
                new StateRecord(
                        new RecordKey.MirrorTopic("west", "orders", 17, 1, "op-2"),
                        new RecordValue.MirrorTopic(
                                TOPIC, Desired.MIRRORING, true, false, Map.of(0, 1_200L), Map.of(1, 700L), 1_000)),
                new StateRecord(
                        new RecordKey.MirrorPartitionState("west", TOPIC, 0, 3, 12),
                        new RecordValue.MirrorPartitionState("orders", failed)),
                new StateRecord(
                        new RecordKey.MirrorPartitionState("west", TOPIC, 1, 3, 1 << 20),
                        new RecordValue.MirrorPartitionState("orders", stopping)),
                new StateRecord(new RecordKey.Request("west", "r-1"), new DaemonRequest.FormerRequest(9_000)),
                new StateRecord(
                        new RecordKey.Request("west", "r-5"),
                        new DaemonRequest.StartRequest(
                                List.of("orders", "pay.*"), List.of("pay-tmp"), 17, true, false, 5_001, 1_700, 9)),
                new StateRecord(
                        new RecordKey.Request("west", "r-3"),
                        new DaemonRequest.CheckRequest(
                                3, Map.of("source.profile", "west"), List.of("orders"), List.of(), 9_000, true)),
                new StateRecord(
                        new RecordKey.Request("west", "r-11"),
                        new DaemonRequest.StartPreview(
                                new DaemonRequest.StartRequest(
                                        List.of("orders"),
                                        List.of(),
                                        18,
                                        false,
                                        false,
                                        0,
                                        DaemonRequest.StartRequest.EARLIEST,
                                        9_000),
                                9_000)),
                new StateRecord(
                        new RecordKey.RequestOutcome("west", "r-1"),
                        new RecordValue.Outcome(true, "created", 4, 2_000, Map.of("partitions", "6"))),
                new StateRecord(
                        new RecordKey.Operation("west", "op-2"),
                        new RecordValue.Operation("start", List.of("orders"), "User:ops", "bastion", "0.1.0", 1_000)),
                new StateRecord(
                        new RecordKey.OperationOutcome("west", "op-2"),
                        new RecordValue.Outcome(false, "topic is in mirror east", -1, 2_000, Map.of())),
                new StateRecord(
                        new RecordKey.Heartbeat(4), new RecordValue.Heartbeat(77, "host-4", "0.1.0", true, 2_000, "")),
                new StateRecord(new RecordKey.Heartbeat(5), null),
                new StateRecord(new RecordKey.RestoredFrom(TOPIC), new RecordValue.RestoredFrom(3_000)),
                new StateRecord(
                        new RecordKey.Salvage("west", "orders-0/17-12-7"),
                        new RecordValue.Salvage(
                                "orders",
                                TOPIC,
                                0,
                                17,
                                12,
                                SalvageReason.PREPARING,
                                "cluster-a",
                                60,
                                80,
                                2,
                                18,
                                1_234,
                                0xfedc_ba98L,
                                4,
                                "host-4",
                                "/var/lib/kmirrord/salvage/west/orders-0/17-12-7.log",
                                2_500,
                                SalvageOrigin.NONE)),
                new StateRecord(
                        new RecordKey.Request("west", "r-7"),
                        new DaemonRequest.SalvagePruneRequest(4, List.of("orders-0/17-12-7"), 9_000)),
                new StateRecord(
                        new RecordKey.Lineage("west", "orders"),
                        new RecordValue.Lineage(List.of(new Hop("south", "cluster-c")), 2_650)),
                new StateRecord(
                        new RecordKey.GroupSync("west", "orders", 17),
                        new RecordValue.GroupSync(
                                5,
                                List.of(0, 1),
                                List.of("orders-0/17-12-7"),
                                List.of(new CutOwed("g", 0, 60, 90)),
                                List.of("h"),
                                List.of(new SyncedGroup(
                                        "g", SyncedGroup.Origin.SYNC, false, "5f0c2b7e91d43a68", 2_590)),
                                2_600,
                                List.of(),
                                Map.of())),
                new StateRecord(
                        new RecordKey.ConfigSync("west", "orders", 17),
                        new RecordValue.ConfigSync(
                                3,
                                Map.of("retention.ms", "604800000"),
                                Map.of(
                                        "retention.ms", new Shrink("1000", 2_650),
                                        "retention.bytes", new Shrink(null, 2_640)),
                                false,
                                2_660,
                                new ConfigOrigins(
                                        true,
                                        Map.of(),
                                        new ConfigOrigins.Reversal(
                                                Map.of("flush.ms", "9"), false, Map.of("flush.ms", "9"))),
                                new ConfigDrift(
                                        Map.of("cleanup.policy", "delete"),
                                        List.of(new ConfigDrift.Removal("cleanup.policy", "compact", true, 2_655))))),
                new StateRecord(
                        new RecordKey.AclSync("west", 17, "TOPIC", "PREFIXED", "orders-"),
                        new RecordValue.AclSync(
                                2,
                                List.of(new Acl("User:app", "*", "READ", "ALLOW")),
                                2_670,
                                Map.of("User:app", 2_665L))),
                new StateRecord(
                        new RecordKey.SyncReport("west", "groups", 4),
                        new RecordValue.SyncReport(
                                List.of(new Skipped("group", "g", "GROUP_ACTIVE", "it has members")),
                                Map.of("GROUP_ACTIVE", 1),
                                2_700)),
                new StateRecord(new RecordKey.Request("west", "r-10"), new DaemonRequest.SyncRequest(9_000)),
                new StateRecord(
                        new RecordKey.ShareGroupSync("west", "orders", 17),
                        new RecordValue.GroupSync(
                                1, List.of(0), List.of(), List.of(), List.of(), List.of(), 2_600, List.of(), Map.of())),
                new StateRecord(
                        new RecordKey.Request("west", "r-11"),
                        new DaemonRequest.DiffRequest(List.of("orders.*"), List.of("topics", "quotas"), 9_000)),
                new StateRecord(
                        new RecordKey.Request("west", "r-13"),
                        new DaemonRequest.SurveyRequest(List.of("orders.*"), 9_000)),
                new StateRecord(new RecordKey.Request("west", "r-ready"), new DaemonRequest.ReadinessRequest(9_000)),
                new StateRecord(
                        new RecordKey.Request("west", "r-consistent"),
                        new DaemonRequest.ConsistentFailover(List.of("orders.*"), true, 9_000)),
                new StateRecord(
                        new RecordKey.Request("west", "r-scoped"),
                        new DaemonRequest.ScopedFailover(List.of("orders.*"), List.of("orders-eu"), -1, false, 9_000)),
                new StateRecord(
                        new RecordKey.Request("west", "r-14"),
                        new DaemonRequest.PromotionCheck(List.of("orders.*"), 10_000, -1, 9_000, true)),
                new StateRecord(
                        new RecordKey.Request("west", "r-15"),
                        new DaemonRequest.SwitchoverCheck(List.of("orders.*"), true, false, -1, 9_000)),
                new StateRecord(
                        new RecordKey.Request("west", "r-16"),
                        new DaemonRequest.HoldRequest(
                                2,
                                List.of(new UUID(1, 2)),
                                "v1;7;CLOSED;9000;west;east-id",
                                List.of("EXTERNAL"),
                                false,
                                9_000)),
                new StateRecord(
                        new RecordKey.Request("west", "r-12"),
                        new DaemonRequest.VerifyRequest(List.of("orders.*"), 50_000_000, 2_750, 9_000)),
                new StateRecord(
                        new RecordKey.Verification("west", TOPIC, 3),
                        new RecordValue.Verification(
                                "orders",
                                VerifyPass.begin(17, 2_000)
                                        .within(60, 90)
                                        .advanced(90, 4_096, 7, List.of(new CopyDifference(4, 70, 79, "missing")))
                                        .ended(2_100),
                                VerifyPass.begin(17, 2_750).hindered("the source does not answer"),
                                2_000,
                                2_800)),
                new StateRecord(
                        new RecordKey.Verification("west", TOPIC, 4),
                        new RecordValue.Verification("orders", null, null, 0, 2_800)),
                new StateRecord(
                        new RecordKey.Drill("west", "orders"), new RecordValue.Drill(17, List.of("orders.*"), 4_000)),
                new StateRecord(
                        new RecordKey.Takeover("west", "orders"),
                        new Takeover(17, Takeover.Verdict.CLOSE, 1, 4_000, 3_000)),
                new StateRecord(
                        new RecordKey.Request("west", "probe-1"),
                        new DaemonRequest.LeaderProbe(2, List.of(new UUID(1, 2)), 9)),
                new StateRecord(new RecordKey.DrillEnd("west", "orders"), new DrillEnd(18, 1 << 20, true, null, 4_000)),
                new StateRecord(
                        new RecordKey.DrillOffsets("west", "orders", 3, false),
                        new DrillOffsets(1 << 20, List.of(new DrillOffsets.Saved("billing", 4, 2, "")), true, 4_000)),
                new StateRecord(
                        new RecordKey.TombstoneHistory("west", "orders", false),
                        new TombstoneHistory(
                                9_000,
                                List.of(new TombstoneHistory.Period(1_000, 3_000)),
                                3_500,
                                new TombstoneHistory.AfterStop(
                                        17,
                                        2_000,
                                        true,
                                        new CleanerConfigs(Map.of("delete.retention.ms", "1000"), 2_000)),
                                4_000)),
                new StateRecord(
                        new RecordKey.RpoLimit("west", "orders"), new RpoLimit(new UUID(1, 2), 17, 5, 60_000, 0, true)),
                new StateRecord(
                        new RecordKey.ReplicaOrder(new UUID(1, 2), 3),
                        new ReplicaOrder("orders", List.of(1, 2, 3), List.of(2, 1, 3), List.of(3, 2, 1), 4_000)),
                new StateRecord(
                        new RecordKey.RpoReport(2, true),
                        new RpoReport(List.of(new RpoReport.Alarm("west", "orders", true)), List.of())),
                new StateRecord(
                        new RecordKey.Request("west", "rpo-1"),
                        new DaemonRequest.RpoRequest(2, List.of(new UUID(1, 2)), "v1;5;RELEASED;5000;west;east;", 9)),
                new StateRecord(new RecordKey.Request("west", "rpo-2"), new DaemonRequest.RpoProbe(2, 9)),
                new StateRecord(
                        new RecordKey.Request("west", "check-1"),
                        new DaemonRequest.WriteCheck(2, Map.of(new UUID(1, 2), Map.of(3, 1_200L)), 9)),
                new StateRecord(
                        new RecordKey.Request("west", "replay-1"),
                        new DaemonRequest.RestrictRecovered(2, "orders", "User:recovery", 9)),
                new StateRecord(new RecordKey.Request("west", "rpo-3"), new DaemonRequest.RpoCheck(2, 5, true, 9)),
                new StateRecord(
                        new RecordKey.TransactionUse("west", "orders"), new TransactionUse(5, true, "input", 9)),
                new StateRecord(new RecordKey.MarkDelivery("west", "orders"), new MarkDelivery("kafka-go", 9)),
                new StateRecord(new RecordKey.JournalStart("west"), new JournalStart(5, 9)),
                new RpoPolicy(List.of(new RpoPolicy.Rule("pay.*", 60_000, 600_000))).record("west"),
                new StateRecord(
                        new RecordKey.RpoProof("west", 2),
                        new RpoProof(Map.of("orders", new RpoProof.Topic(5, 2, List.of(1), 0)))));
    }

    private String line(StateRecord record) {
        byte[] value = codec.encode(record.value());
        return text(codec.encode(record.key())) + " " + (value == null ? "null" : text(value));
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void everyTypeIsWrittenAsInTheGoldenFile() throws IOException {
        List<String> lines = everyType().stream().map(this::line).toList();
        if (Boolean.getBoolean("golden.update")) {
            Files.createDirectories(GOLDEN.getParent());
            Files.write(GOLDEN, lines);
        }
        assertThat(lines).isEqualTo(Files.readAllLines(GOLDEN));
        assertThat(everyType().stream()
                        .map(StateRecord::value)
                        .filter(Objects::nonNull)
                        .map(value -> value.getClass().getSimpleName())
                        .distinct()
                        .sorted())
                .as("every type is in the golden file")
                .containsExactlyElementsOf(StateCodec.valueTypes().toList());
    }

    @Test
    void everyTypeOfTheGoldenFileIsRead() throws IOException {
        List<StateRecord> expected = everyType();
        List<String> lines = Files.readAllLines(GOLDEN);
        for (int i = 0; i < lines.size(); i++) {
            int split = lines.get(i).indexOf("} ") + 1;
            String value = lines.get(i).substring(split + 1);
            Decoded decoded =
                    codec.decode(bytes(lines.get(i).substring(0, split)), value.equals("null") ? null : bytes(value));
            assertThat(decoded).isEqualTo(new Known(expected.get(i)));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"TopicRequest", "FenceRequest", "EpochRequest", "ProducerIdRequest"})
    void anObsoleteRequestIsReadSoThatItCanBeDeleted(String type) {
        byte[] key = codec.encode(new RecordKey.Request("west", "1.5.7"));
        String value = "{\"type\":\"" + type + "\",\"v\":1,\"topic\":\"orders\",\"expiresMs\":9000}";
        assertThat(codec.decode(key, value.getBytes(StandardCharsets.UTF_8)))
                .isEqualTo(new Decoded.Known(new StateRecord(
                        new RecordKey.Request("west", "1.5.7"), new DaemonRequest.FormerRequest(9_000))));
    }

    @Test
    void aFailureThatWasRenamedIsReadByItsNewName() throws IOException {
        String line = Files.readAllLines(GOLDEN).stream()
                .filter(each -> each.contains("REPLICAS_LAG"))
                .findFirst()
                .orElseThrow();
        int space = line.indexOf("} {") + 1;
        byte[] key = line.substring(0, space).getBytes(StandardCharsets.UTF_8);
        byte[] value = line.substring(space + 1)
                .replace("REPLICAS_LAG", "CONTROLLER_UNSERVED")
                .getBytes(StandardCharsets.UTF_8);
        assertThat(codec.decode(key, value))
                .isInstanceOfSatisfying(
                        Decoded.Known.class,
                        known -> assertThat(((RecordValue.MirrorPartitionState) Objects.requireNonNull(
                                                known.record().value()))
                                        .state()
                                        .failure())
                                .isEqualTo(new Failure(
                                        FailureCode.BRIDGE_UNAVAILABLE, "broker 3 ends at 70; the cut is at 60")));
    }

    @Test
    void fieldsOfANewerReleaseAreIgnored() {
        String value = "{\"type\":\"Heartbeat\",\"v\":1,\"beat\":1,\"host\":\"h\",\"daemonVersion\":\"9\","
                + "\"bridgeLinked\":true,\"atMs\":5,\"mood\":{\"good\":[1,2]}}";
        assertThat(codec.decode(bytes("{\"type\":\"Heartbeat\",\"v\":1,\"nodeId\":4}"), bytes(value)))
                .isEqualTo(new Known(new StateRecord(
                        new RecordKey.Heartbeat(4), new RecordValue.Heartbeat(1, "h", "9", true, 5, ""))));
    }

    @Test
    void aStateWithoutTheLaterMemoryFieldsIsRead() throws IOException {
        String line = Files.readAllLines(GOLDEN).get(4);
        int split = line.indexOf("} ") + 1;
        String value = line.substring(split + 1);
        String older = value.replace(
                ",\"gaps\":{\"count\":0,\"offsets\":0,\"from\":-1,\"to\":-1},\"failedRevision\":-1,\"cuts\":{\"count\":0,\"records\":0,\"bytes\":0,\"newest\":[],\"stoppedEnd\":0},\"heldSinceMs\":0,\"heldStart\":0",
                "");
        assertThat(older).isNotEqualTo(value);
        assertThat(codec.decode(bytes(line.substring(0, split)), bytes(older)))
                .isEqualTo(new Known(everyType().get(4)));
    }

    @Test
    void aGroupSyncWithoutTheNewerFieldsIsReadAndOrderedBeforeLaterOnes() {
        String key = "{\"type\":\"GroupSync\",\"v\":1,\"mirror\":\"west\",\"topic\":\"orders\",\"generation\":17}";
        String older = "{\"type\":\"GroupSync\",\"v\":1,\"partitions\":[0,1],"
                + "\"cutsFollowed\":[\"orders-0/17-12-7\"],\"atMs\":2600}";
        List<String> cuts = List.of("orders-0/17-12-7");
        RecordValue.GroupSync read = new RecordValue.GroupSync(
                3, List.of(0, 1), cuts, List.of(), List.of(), List.of(), 2_600, List.of(), Map.of());
        assertThat(codec.decode(bytes(key), bytes(older)))
                .isEqualTo(new Known(new StateRecord(new RecordKey.GroupSync("west", "orders", 17), read)));
    }

    /** Such a mirror followed all of its patterns, and continues to; one that was never started follows none. */
    @Test
    void aMirrorOfAnEarlierReleaseKeepsFollowingItsPatterns() throws IOException {
        String line = Files.readAllLines(GOLDEN).get(1);
        int split = line.indexOf("} ") + 1;
        String older = line.substring(split + 1).replace(",\"started\":[\"orders.*\"]", "");
        assertThat(older).doesNotContain("started");
        assertThat(codec.decode(bytes(line.substring(0, split)), bytes(older)))
                .isEqualTo(new Known(everyType().get(1)));
        String fresh = older.replace("\"cluster-a\"", "null");
        RecordValue.Mirror read =
                (RecordValue.Mirror) ((Known) codec.decode(bytes(line.substring(0, split)), bytes(fresh)))
                        .record()
                        .value();
        assertThat(read).isNotNull().extracting(RecordValue.Mirror::started).isEqualTo(List.of());
    }
}
