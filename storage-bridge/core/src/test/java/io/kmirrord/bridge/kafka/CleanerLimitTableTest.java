// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import static io.kmirrord.bridge.wire.Response.CleanerLimits.NONE;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.wire.Fence;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CleanerLimitTableTest {
    private static final Uuid TOPIC = new Uuid(1, 2);
    private static final String KEY = "kmirrord.cleaner." + TOPIC + ".";
    private static final FenceEntry MIRRORING = fence("v1;dr;3;MIRRORING;-1;");

    private final List<String> problems = new ArrayList<>();

    private static FenceEntry fence(String text) {
        return new FenceEntry(text, Fence.parse(text));
    }

    private CleanerLimitTable table(Map<String, String> configs) {
        return CleanerLimitTable.EMPTY.read(configs, problems);
    }

    @Test
    void aPartitionThatIsNotListedHasLimitZero() {
        CleanerLimitTable table = table(Map.of(KEY + 0, "v1;dr;3;7,8", KEY + 2, "v1;dr;3;0,9", KEY + 3, "v1;dr;2;5"));

        assertThat(IntStream.of(0, 1, 2, 50, 101, 150).mapToObj(partition -> table.of(TOPIC, partition, MIRRORING)))
                .containsExactly(7L, 8L, 0L, 0L, 9L, 0L);
        assertThat(table.of(new Uuid(5, 6), 0, MIRRORING)).isEqualTo(NONE);
        assertThat(problems).isEmpty();
    }

    @Test
    void aLimitEndsWithItsFence() {
        CleanerLimitTable table = table(Map.of(KEY + 0, "v1;dr;3;7,8"));
        FenceEntry halfOpen = fence("v1;dr;3;STOPPING;64;1=STOPPED");

        assertThat(table.of(TOPIC, 0, halfOpen)).isEqualTo(7);
        assertThat(table.of(TOPIC, 1, halfOpen)).isEqualTo(NONE);
        assertThat(table.of(TOPIC, 0, fence("v1;dr;4;MIRRORING;-1;"))).isEqualTo(NONE);
        assertThat(table.of(TOPIC, 0, fence("v1;other;3;MIRRORING;-1;"))).isEqualTo(NONE);
        assertThat(table.of(TOPIC, 0, null)).isEqualTo(NONE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "v2;dr;3;7", "v1;dr;3", "v1;dr;3;7,,8", "v1;dr;3;-1", "v1;dr;0;7", "v1;;3;7"})
    void anUnreadableLimitStopsTheCleanerUntilTheStop(String text) {
        CleanerLimitTable table = table(Map.of(KEY + 0, text));

        assertThat(table.of(TOPIC, 0, MIRRORING)).isZero();
        assertThat(table.of(TOPIC, 70, MIRRORING)).isZero();
        assertThat(table.of(TOPIC, 0, fence("v1;dr;3;STOPPED;64;"))).isEqualTo(NONE);
        table.read(Map.of(KEY + 0, text), problems);
        assertThat(problems).as("reported once").singleElement().asString().contains(KEY + 0, "'" + text + "'");
    }

    @Test
    void anUnreadableFenceStopsTheCleanerOfLimitedTopicsOnly() {
        CleanerLimitTable table = table(Map.of(KEY + 0, "v1;dr;3;7"));
        FenceEntry unreadable = new FenceEntry("v9", null);

        assertThat(table.of(TOPIC, 0, unreadable)).isZero();
        assertThat(table.of(new Uuid(5, 6), 0, unreadable)).isEqualTo(NONE);
    }
}
