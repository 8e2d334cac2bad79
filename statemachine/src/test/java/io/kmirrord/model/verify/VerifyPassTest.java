// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.verify;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class VerifyPassTest {
    private final VerifyPass begun = VerifyPass.begin(1, 5).within(100, 1_000);

    private static CopyDifference missing(int node, long first, long last) {
        return new CopyDifference(node, first, last, "missing");
    }

    @Test
    void adjacentDifferencesAreMerged() {
        VerifyPass pass = begun.advanced(120, 1, 0, List.of(missing(1, 100, 109), missing(2, 100, 109)))
                .advanced(130, 1, 0, List.of(missing(1, 110, 119), missing(2, 120, 129)));
        assertThat(pass.differences())
                .containsExactly(missing(1, 100, 119), missing(2, 100, 109), missing(2, 120, 129));
        assertThat(pass.differing()).isEqualTo(3);
        assertThat(pass.ended(9).isEqual()).isFalse();
    }

    @Test
    void onlyTheFirstDifferencesAreListedButAllAreCounted() {
        VerifyPass pass = begun.advanced(
                900,
                1,
                0,
                IntStream.range(0, 30)
                        .mapToObj(i -> missing(1, 100 + 20 * i, 109 + 20 * i))
                        .toList());
        assertThat(pass.differences()).hasSize(VerifyPass.MOST_LISTED).startsWith(missing(1, 100, 109));
        assertThat(pass.differing()).isEqualTo(30);
    }

    @Test
    void aPassContinuesAtTheCurrentLogStartOffset() {
        VerifyPass half = begun.advanced(400, 1, 0, List.of());
        assertThat(half.within(300, 1_000)).isEqualTo(half);
        assertThat(half.within(500, 1_000).to()).isEqualTo(500);
        assertThat(half.within(500, 1_000).from()).isEqualTo(100);
        assertThat(half.ended(9).isEqual()).isTrue();
        assertThat(half.hindered("node 3 is not in sync").ended(9).isEqual()).isFalse();
    }
}
