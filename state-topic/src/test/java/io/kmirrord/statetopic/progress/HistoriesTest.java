// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.progress;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statetopic.PartitionProgress;
import io.kmirrord.statetopic.ProgressHistory;
import io.kmirrord.statetopic.codec.ProgressCodec;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.UUID;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class HistoriesTest {
    /** Looks like the structure around it. */
    private static final String NOTE = "ö \\\"}},{\"partition\":{\"mirror\":\"x\"},\"topic\":\"y\",\"sourceEnd\":7}}]}";

    private final ProgressCodec codec = new ProgressCodec();

    private static PartitionId id(int partition) {
        return new PartitionId("west", new UUID(1, 2), partition);
    }

    private static PartitionProgress report(int partition, int epoch, long sourceEnd, long bytes, long atMs) {
        return new PartitionProgress(
                id(partition), "orders", epoch, 0, sourceEnd, atMs, atMs, 5, -1, bytes, NOTE, atMs);
    }

    private static PartitionProgress steady(int partition, long step) {
        return report(partition, 3, step, step, step);
    }

    private String text(List<PartitionProgress> reports) {
        return new String(codec.encode(1, reports, Integer.MAX_VALUE).get(0), StandardCharsets.UTF_8);
    }

    private static ConsumerRecord<byte[], byte[]> record(@Nullable String text) {
        return new ConsumerRecord<>(
                "progress", 0, 0, null, text == null ? null : text.getBytes(StandardCharsets.UTF_8));
    }

    private Map<PartitionId, ProgressHistory> read(@Nullable String... records) {
        return Histories.of(
                codec, histories -> Arrays.stream(records).forEach(text -> histories.add(record(text), true)));
    }

    private static ProgressHistory history(int partition, long first, long last) {
        return ProgressHistory.of(steady(partition, first), true).with(steady(partition, last), true);
    }

    @Test
    void theResultIsThatOfDecodingEveryReport() {
        for (int seed = 0; seed < 1_000; seed++) {
            Random random = new Random(seed);
            Queue<String> records = new ArrayDeque<>();
            Map<PartitionId, ProgressHistory> expected = new HashMap<>();
            List<PartitionProgress> reports = new ArrayList<>(List.of(steady(0, 9), steady(1, 9), steady(10, 9)));
            int firstRecent = random.nextInt(30);
            for (int round = 0; round < 25; round++) {
                boolean recent = round >= firstRecent;
                reports.replaceAll(previous -> next(previous, random));
                String text = text(reports);
                records.add(random.nextInt(10) == 0 ? " " + text : text);
                reports.forEach(report -> expected.compute(
                        report.partition(),
                        (id, history) ->
                                history == null ? ProgressHistory.of(report, recent) : history.with(report, recent)));
            }
            // Consumes the records, so that a second pass would fail the comparison.
            Map<PartitionId, ProgressHistory> actual = Histories.of(codec, histories -> {
                for (int round = 0; !records.isEmpty(); round++) {
                    histories.add(record(records.remove()), round >= firstRecent);
                }
            });
            assertThat(actual).as("seed %d", seed).isEqualTo(expected);
        }
    }

    /** Mostly steady progress, with leader changes, an unreachable or truncated source, daemon restarts and clock steps. */
    private static PartitionProgress next(PartitionProgress previous, Random random) {
        return report(
                previous.partition().partition(),
                random.nextInt(10) == 0 ? random.nextInt(-1, 5) : previous.leaderEpoch(),
                random.nextInt(10) == 0 ? random.nextInt(-1, 2) : previous.sourceEnd() + random.nextInt(4) / 3,
                random.nextInt(10) == 0 ? 0 : previous.bytesAppended() + random.nextInt(9),
                previous.atMs() + random.nextInt(-3, 5));
    }

    @Test
    void anUnreadableRecordIsSkipped() {
        String good = text(List.of(steady(0, 2)));
        for (String bad : Arrays.asList(
                null,
                "",
                "{",
                good.substring(0, good.length() - 1),
                good.replace("\"v\":1", "\"v\":2"),
                "{\"type\":\"Progress\",\"v\":1,\"partitions\":[null]}",
                good.replace("\"orders\"", "null"),
                good.replace("\"note\":", "\"note\":null,\"other\":"),
                good.replace("\"west\"", "null"))) {
            assertThat(read(text(List.of(steady(0, 1))), bad)).as("%s", bad).isEqualTo(Map.of(id(0), history(0, 1, 1)));
        }
    }

    @Test
    void anUnreadableReportAtEitherEndOfASeriesHidesNoOtherRecord() {
        String second = text(List.of(steady(0, 2), steady(1, 2)));
        String third = text(List.of(steady(0, 3), steady(1, 3)));
        Map<PartitionId, ProgressHistory> expected = Map.of(id(0), history(0, 2, 3), id(1), history(1, 2, 3));

        for (String field : List.of("\"lagMs\":5,", "\"bytesAppended\":.,")) {
            assertThat(read(second.replaceFirst(field, ""), second, third)).isEqualTo(expected);
            assertThat(read(second, third, third.replaceFirst(field, ""))).isEqualTo(expected);
        }
    }

    @Test
    void noDamagedCharacterFailsTheRead() {
        String good = text(List.of(steady(0, 1), steady(1, 1)));
        for (int at = 0; at < good.length(); at++) {
            String damaged = good.substring(0, at) + good.substring(at + 1);
            assertThat(read(damaged, text(List.of(steady(7, 1)))))
                    .as("%s", damaged)
                    .containsEntry(id(7), history(7, 1, 1));
        }
    }

    @Test
    void reportsOfEarlierAndLaterReleasesAreRead() {
        String earlier = text(List.of(steady(0, 1)))
                .replace("\"leaderEpoch\":3,", "")
                .replaceAll(",\"confirmation\":\\{[^}]*}", "");
        String later = text(List.of(steady(1, 1))).replace("\"note\"", "\"mood\":{\"x\":[1]},\"note\"");

        assertThat(read(earlier, later).values())
                .map(ProgressHistory::newest)
                .containsExactlyInAnyOrder(report(0, -1, 1, 1, 1), steady(1, 1));
    }
}
