// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.topics;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.coordinator.CoordinatorFixture;
import io.kmirrord.model.view.DaemonRequest.StartRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests starts of topics at a later offset than the source's log start. */
final class ChosenStartsTest {
    private static final long TIME = 900_000;

    private final CoordinatorFixture site = new CoordinatorFixture();

    @BeforeEach
    void twoTopicsAtTheSource() {
        site.destination.nodes(Set.of(1), Set.of(1));
        site.states.mirror("m", null, List.of("a", "b"), List.of());
        for (String topic : List.of("a", "b")) {
            site.source.topic(topic, new UUID(1, topic.charAt(0)), 3, 3);
            for (int partition = 0; partition < 2; partition++) {
                site.source.admin().fake().log(new TopicPartition(topic, partition), 10, 100 + partition);
            }
        }
        site.source.admin().fake().young(new TopicPartition("a", 1), 60);
        site.start();
    }

    @AfterEach
    void close() {
        site.queue.close();
    }

    private RecordValue.Outcome start(String id, long fromMs, String... topics) {
        RecordKey key = new RecordKey.RequestOutcome("m", id);
        site.topic.put(
                new RecordKey.Request("m", id),
                new StartRequest(List.of(topics), List.of(), 7, false, false, 0, fromMs, site.clock.get() + 60_000));
        assertThat(Poll.until(
                        Duration.ofSeconds(20),
                        () -> site.topic.ask(view -> view.get(key).isPresent())))
                .isTrue();
        return (RecordValue.Outcome) site.topic.ask(view -> view.get(key).orElseThrow());
    }

    private Map<Integer, Long> chosen(String topic) {
        return site.topic.ask(view -> view.desired("m", topic)).orElseThrow().chosenStarts();
    }

    @Test
    void aTopicStartsAtATimestampOrAtTheLatestOffset() {
        assertThat(start("s1", TIME, "a").done()).isTrue();
        assertThat(chosen("a")).as("partition 0 has no record from then on").isEqualTo(Map.of(0, 100L, 1, 60L));
        assertThat(start("s2", StartRequest.LATEST, "b").done()).isTrue();
        assertThat(chosen("b")).isEqualTo(Map.of(0, 100L, 1, 101L));
    }

    @Test
    void anExistingTopicIsNotStartedWithAGap() {
        site.destination.topic("a", new UUID(1, 'a'), 2);
        RecordValue.Outcome refused = start("s1", TIME, "a");
        assertThat(refused.done()).isFalse();
        assertThat(refused.message()).contains("'a' exists on the destination", "start it without --from");
    }

    /** Discovery would replicate an omitted topic with its whole history. */
    @Test
    void aCompactedTopicPreventsTheOthersFromStarting() {
        site.source.admin().fakeConfigs().set("a", "cleanup.policy", "compact,delete");
        RecordValue.Outcome refused = start("s1", TIME, "a", "b");
        assertThat(refused.done()).isFalse();
        assertThat(refused.message())
                .startsWith("a: compacted topics must be replicated in full")
                .contains("--exclude");
        boolean started = site.topic.ask(view -> view.desired("m", "b").isPresent());
        assertThat(started).isFalse();
        assertThat(start("s2", StartRequest.EARLIEST, "a", "b").done()).isTrue();
        assertThat(chosen("a")).isEmpty();
    }

    @Test
    void aPartitionWithoutAStartOffsetIsNamed() {
        site.source.admin().fake().noLog(new TopicPartition("a", 0));
        RecordValue.Outcome refused = start("s1", StartRequest.LATEST, "a");
        assertThat(refused.done()).isFalse();
        assertThat(refused.message()).contains("cannot determine the start offset of a-0 on the source: no leader");
    }
}
