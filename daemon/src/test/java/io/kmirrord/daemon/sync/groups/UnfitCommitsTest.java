// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.sync.groups;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

final class UnfitCommitsTest {
    private static final Map<TopicPartition, OffsetAndMetadata> OPEN =
            Map.of(new TopicPartition("open", 0), new OffsetAndMetadata(1));
    private static final Map<TopicPartition, OffsetAndMetadata> SECRET =
            Map.of(new TopicPartition("secret", 0), new OffsetAndMetadata(2));
    private static final Map<TopicPartition, OffsetAndMetadata> BOTH = Map.of(
            new TopicPartition("open", 0), new OffsetAndMetadata(1),
            new TopicPartition("secret", 0), new OffsetAndMetadata(2));
    private static final String WHY = "Unexpected error: " + Errors.TOPIC_AUTHORIZATION_FAILED.message();

    private static final String LONG_NOTE = "Unexpected error: " + Errors.OFFSET_METADATA_TOO_LARGE.message();

    private final UnfitCommits unfit = new UnfitCommits();

    @Test
    void aTopicThatMayNotBeReadIsLeftOutForAllGroupsAndTheirOtherTopicsGoOn() {
        assertThat(unfit.parts("g", BOTH)).containsExactly(BOTH);
        unfit.add("g", BOTH.keySet(), WHY, 0);
        assertThat(unfit.refusals(Map.of("g", BOTH))).isEmpty();
        assertThat(unfit.parts("g", BOTH)).containsExactly(OPEN, SECRET);
        unfit.add("g", SECRET.keySet(), WHY, 0);
        assertThat(unfit.parts("g", BOTH)).containsExactly(OPEN);
        assertThat(unfit.parts("other", BOTH)).as("no refusal of its own").containsExactly(OPEN);
        Map<String, CommitRefusal> refusals = unfit.refusals(Map.of("g", BOTH, "other", BOTH));
        assertThat(refusals).containsOnlyKeys("g", "other");
        assertThat(refusals.values())
                .allMatch(why -> !why.hasMembers()
                        && why.text().contains("secret")
                        && why.text().contains("grant the daemons' principal Read on the topic"));
        assertThat(unfit.refusals(Map.of("g", OPEN))).isEmpty();
    }

    @Test
    void oneAtATimeIsTriedAgainAMinuteAfterTheLastRefusal() {
        List.of("a", "b").forEach(group -> unfit.add(group, OPEN.keySet(), LONG_NOTE, 0));
        unfit.tryAgain(59_999);
        assertThat(unfit.refusals(Map.of("a", OPEN, "b", OPEN))).containsOnlyKeys("a", "b");
        unfit.tryAgain(60_000);
        assertThat(unfit.refusals(Map.of("a", OPEN, "b", OPEN))).containsOnlyKeys("b");
        unfit.add("a", OPEN.keySet(), LONG_NOTE, 60_000);
        unfit.tryAgain(60_001);
        assertThat(unfit.refusals(Map.of("a", OPEN, "b", OPEN))).containsOnlyKeys("a", "b");
        unfit.tryAgain(120_000);
        assertThat(unfit.refusals(Map.of("a", OPEN, "b", OPEN))).containsOnlyKeys("a");
    }
}
