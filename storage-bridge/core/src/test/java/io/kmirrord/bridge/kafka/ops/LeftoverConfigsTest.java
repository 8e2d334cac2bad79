// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

final class LeftoverConfigsTest {
    private static final long DELAY_NS = 1_000;
    private static final Uuid LIVE = new Uuid(7, 1);
    private static final Uuid DELETED = new Uuid(7, 2);

    private final LeftoverConfigs leftovers = new LeftoverConfigs(Duration.ofNanos(DELAY_NS));
    private final Map<String, String> configs = new HashMap<>(Map.of(
            "kmirrord.fence." + LIVE,
            "a",
            "kmirrord.fence." + DELETED,
            "b",
            "kmirrord.epochs." + DELETED,
            "c",
            "kmirrord.hold." + DELETED,
            "d",
            "kmirrord.rpo." + DELETED,
            "e",
            "kmirrord.fence.no id",
            "f",
            "kmirrord.moved",
            "g"));

    private List<LeftoverConfigs.Leftover> due(long nowNs) {
        return leftovers.due(configs, LIVE::equals, nowNs);
    }

    @Test
    void allConfigsOfADeletedTopicAreDueTogether() {
        assertThat(due(0)).isEmpty();
        assertThat(due(DELAY_NS - 1)).isEmpty();
        assertThat(due(DELAY_NS))
                .singleElement()
                .satisfies(one -> assertThat(one.removable(LIVE::equals, configs::get))
                        .hasSize(4)
                        .allMatch(key -> key.endsWith(DELETED.toString())));
    }

    @Test
    void aTopicThatReturnedBetweenTwoRoundsWaitsAgain() {
        due(0);
        configs.put("kmirrord.fence." + DELETED, "next generation");
        assertThat(due(DELAY_NS)).isEmpty();
        assertThat(due(2 * DELAY_NS)).hasSize(1);
    }

    @Test
    void aTopicThatReturnedAfterTheImageKeepsItsFence() {
        due(0);
        LeftoverConfigs.Leftover leftover = due(DELAY_NS).get(0);
        assertThat(leftover.removable(topicId -> true, configs::get)).isEmpty();
        configs.put("kmirrord.fence." + DELETED, "next generation");
        assertThat(leftover.removable(LIVE::equals, configs::get)).isEmpty();
    }
}
