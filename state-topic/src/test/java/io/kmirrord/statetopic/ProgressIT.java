// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic;

import static io.kmirrord.statetopic.Waiting.get;
import static io.kmirrord.statetopic.Waiting.reason;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statetopic.StateTopicException.Reason;
import io.kmirrord.statetopic.client.StateClients;
import io.kmirrord.statetopic.progress.KafkaProgressReader;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Figures of partitions, written by daemons and read by tools. */
@Tag("state")
final class ProgressIT {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @RegisterExtension
    static final SharedCluster SHARED = new SharedCluster();

    private static PartitionProgress progress(String mirror, int partition, long atMs) {
        return new PartitionProgress(
                        new PartitionId(mirror, new UUID(1, 2), partition),
                        "orders",
                        (int) atMs,
                        0,
                        100 + atMs,
                        90,
                        80,
                        5,
                        -1,
                        1,
                        "",
                        atMs)
                .inSnapshot(Activity.UNKNOWN);
    }

    private static Map<PartitionId, PartitionProgress> read(ProgressReader reader, PartitionProgress... wanted) {
        List<PartitionId> ids =
                Stream.of(wanted).map(PartitionProgress::partition).toList();
        return get(reader.read(ProgressNeed.offsetsOf(ids, List.of()), PATIENCE));
    }

    @Test
    void theNewestFiguresOfEachPartitionAreRead() {
        StateTopicConfig config = SHARED.config("progress");
        PartitionProgress moved = progress("west", 7, 2);
        PartitionProgress east = progress("east", 7, 1);
        try (StateTopic topic = SHARED.open(config);
                ProgressWriter one = StateClients.progressWriter(config);
                ProgressWriter two = StateClients.progressWriter(config);
                ProgressReader reader = StateClients.progressReader(config)) {
            assertThat(topic.health().isHealthy()).isTrue();
            assertThat(read(reader, moved)).isEmpty();
            one.write(
                    1,
                    IntStream.range(0, 3_000)
                            .mapToObj(p -> progress("west", p, 1))
                            .toList());
            two.write(2, List.of(moved, east));
            one.write(1, List.of(progress("west", 8, 3)));
            Waiting.until("all is read", () -> {
                Map<PartitionId, PartitionProgress> all = read(reader, moved, east);
                return all.size() == 3_001 && all.containsValue(moved) && all.containsValue(progress("west", 8, 3));
            });
            assertThat(read(reader, moved)).hasSize(3_000).containsValue(moved).containsValue(progress("west", 6, 1));
            assertThat(read(reader, east).values()).containsExactly(east);
        }
    }

    @Test
    void olderReportsAreReadOnlyWhileANeededPartitionHasNone() {
        StateTopicConfig config = SHARED.config("need");
        PartitionProgress report = progress("west", 0, 3);
        try (StateTopic topic = SHARED.open(config);
                ProgressWriter writer = StateClients.progressWriter(config);
                ProgressReader later =
                        new KafkaProgressReader(config, Clock.offset(Clock.systemUTC(), Duration.ofMinutes(40)))) {
            assertThat(topic.health().isHealthy()).isTrue();
            writer.write(1, List.of(report));
            Waiting.until("the report is read", () -> !read(later, report).isEmpty());
            Map<String, Set<UUID>> topics =
                    Map.of("west", Set.of(report.partition().topicId()));
            assertThat(get(later.read(new ProgressNeed(topics, Map.of(), List.of()), PATIENCE)))
                    .isEmpty();
        }
    }

    @Test
    void aMissingTopicHasNoReportsAndAClosedReaderFails() {
        ProgressReader reader = StateClients.progressReader(SHARED.config("no-such"));
        assertThat(read(reader, progress("west", 0, 1))).isEmpty();
        reader.close();
        assertThat(reason(reader.read(ProgressNeed.offsetsOf(List.of(), List.of()), PATIENCE)))
                .isEqualTo(Reason.CLOSED);
    }
}
