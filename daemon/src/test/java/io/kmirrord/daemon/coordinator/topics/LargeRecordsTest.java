// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.topics;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.coordinator.CoordinatorFixture;
import io.kmirrord.daemon.coordinator.sync.SyncReports;
import io.kmirrord.model.codec.Decoded;
import io.kmirrord.model.codec.RecordSize;
import io.kmirrord.model.codec.StateCodec;
import io.kmirrord.model.view.Clauses;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Records of the coordinator that grow with topics, partitions or groups. */
final class LargeRecordsTest {
    @Test
    void aStartThatMakesTheDefinitionTooLargeIsRejectedWithAnOutcome() {
        try (CoordinatorFixture site = new CoordinatorFixture()) {
            List<String> names = IntStream.range(0, 2_000)
                    .mapToObj(number -> "t".repeat(240) + number)
                    .toList();
            site.destination.nodes(Set.of(1), Set.of(1));
            site.states.mirror("m", null, names, List.of());
            site.source.topic(names.get(0), new UUID(1, 1), 0);
            site.start();
            site.topic.put(
                    new RecordKey.Request("m", "r"),
                    new DaemonRequest.StartRequest(
                            List.of(),
                            List.of(),
                            7,
                            false,
                            false,
                            0,
                            DaemonRequest.StartRequest.EARLIEST,
                            site.clock.get() + 600_000));
            RecordKey key = new RecordKey.RequestOutcome("m", "r");
            assertThat(Poll.until(
                            Duration.ofSeconds(30),
                            () -> site.topic.ask(view -> view.get(key).isPresent())))
                    .isTrue();
            assertThat(((RecordValue.Outcome)
                                    site.topic.ask(view -> view.get(key)).orElseThrow())
                            .message())
                    .contains("the mirror's definition would have", "Use patterns");
            assertThat(site.states.facts("m").own()).isEmpty();
        }
    }

    @Test
    void aReportOfGroupsWithTheLongestIdsFits() {
        List<Skipped> skipped = IntStream.range(0, 1_000)
                .mapToObj(number ->
                        new Skipped("group", number + "\u20ac".repeat(10_000), "UNREADABLE", "\u20ac".repeat(10_000)))
                .toList();
        List<StateRecord> records =
                SyncReports.changes(Map.of(), new RecordKey.SyncReport("m", "groups", 1), skipped, 5);
        assertThat(records.stream().map(RecordSize::of))
                .singleElement()
                .matches(bytes -> bytes <= RecordSize.MAX_BYTES);
    }

    @Test
    void aReportWithTheLongestClausesFitsAndIsReadBack() {
        String text = "\u20ac".repeat(3_000);
        List<Skipped> skipped = IntStream.range(0, 100)
                .mapToObj(number -> Skipped.topic(number + text, "NOT_CREATED", text, new Clauses(text, text)))
                .toList();
        StateRecord record = SyncReports.changes(Map.of(), new RecordKey.SyncReport("m", "topics", 1), skipped, 5)
                .get(0);
        assertThat(RecordSize.of(record)).isLessThan(RecordSize.MAX_BYTES);
        StateCodec codec = new StateCodec();
        assertThat(codec.decode(codec.encode(record.key()), codec.encode(record.value())))
                .isEqualTo(new Decoded.Known(record));
    }
}
