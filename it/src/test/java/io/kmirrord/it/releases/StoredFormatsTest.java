// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kmirrord.bridge.hold.Hold;
import io.kmirrord.bridge.hold.MovedList;
import io.kmirrord.bridge.kafka.CleanerLimit;
import io.kmirrord.bridge.kafka.KnownReplicas;
import io.kmirrord.bridge.kafka.KnownReplicasText;
import io.kmirrord.bridge.kafka.MissedTruncationsText;
import io.kmirrord.bridge.rpo.Confirmations;
import io.kmirrord.bridge.rpo.ConfirmedTimes;
import io.kmirrord.bridge.rpo.Exposure;
import io.kmirrord.bridge.rpo.Limit;
import io.kmirrord.bridge.truncation.Obstacle;
import io.kmirrord.bridge.truncation.Truncation;
import io.kmirrord.bridge.truncation.TruncationQuery;
import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.MirrorRef;
import io.kmirrord.bridge.wire.Phase;
import io.kmirrord.cli.apply.MirrorDefinition;
import io.kmirrord.cli.apply.MirrorsFile;
import io.kmirrord.cli.apply.MirrorsYaml;
import io.kmirrord.cli.salvage.SalvageExport;
import io.kmirrord.daemon.datapath.replication.check.BatchCheck;
import io.kmirrord.daemon.datapath.salvage.FreeSpace;
import io.kmirrord.daemon.datapath.salvage.SalvageStore;
import io.kmirrord.model.assessment.ReadinessItem;
import io.kmirrord.model.codec.Decoded;
import io.kmirrord.model.codec.ReadinessCodec;
import io.kmirrord.model.codec.StateCodec;
import io.kmirrord.model.settings.Precaution;
import io.kmirrord.model.view.CleanerConfigs;
import io.kmirrord.model.view.DrillEnd;
import io.kmirrord.model.view.DrillOffsets;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.ReplicaOrder;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.model.view.TombstoneHistory;
import io.kmirrord.protocol.BatchHeader;
import io.kmirrord.protocol.RecordBatches;
import io.kmirrord.statemachine.Continuity;
import io.kmirrord.statemachine.OffsetGaps;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statetopic.PartitionProgress;
import io.kmirrord.statetopic.codec.ExportFormat;
import io.kmirrord.statetopic.codec.ProgressCodec;
import io.kmirrord.statetopic.export.SalvageManifest;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The stored data of each release is read completely: writing it again with this build reproduces every stored value. */
final class StoredFormatsTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String FIRST = "888f127";
    private static final String SECOND = "f57735e0";
    private static final String THIRD = "e9b468cb";
    private static final String FOURTH = "bea5797e";
    private static final String FIFTH = "f10ab265";
    private static final String SIXTH = "72530212";
    private static final String SEVENTH = "bdbdbe06";
    private static final String EIGHTH = "a52cd787";

    private static Path sample(String release, String file) {
        return Path.of("src/test/resources/releases", release, file).toAbsolutePath();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Requests of the first release that no daemon serves. They expire within minutes, and only their expiry is still read. */
    private static boolean isObsolete(JsonNode stored) {
        return switch (stored.path("type").asText()) {
            case "TopicRequest", "FenceRequest", "EpochRequest", "ProducerIdRequest", "PromoteRequest" -> true;
            case "CheckRequest" -> !stored.has("nodeId");
            case "VerifyRequest" -> !stored.has("bytesPerSecond");
            default -> false;
        };
    }

    /** Requires every stored value at the same path; a later release may add fields. */
    private static void requireKept(String path, JsonNode stored, JsonNode current) {
        if (isObsolete(stored)) {
            assertThat(current.path("expiresMs")).as(path).isEqualTo(stored.path("expiresMs"));
        } else if (stored.isObject()) {
            assertThat(current.isObject()).as(path).isTrue();
            stored.properties()
                    .forEach(field ->
                            requireKept(path + "." + field.getKey(), field.getValue(), current.path(field.getKey())));
        } else if (stored.isArray()) {
            assertThat(current.size()).as(path).isEqualTo(stored.size());
            for (int index = 0; index < stored.size(); index++) {
                requireKept(path + "[" + index + "]", stored.path(index), current.path(index));
            }
        } else {
            assertThat(current.toString()).as(path).isEqualTo(stored.toString());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {FIRST, SECOND, THIRD, FOURTH, FIFTH, SIXTH, SEVENTH, EIGHTH})
    void stateRecords(String release) throws IOException {
        StateCodec codec = new StateCodec();
        List<String> lines = Files.readAllLines(sample(release, "state-records.tsv"));
        assertThat(lines).isNotEmpty();
        for (String line : lines) {
            String[] stored = line.split("\t", -1);
            Decoded decoded = codec.decode(bytes(stored[0]), stored[1].equals("null") ? null : bytes(stored[1]));
            assertThat(decoded).as(line).isInstanceOf(Decoded.Known.class);
            StateRecord record = ((Decoded.Known) decoded).record();
            assertThat(codec.encode(record.key()))
                    .as("compaction needs equal key bytes")
                    .isEqualTo(bytes(stored[0]));
            byte[] value = Objects.requireNonNullElse(codec.encode(record.value()), bytes("null"));
            requireKept(stored[0], JSON.readTree(stored[1]), JSON.readTree(value));
        }
    }

    @ParameterizedTest
    @CsvSource({
        FIRST + ", export-every-type.jsonl",
        FIRST + ", export-of-a-cluster.jsonl",
        SECOND + ", export-every-type.jsonl",
        SECOND + ", export-of-a-cluster.jsonl",
        THIRD + ", export-every-type.jsonl",
        THIRD + ", export-of-a-cluster.jsonl",
        FOURTH + ", export-every-type.jsonl",
        FOURTH + ", export-of-a-cluster.jsonl",
        FIFTH + ", export-every-type.jsonl",
        FIFTH + ", export-of-a-cluster.jsonl",
        SIXTH + ", export-every-type.jsonl",
        SIXTH + ", export-of-a-cluster.jsonl",
        SEVENTH + ", export-every-type.jsonl",
        SEVENTH + ", export-of-a-cluster.jsonl",
        EIGHTH + ", export-every-type.jsonl",
        EIGHTH + ", export-of-a-cluster.jsonl"
    })
    void stateExports(String release, String file) throws IOException {
        ExportFormat format = new ExportFormat();
        List<String> lines = Files.readAllLines(sample(release, file));
        ExportFormat.Header header = format.header(lines.get(0));
        requireKept("header", JSON.readTree(lines.get(0)), JSON.readTree(format.line(header)));
        assertThat(lines).hasSize(header.records() + 1);
        StateView view = new StateView();
        for (String line : lines.subList(1, lines.size())) {
            StateRecord record = format.record(line);
            requireKept(record.key().toString(), JSON.readTree(line), JSON.readTree(format.line(record)));
            view.apply(record);
        }
        assertThat(view.mirrors()).contains("west");
        assertThat(view.partitions()).isNotEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {FIRST, SECOND, THIRD, FOURTH, FIFTH, SIXTH, SEVENTH, EIGHTH})
    void progressRecords(String release) throws IOException {
        ProgressCodec codec = new ProgressCodec();
        byte[] stored = Files.readAllBytes(sample(release, "progress.json"));
        List<PartitionProgress> partitions = codec.decode(stored);
        assertThat(partitions).extracting(PartitionProgress::localEnd).containsExactly(1_100L, 7L);
        requireKept(
                "progress",
                JSON.readTree(stored),
                JSON.readTree(codec.encode(3, partitions, 1 << 20).get(0)));
    }

    @ParameterizedTest
    @ValueSource(strings = {FIRST, SECOND, THIRD, FOURTH, FIFTH, SIXTH, SEVENTH, EIGHTH})
    void fences(String release) throws IOException {
        List<String> stored = Files.readAllLines(sample(release, "fences.txt"));
        List<Fence> fences = stored.stream().map(Fence::parse).toList();
        assertThat(fences).hasSize(6).allMatch(fence -> fence.mirror().equals("west") && fence.generation() == 17);
        assertThat(fences.subList(0, 5)).extracting(Fence::toText).isEqualTo(stored.subList(0, 5));
        // The first release names each of the 1,501 partitions; the second packs them.
        Fence large = fences.get(5);
        assertThat(large.exceptions()).hasSize(1_501);
        assertThat(large.phaseOf(1_500)).isEqualTo(Phase.STOPPED);
        assertThat(large.phaseOf(1_501)).isEqualTo(Phase.STOPPING);
        assertThat(large.stopEpoch()).isEqualTo(1_048_576);
    }

    /** A failback replicates the marks that earlier stops left in the log. */
    @ParameterizedTest
    @ValueSource(strings = {FIRST, SECOND, THIRD, FOURTH, FIFTH, SIXTH, SEVENTH, EIGHTH})
    void marks(String release) throws IOException {
        ByteBuf mark = Unpooled.wrappedBuffer(Files.readAllBytes(sample(release, "mark.bin")));
        List<BatchHeader> batches = RecordBatches.headers(mark);
        assertThat(batches)
                .singleElement()
                .matches(BatchHeader::isControl)
                .matches(batch -> RecordBatches.checksumFits(mark, batch));
        assertThat(BatchCheck.control(mark, batches)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {FIRST, SECOND, THIRD, FOURTH, FIFTH, SIXTH, SEVENTH, EIGHTH})
    void salvages(String release, @TempDir Path target) throws IOException {
        Path folder = sample(release, "salvage");
        Path data = folder.resolve("west/orders-0/17-12-2.log");
        String manifest = Files.readString(data.resolveSibling("17-12-2.log.manifest"));
        requireKept(
                "manifest",
                JSON.readTree(manifest),
                JSON.readTree(SalvageManifest.parse(manifest).text()));

        SalvageStore store =
                new SalvageStore(folder, new SalvageStore.Owner(3, "host"), FreeSpace.OF_FILE_STORE, () -> 0);
        List<SalvageManifest> listed = store.list();
        assertThat(listed).hasSize(1);
        RecordValue.Salvage salvage = listed.get(0).value();
        assertThat(salvage.records()).isEqualTo(2);
        List<Path> exported = new SalvageExport(listed.get(0).key(), salvage).to(target, SalvageExport.SEGMENT_BYTES);
        assertThat(exported.get(0)).hasSameBinaryContentAs(data);
    }

    @ParameterizedTest
    @ValueSource(strings = {THIRD, FOURTH, FIFTH, SIXTH, SEVENTH, EIGHTH})
    void holds(String release) throws IOException {
        List<String> stored = Files.readAllLines(sample(release, "holds.txt"));
        List<Hold> holds = stored.stream().map(Hold::parse).toList();
        assertThat(holds)
                .extracting(Hold::step)
                .containsExactly(Hold.Step.DRAINING, Hold.Step.CLOSED, Hold.Step.COMMITTED, Hold.Step.RELEASED);
        assertThat(holds)
                .extracting(Hold::attempt, Hold::expiresMs, Hold::mirror, Hold::destination)
                .containsOnly(tuple(17L, 1_790_000_000_000L, "west", "cluster;east"));
        assertThat(holds).extracting(Hold::toText).isEqualTo(stored);
        assertThat(MovedList.parse(line(release, "moved.txt"))).containsExactly("EXTERNAL", "User:CN=orders,O=Shop");
    }

    @ParameterizedTest
    @ValueSource(strings = {THIRD, FOURTH, FIFTH, SIXTH, SEVENTH, EIGHTH})
    void cleanerLimitsAndKnownReplicas(String release) throws IOException {
        assertThat(CleanerLimit.parse(line(release, "cleaner-limit.txt")))
                .isEqualTo(new CleanerLimit(new MirrorRef("west", 17), List.of(1_200L, 0L, 7L)));
        assertThat(KnownReplicasText.parse(line(release, "known-replicas.txt")))
                .containsOnlyKeys(0)
                .containsValue(new KnownReplicas(new TreeMap<>(Map.of(1, KnownReplicas.TRUSTED, 3, 12))));
    }

    @ParameterizedTest
    @ValueSource(strings = {FOURTH, FIFTH, SIXTH, SEVENTH, EIGHTH})
    void rpoLimits(String release) throws IOException {
        List<String> stored = Files.readAllLines(sample(release, "rpo-limits.txt"));
        List<String> principals = List.of("User:CN=east-1,O=Shop", "User:mirror");
        List<Limit> limits = stored.stream().map(Limit::parse).toList();
        assertThat(limits)
                .containsExactly(
                        new Limit(5, Limit.Step.OBSERVED, 60_000, "west", "cluster;east", principals),
                        new Limit(5, Limit.Step.ENFORCED, 60_000, "west", "cluster;east", principals),
                        new Limit(6, Limit.Step.ENFORCED, 0, "west", "cluster;east", principals),
                        Limit.released(7, "west", "cluster;east"));
        assertThat(limits).extracting(Limit::toText).isEqualTo(stored);
    }

    /** The two clusters of a limit are upgraded at different times, and a misread confirmation closes the source. */
    @ParameterizedTest
    @ValueSource(strings = {FOURTH, FIFTH, SIXTH, SEVENTH, EIGHTH})
    void rpoConfirmations(String release) throws IOException {
        byte[] request = Files.readAllBytes(sample(release, "rpo-confirmations.bin"));
        Confirmations sent = new Confirmations(
                "west", "cluster-east", List.of(new Confirmations.Position(new UUID(1, 2), 3, 1_100, 12)));
        assertThat(Confirmations.parse(request)).isEqualTo(sent);
        assertThat(sent.toBytes()).isEqualTo(request);

        byte[] response = Files.readAllBytes(sample(release, "rpo-receipt.bin"));
        Confirmations.Receipt receipt = Confirmations.Receipt.parse(response);
        assertThat(receipt.standings())
                .hasSize(6)
                .startsWith(new Confirmations.Standing(
                        Confirmations.Status.CONFIRMED, 5, true, false, new Exposure(250, -1)));
        assertThat(receipt.toBytes()).isEqualTo(response);
    }

    @ParameterizedTest
    @ValueSource(strings = {FIFTH, SIXTH, SEVENTH, EIGHTH})
    void rpoTermsAndConfirmedTimes(String release) throws IOException {
        String stored = line(release, "rpo-terms.txt");
        assertThat(Limit.parse(stored))
                .returns(new Limit.Terms(true, 600_000, true), Limit::terms)
                .returns(List.of("User:mirror"), Limit::principals)
                .returns(stored, Limit::toText);
        assertThat(ConfirmedTimes.stored(line(release, "confirmed-times.txt")).entries())
                .containsExactly(
                        new ConfirmedTimes.Entry(new ConfirmedTimes.Stamp(1_790_000_000_000L, 250), Set.of(0, 9)),
                        new ConfirmedTimes.Entry(new ConfirmedTimes.Stamp(1_789_999_990_000L, 0), Set.of(1)));
    }

    @ParameterizedTest
    @ValueSource(strings = {FIFTH, SIXTH, SEVENTH, EIGHTH})
    void offsetGaps(String release) throws IOException {
        Recorded stop = exportedStop(release, "clicks");
        assertThat(stop.isUnmarked()).isFalse();
        assertThat(stop.openedAt()).isEqualTo(1_000_006);
        assertThat(stop.memory().offsetGaps().afterStop(5, stop.mark()).source())
                .containsExactly(new OffsetGaps.Range(5, 1_000_005));
    }

    /** No field says that the mark was omitted: the stored offset of the mark is below LMO. */
    @ParameterizedTest
    @ValueSource(strings = {FIFTH, SIXTH, SEVENTH, EIGHTH})
    void unmarkedStops(String release) throws IOException {
        Recorded stop = exportedStop(release, "schemas");
        assertThat(stop.isUnmarked()).isTrue();
        assertThat(stop.openedAt()).isEqualTo(5);
        assertThat(stop.memory().offsetGaps()).isEqualTo(OffsetGaps.NONE);
    }

    @ParameterizedTest
    @ValueSource(strings = {SIXTH, SEVENTH, EIGHTH})
    void missedTruncations(String release) throws IOException {
        List<String> stored = Files.readAllLines(sample(release, "missed-truncations.txt"));
        SortedMap<Integer, KnownReplicas> partitions =
                MissedTruncationsText.addTo(KnownReplicasText.parse(stored.get(0)), stored.get(1));
        assertThat(partitions.values())
                .extracting(known -> Map.copyOf(known.missed()))
                .containsExactly(
                        Map.of(3, List.of(new KnownReplicas.Missed(12, 40), new KnownReplicas.Missed(14, 90))),
                        Map.of(2, List.of(new KnownReplicas.Missed(7, 5_000_000_000L))));
        assertThat(MissedTruncationsText.of(partitions)).isEqualTo(stored.get(1));
    }

    /** Bridges of different releases exchange these during a rolling upgrade. */
    @ParameterizedTest
    @ValueSource(strings = {SIXTH, SEVENTH, EIGHTH})
    void truncationQueries(String release) throws IOException {
        List<String> stored = Files.readAllLines(sample(release, "truncation-query.txt"));
        TruncationQuery query =
                new TruncationQuery(TruncationQuery.Scope.PREPARE, new Truncation(new UUID(1, 2), 3, 40), 12);
        Obstacle response = new Obstacle(Obstacle.Kind.FROM_SCRATCH, "compacted up to 90");
        assertThat(TruncationQuery.parse(stored.get(0))).isEqualTo(query);
        assertThat(Obstacle.parse(stored.get(1))).isEqualTo(response);
        assertThat(stored).containsExactly(query.toName(), response.toText());
    }

    @ParameterizedTest
    @ValueSource(strings = {SIXTH, SEVENTH, EIGHTH})
    void divergenceProofs(String release) throws IOException {
        assertThat(exported(release, "export-every-type.jsonl", RecordValue.MirrorPartitionState.class))
                .extracting(partition -> partition.state().memory().continuity())
                .contains(new Continuity(new Continuity.Proof(60, 5, 12), 2_500, 40));
    }

    @ParameterizedTest
    @ValueSource(strings = {SIXTH, SEVENTH, EIGHTH})
    void replicaOrders(String release) throws IOException {
        assertThat(exported(release, "export-every-type.jsonl", ReplicaOrder.class))
                .containsExactly(
                        new ReplicaOrder("orders", List.of(1, 2, 3), List.of(2, 1, 3), List.of(3, 2, 1), 4_000));
    }

    @ParameterizedTest
    @ValueSource(strings = {SIXTH, SEVENTH, EIGHTH})
    void readinessReports(String release) throws IOException {
        String stored = line(release, "readiness-item.json");
        ReadinessItem item = ReadinessCodec.decode(Map.of("acls", stored), Precaution.ACLS);
        assertThat(item.settings()).containsEntry("acls.sync.enabled", "true");
        requireKept(
                "acls",
                JSON.readTree(stored),
                JSON.readTree(
                        ReadinessCodec.encode(Map.of(Precaution.ACLS, item)).get("acls")));
    }

    @Test
    void tombstoneHistories() throws IOException {
        assertThat(exported(SEVENTH, "export-every-type.jsonl", TombstoneHistory.class))
                .containsExactly(new TombstoneHistory(
                        9_000,
                        List.of(new TombstoneHistory.Period(1_000, 3_000)),
                        3_500,
                        new TombstoneHistory.AfterStop(17, 2_000, true, CleanerConfigs.NONE),
                        4_000));
    }

    @ParameterizedTest
    @ValueSource(strings = {SEVENTH, EIGHTH})
    void drillRecords(String release) throws IOException {
        assertThat(exported(release, "export-every-type.jsonl", DrillEnd.class))
                .containsExactly(new DrillEnd(18, 1 << 20, true, null, 4_000));
        assertThat(exported(release, "export-of-a-cluster.jsonl", DrillOffsets.class))
                .flatExtracting(DrillOffsets::groups)
                .extracting(DrillOffsets.Saved::id, DrillOffsets.Saved::offset)
                .containsExactly(tuple("packing", 2L));
    }

    private static <T> List<T> exported(String release, String file, Class<T> type) throws IOException {
        ExportFormat format = new ExportFormat();
        List<String> lines = Files.readAllLines(sample(release, file));
        List<T> values = new ArrayList<>();
        for (String line : lines.subList(1, lines.size())) {
            RecordValue value = format.record(line).value();
            if (type.isInstance(value)) {
                values.add(type.cast(value));
            }
        }
        return values;
    }

    private static Recorded exportedStop(String release, String topic) throws IOException {
        for (RecordValue.MirrorPartitionState partition :
                exported(release, "export-of-a-cluster.jsonl", RecordValue.MirrorPartitionState.class)) {
            if (partition.topic().equals(topic) && partition.state().state() == StateName.STOPPED) {
                return partition.state();
            }
        }
        throw new AssertionError("The export of " + release + " has no stopped partition of " + topic);
    }

    private static String line(String release, String file) throws IOException {
        return Files.readString(sample(release, file)).strip();
    }

    @ParameterizedTest
    @ValueSource(strings = {SECOND, THIRD, FOURTH, FIFTH, SIXTH, SEVENTH, EIGHTH})
    void mirrorDefinitions(String release) throws IOException {
        String stored = Files.readString(sample(release, "mirrors.yaml"));
        List<MirrorDefinition> mirrors = MirrorsFile.read("mirrors.yaml", stored, Set.of());
        assertThat(MirrorsYaml.print(mirrors).strip()).isEqualTo(stored.strip());
    }
}
