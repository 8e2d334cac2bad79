// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.MirrorRef;
import io.kmirrord.bridge.wire.Phase;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class RulesTest {

    @Test
    void stepsAndValuesOfLeaderEpochsAreBounded() {
        assertThatCode(() -> EpochRules.checkRaise(0, 0, 1 << 21)).doesNotThrowAnyException();
        assertThatCode(() -> EpochRules.checkRaise(0, (1 << 30) - 1, 1 << 30)).doesNotThrowAnyException();
        assertThatThrownBy(() -> EpochRules.checkRaise(0, 0, (1 << 21) + 1)).hasMessageContaining("steps up to");
        assertThatThrownBy(() -> EpochRules.checkRaise(0, 1 << 30, (1 << 30) + 1))
                .hasMessageContaining("accepted: 0 to 1073741824");
        assertThatThrownBy(() -> EpochRules.checkRaise(0, 0, Integer.MAX_VALUE)).isInstanceOf(BridgeException.class);
    }

    @Test
    void onlyTheMirrorOfTheFenceMayWrite() {
        Fence fence = Fence.parse("v1;m;3;MIRRORING;-1;1=STOPPING,2=STOPPED");
        assertThat(code(fence, "m", 3, "t", 0)).isNull();
        assertThat(code(fence, "m", 3, "t", 1)).isEqualTo(ErrorCode.FENCE_MISMATCH);
        assertThat(code(fence, "m", 3, "t", 2)).as("open").isEqualTo(ErrorCode.NOT_FENCED);
        assertThat(code(fence, "m", 2, "t", 0)).isEqualTo(ErrorCode.FENCE_MISMATCH);
        assertThat(code(fence, "m", 4, "t", 0)).isEqualTo(ErrorCode.FENCE_MISMATCH);
        assertThat(code(fence, "n", 3, "t", 0)).isEqualTo(ErrorCode.FENCE_MISMATCH);
        assertThat(code(null, "m", 3, "t", 0)).isEqualTo(ErrorCode.NOT_FENCED);
        assertThat(code(fence, "m", 3, "__consumer_offsets", 0)).isEqualTo(ErrorCode.INTERNAL_TOPIC);
    }

    @Test
    void onlyPartitionsOfAMirrorThatHasNotEndedMayBeRead() {
        Fence fence = Fence.parse("v1;m;3;MIRRORING;-1;1=STOPPING,2=STOPPED");
        assertThatCode(() -> TopicRules.checkMirrored(fence, "t", 0)).doesNotThrowAnyException();
        assertThatCode(() -> TopicRules.checkMirrored(fence, "t", 1)).doesNotThrowAnyException();
        assertThatThrownBy(() -> TopicRules.checkMirrored(fence, "t", 2)).hasMessageContaining("t-2 is not mirrored");
        assertThatThrownBy(() -> TopicRules.checkMirrored(null, "t", 0)).hasMessageContaining("t-0 is not mirrored");
        assertThatThrownBy(() -> TopicRules.checkMirrored(fence, "__mirror_state", 0))
                .hasMessageContaining("is internal");
    }

    @Test
    void onlyTheListedPrefixesOfApplicationsOpenATopicWithTwoUnderscores() {
        AllowedTopics all = AllowedTopics.parse("*,__*");
        assertThat(List.of("__debezium-heartbeat.shop", "__connect-offsets", "__amazon_msk_connect_offsets_a"))
                .allMatch(all::allows);
        assertThat(List.of("__consumer_offsets", "__remote_log_metadata", "__mirror_state", "__con", "__x.__debezium"))
                .noneMatch(all::allows);
        assertThat(AllowedTopics.parse("orders").allows("__connect-offsets")).isFalse();
    }

    @Test
    void topicsAllowedLimitsWhichTopicsMayBeMirrored() {
        AllowedTopics some = OperationSettings.of(Map.of("topics.allowed", "orders, billing.*,*-audit,a*b*c"))
                .topics();
        assertThat(List.of("orders", "billing.", "billing.eu", "x-audit", "-audit", "abc", "a-b-b-c"))
                .allMatch(some::allows);
        assertThat(List.of("orders2", "billing", "audit", "ab", "acb", "abcd", "Orders", ""))
                .noneMatch(some::allows);
        assertThat(OperationSettings.DEFAULT.topics().allows("anything")).isTrue();
        for (String internal : List.of("__consumer_offsets", "__transaction_state", "__mirror_state")) {
            assertThat(OperationSettings.of(Map.of("topics.allowed", "*," + internal))
                            .topics()
                            .allows(internal))
                    .isFalse();
        }
        assertThatThrownBy(() -> some.check("payments"))
                .hasMessageContainingAll("'payments'", "orders, billing.*, *-audit, a*b*c (topics.allowed");
        for (String bad : List.of("", "orders,", "orders[12]", "a b", "a|b")) {
            assertThatThrownBy(() -> OperationSettings.of(Map.of("topics.allowed", bad)))
                    .hasMessageContainingAll("topics.allowed=" + bad, "accepted");
        }
    }

    /** A matcher that backtracks would never finish on this input. */
    @Test
    @Timeout(10)
    void aPathologicalNameIsMatchedQuickly() {
        String topic = "a".repeat(249);
        assertThat(AllowedTopics.parse("a*".repeat(120) + "b").allows(topic)).isFalse();
        assertThat(AllowedTopics.parse("*a".repeat(120)).allows(topic)).isTrue();
    }

    private static @org.jspecify.annotations.Nullable ErrorCode code(
            @org.jspecify.annotations.Nullable Fence fence,
            String mirror,
            long generation,
            String topic,
            int partition) {
        BridgeException refusal = catchThrowableOfType(
                BridgeException.class,
                () -> TopicRules.checkPhase(
                        fence, new MirrorRef(mirror, generation), topic, partition, EnumSet.of(Phase.MIRRORING)));
        return refusal == null ? null : refusal.code();
    }

    @Test
    void recordsAreRateLimited() {
        Pacer pacer = new Pacer(1_000);
        assertThat(pacer.reserve(500, 0)).isZero();
        assertThat(pacer.reserve(500, 0)).isEqualTo(500_000_000L);
        assertThat(pacer.reserve(1, 100_000_000L)).isEqualTo(900_000_000L);
        assertThat(pacer.reserve(1, 5_000_000_000L))
                .as("a pause is not saved up")
                .isZero();
        assertThat(pacer.reserve(1, 5_000_000_000L)).isEqualTo(1_000_000L);
    }

    @Test
    void theDefaultFloorIsTheLargerOfTenGibibytesAndFivePercent() {
        assertThat(OperationSettings.DEFAULT.floorOf(100L << 30)).isEqualTo(10L << 30);
        assertThat(OperationSettings.DEFAULT.floorOf(1000L << 30)).isEqualTo(50L << 30);
        assertThat(OperationSettings.of(Map.of("disk.floor.bytes", " 7 ")).floorOf(1L << 50))
                .isEqualTo(7);
        assertThat(OperationSettings.of(Map.of())).isEqualTo(OperationSettings.DEFAULT);
        assertThatThrownBy(() -> OperationSettings.of(Map.of(
                        "disk.floor.bytes", "-2", "metadata.records.per.second", "0", "cleanup.delay.ms", "999")))
                .hasMessageContainingAll(
                        "disk.floor.bytes=-2", "metadata.records.per.second '0'", "cleanup.delay.ms '999'");
    }

    @Test
    void theFloorCanBeAShareOfTheVolume() {
        assertThat(OperationSettings.of(Map.of("disk.floor.bytes", "10%")).floorOf(5_000_000_000L))
                .isEqualTo(500_000_000L);
        for (String invalid : List.of("100%", "-1%", "2.5%", "%", "1Gi", "9999999999999999999")) {
            assertThatThrownBy(() -> OperationSettings.of(Map.of("disk.floor.bytes", invalid)))
                    .hasMessageContaining("disk.floor.bytes=" + invalid + "; accepted: 0 or more bytes, 0% to 99%");
        }
    }
}
