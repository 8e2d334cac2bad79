// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ExtentTest {
    private static final List<Integer> CASES = List.of(1, 2, 3, 4, 5, 6, 7);

    @Test
    void withoutATurnEverythingRuns() {
        assertThat(Extent.parse(null).share(CASES, 3)).isEqualTo(CASES);
        assertThat(Extent.parse("").choose(6, 60)).isEqualTo(60);
        assertThat(Extent.parse("0").choose(6, 60)).isEqualTo(6);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 8})
    void successiveTurnsRunEachCaseOnce(int first) {
        assertThat(IntStream.range(first, first + 3)
                        .mapToObj(Integer::toString)
                        .flatMap(turn -> Extent.parse(turn).share(CASES, 3).stream()))
                .containsExactlyInAnyOrderElementsOf(CASES);
    }

    @Test
    void aSelectionThatCouldRunNothingIsRejected() {
        assertThatThrownBy(() -> Extent.parse("-1")).hasMessageContaining("'-1'");
        assertThatThrownBy(() -> Extent.parse("").share(CASES, 8)).hasMessageContaining("1 to 7");
    }
}
