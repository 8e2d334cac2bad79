// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.MirrorRef;
import io.kmirrord.bridge.wire.Phase;
import io.kmirrord.bridge.wire.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FenceAdvanceTest {
    private static final int PARTITIONS = 3;
    private static final int HIGHEST = 14;

    private static Request.AdvanceFence to(String ref, Phase phase, boolean stop, Integer... partitions) {
        String[] parts = ref.split(";", -1);
        return new Request.AdvanceFence(
                new MirrorRef(parts[0], Long.parseLong(parts[1])), new UUID(1, 2), phase, List.of(partitions), stop);
    }

    private static @Nullable Fence fence(String text) {
        return text.equals("-") ? null : Fence.parse("v1;" + text);
    }

    private static String next(String present, Request.AdvanceFence request) throws BridgeException {
        return FenceAdvance.next("orders", PARTITIONS, HIGHEST, fence(present), request)
                .toText();
    }

    @Test
    void aFenceAdvancesFromStartToStopAndIntoTheNextGeneration() throws BridgeException {
        String fence = next("-", to("m;1", Phase.PREPARING, false));
        assertThat(fence).isEqualTo("v1;m;1;PREPARING;-1;");
        assertThat(next("m;1;PREPARING;-1;", to("m;1", Phase.MIRRORING, false, 0)))
                .isEqualTo("v1;m;1;PREPARING;-1;0=MIRRORING");
        assertThat(next("m;1;PREPARING;-1;0=MIRRORING", to("m;1", Phase.MIRRORING, false, 1, 2)))
                .isEqualTo("v1;m;1;MIRRORING;-1;");
        assertThat(next("m;1;MIRRORING;-1;", to("m;1", Phase.STOPPING, true, 0)))
                .isEqualTo("v1;m;1;MIRRORING;1048576;0=STOPPING");
        assertThat(next("m;1;MIRRORING;1048576;0=STOPPING", to("m;1", Phase.STOPPED, false, 0)))
                .isEqualTo("v1;m;1;MIRRORING;1048576;0=STOPPED");
        assertThat(next("m;1;STOPPED;1048576;", to("n;2", Phase.PREPARING, false)))
                .isEqualTo("v1;n;2;PREPARING;-1;");
    }

    @Test
    void aPartitionInALaterPhaseIsUnchangedAndAnUnfencedGenerationCanBeStopped() throws BridgeException {
        assertThat(next("m;1;STOPPING;1048576;", to("m;1", Phase.MIRRORING, false, 1)))
                .isEqualTo("v1;m;1;STOPPING;1048576;");
        assertThat(next("m;1;STOPPED;1048576;", to("m;2", Phase.STOPPING, true, 1)))
                .isEqualTo("v1;m;2;PREPARING;1048576;1=STOPPING");
    }

    @ParameterizedTest
    @DisplayName("each rejection of a request has its code")
    @CsvSource(
            delimiter = '|',
            value = {
                "m;2;MIRRORING;-1;          | m;1 | STOPPING  | 0 | FENCE_MISMATCH",
                "m;1;MIRRORING;-1;          | n;1 | STOPPING  | 0 | FENCE_MISMATCH",
                "m;1;MIRRORING;-1;          | n;2 | PREPARING | 0 | NOT_MONOTONIC",
                "m;1;STOPPING;1048576;0=STOPPED | m;1 | MIRRORING | 0 | NOT_FENCED",
                "m;1;STOPPING;-1;           | m;1 | STOPPED   | 0 | INVALID_REQUEST",
                "m;1;MIRRORING;-1;          | m;1 | STOPPING  | 3 | UNKNOWN_PARTITION",
            })
    void anInvalidAdvanceIsRejectedWithItsErrorCode(
            String present, String ref, Phase phase, int partition, ErrorCode code) {
        BridgeException refusal =
                catchThrowableOfType(BridgeException.class, () -> next(present, to(ref, phase, false, partition)));
        assertThat(refusal).isNotNull();
        assertThat(refusal.code()).as(refusal.getMessage()).isEqualTo(code);
    }

    @Test
    void aStopIsRejectedIfNoBlockOfEpochsIsLeft() {
        BridgeException refusal = catchThrowableOfType(
                BridgeException.class,
                () -> FenceAdvance.next(
                        "orders",
                        PARTITIONS,
                        EpochRules.MAX_EPOCH,
                        fence("m;1;MIRRORING;-1;"),
                        to("m;1", Phase.STOPPING, true, 0)));
        assertThat(refusal.code()).isEqualTo(ErrorCode.EPOCH_LIMIT);
    }

    /** Requests of many daemons, repeated and in any order, as after an election. */
    @Test
    @DisplayName("State topic rollback: repeated and late requests never lower a phase")
    void noPhaseMovesBackwardsUnderRepeatedAndReorderedRequests() throws BridgeException {
        Random random = new Random(7);
        for (int round = 0; round < 2_000; round++) {
            Fence present = Fence.parse("v1;m;1;PREPARING;-1;");
            List<Request.AdvanceFence> sent = new ArrayList<>();
            for (int step = 0; step < 20; step++) {
                if (sent.isEmpty() || random.nextBoolean()) {
                    Phase phase = List.of(Phase.values()).get(random.nextInt(4));
                    sent.add(to("m;1", phase, phase == Phase.STOPPING, random.nextInt(PARTITIONS)));
                }
                Fence before = present;
                try {
                    present = FenceAdvance.next(
                            "orders", PARTITIONS, HIGHEST, present, sent.get(random.nextInt(sent.size())));
                } catch (BridgeException refused) {
                    assertThat(refused.code()).isIn(ErrorCode.NOT_FENCED, ErrorCode.INVALID_REQUEST);
                }
                for (int partition = 0; partition < PARTITIONS; partition++) {
                    assertThat(present.phaseOf(partition)).isGreaterThanOrEqualTo(before.phaseOf(partition));
                }
                assertThat(present.stopEpoch()).isIn(before.stopEpoch(), 1 << 20);
            }
        }
    }
}
