// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.bridge.kafka.CleanerLimit;
import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.MirrorRef;
import io.kmirrord.bridge.wire.Phase;
import io.kmirrord.bridge.wire.Request;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class CleanerLimitRecordsTest {
    private static final UUID TOPIC = new UUID(1, 2);
    private static final MirrorRef REF = new MirrorRef("dr", 3);
    private static final String KEY = "kmirrord.cleaner." + TopicRules.uuid(TOPIC) + ".";

    private final Map<String, String> stored = new HashMap<>();

    private Map<String, String> write(Map<Integer, Long> offsets) {
        Map<String, String> changes =
                CleanerLimitRecords.changes(new Request.LimitCleaner(REF, TOPIC, offsets), 10_000, stored::get);
        stored.putAll(changes);
        return changes;
    }

    private static @Nullable String held(Phase phase, int minutes, boolean place, @Nullable String present) {
        Fence fence = new Fence("west", 7, phase, 1 << 20, new TreeMap<>());
        return CleanerLimitRecords.held(
                new Request.HoldCompaction(fence.ref(), new UUID(1, 2), minutes, place), fence, present, 1_000);
    }

    @Test
    void aCompactionHoldIsNeitherPlacedLateNorRenewedAfterExpiry() {
        assertThat(held(Phase.STOPPING, 1, true, null)).isEqualTo("v1;1048576;61000");
        assertThat(held(Phase.STOPPED, 1, true, null)).isNull();
        assertThat(held(Phase.STOPPED, 1, false, "v1;1048576;2000")).isEqualTo("v1;1048576;61000");
        assertThat(held(Phase.STOPPED, 1, false, "v1;1048576;999")).isEqualTo("v1;1048576;999");
        assertThat(held(Phase.STOPPED, 0, false, "v1;1048576;2000")).isNull();
    }

    @Test
    void limitsOnlyRiseAndOnlyChangesAreWritten() {
        assertThat(write(Map.of(52, 9L, 10_000, 1L))).isEqualTo(Map.of(KEY + 0, "v1;dr;3;", KEY + 1, "v1;dr;3;0,0,9"));
        assertThat(write(Map.of(52, 8L))).isEmpty();
        assertThat(write(Map.of(50, 4L, 52, 8L))).isEqualTo(Map.of(KEY + 1, "v1;dr;3;4,0,9"));
    }

    @Test
    void valuesOfAnotherGenerationAndUnreadableOnesAreReplaced() {
        stored.putAll(Map.of(KEY + 0, "v1;dr;2;70,70", KEY + 1, "garbage"));

        assertThat(write(Map.of(0, 5L, 50, 6L))).isEqualTo(Map.of(KEY + 0, "v1;dr;3;5", KEY + 1, "v1;dr;3;6"));
    }

    @Test
    void tenThousandPartitionsFitIntoOneBatchOfShortValues() {
        Map<Integer, Long> offsets = new HashMap<>();
        IntStream.range(0, 10_000).forEach(partition -> offsets.put(partition, Long.MAX_VALUE - 1 - partition));

        assertThat(write(offsets).values()).hasSize(200).allMatch(text -> text.length() < 1_100);
        offsets.forEach((partition, offset) -> assertThat(
                        CleanerLimit.parse(stored.getOrDefault(KEY + partition / 50, ""))
                                .of(partition))
                .isEqualTo(offset));
    }

    @Test
    void negativeValuesAndOverlongNamesAreRejected() {
        assertThatThrownBy(() -> CleanerLimitRecords.check(new Request.LimitCleaner(REF, TOPIC, Map.of(3, -1L))))
                .hasMessageContaining("cleaner limit -1 for partition 3");
        assertThatThrownBy(() -> CleanerLimitRecords.check(new Request.LimitCleaner(REF, TOPIC, Map.of(-3, 1L))))
                .hasMessageContaining("partition -3");
        assertThatThrownBy(() -> CleanerLimitRecords.check(
                        new Request.LimitCleaner(new MirrorRef("m".repeat(1_001), 1), TOPIC, Map.of())))
                .hasMessageContaining("1001 characters");
    }
}
