// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class FenceTest {
    /** The longest value that the bridge accepts; Kafka's own limit is 32,767. */
    private static final int MOST_CHARACTERS = 30_000;

    private static final List<Phase> THREE = List.of(Phase.MIRRORING, Phase.STOPPING, Phase.STOPPED);

    private static Fence mixed(int partitions, Phase rest) {
        SortedMap<Integer, Phase> exceptions = new TreeMap<>();
        for (int partition = 0; partition < partitions; partition++) {
            Phase phase = THREE.get(partition % 3);
            if (phase != rest) {
                exceptions.put(partition, phase);
            }
        }
        return new Fence("m".repeat(200), 4, rest, 1 << 20, exceptions);
    }

    @ParameterizedTest
    @EnumSource
    void aTopicWithManyPartitionsInThreePhasesFitsIntoOneValue(Phase rest) {
        for (int partitions : new int[] {3_301, 3_302, 80_000}) {
            Fence fence = mixed(partitions, rest);
            assertThat(fence.toText()).startsWith("v2;").hasSizeLessThan(MOST_CHARACTERS);
            assertThat(Fence.parse(fence.toText())).isEqualTo(fence);
        }
    }

    @Test
    void fewExceptionsAreListedInTheFormatThatEveryReleaseReads() {
        Fence fence = mixed(3, Phase.STOPPING);
        assertThat(fence.toText()).endsWith(";4;STOPPING;1048576;0=MIRRORING,2=STOPPED");
        assertThat(Fence.parse(fence.toText())).isEqualTo(fence);
        Fence most = mixed(1_000, Phase.STOPPING);
        assertThat(most.toText()).startsWith("v1;").hasSizeLessThan(MOST_CHARACTERS);
        assertThat(Fence.parse(most.toText())).isEqualTo(most);
    }

    @Test
    void aMalformedValueIsRejected() {
        assertThatIllegalArgumentException().isThrownBy(() -> Fence.parse("v2;m;4;STOPPING;-1;***"));
        assertThatIllegalArgumentException().isThrownBy(() -> Fence.parse("v3;m;4;STOPPING;-1;"));
    }
}
