// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.fuzz;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class MutationsTest {
    private static final byte[] VALID = "{\"type\":\"Mirror\",\"v\":1}".getBytes(StandardCharsets.US_ASCII);

    @Test
    void damagesMostInputsAndLeavesTheOriginalAlone() {
        byte[] before = VALID.clone();
        SplittableRandom random = new SplittableRandom(1);
        int changed = 0;
        for (int round = 0; round < 1_000; round++) {
            byte[] damaged = Mutations.of(VALID, random);
            assertThat(damaged.length).isLessThanOrEqualTo(VALID.length + 256);
            changed += java.util.Arrays.equals(damaged, VALID) ? 0 : 1;
        }
        assertThat(changed).isGreaterThan(950);
        assertThat(VALID).isEqualTo(before);
    }

    @Test
    void givesTheSameOutputForTheSameSeed() {
        assertThat(Mutations.of(VALID, new SplittableRandom(7)))
                .isEqualTo(Mutations.of(VALID, new SplittableRandom(7)));
    }

    @Test
    void damagedTextsMostlyKeepTheirForm() {
        SplittableRandom random = new SplittableRandom(1);
        String valid = "{\"type\":\"Mirror\",\"v\":1}";
        int formed = 0;
        for (int round = 0; round < 1_000; round++) {
            String damaged = TextMutations.of(valid, random);
            formed += damaged.startsWith("{") && damaged.endsWith("}") ? 1 : 0;
        }
        assertThat(formed).isGreaterThan(500);
        assertThat(TextMutations.of("", random)).isNotNull();
    }

    @Test
    void anInputThatFailsItsReaderIsNamed() {
        HostileInput input = new HostileInput("test", 10, 1 << 20);
        assertThat(input.feed(random -> "a", text -> true)).isEqualTo(HostileInput.rounds(10));
        assertThatThrownBy(() -> input.feed(random -> "bad one", text -> text.charAt(70) == 'x'))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("input 0: bad one")
                .hasRootCauseInstanceOf(StringIndexOutOfBoundsException.class);
        assertThatThrownBy(() -> new HostileInput("test", 20, 1 << 20)
                        .feed(random -> 1 << 22, bytes -> new byte[bytes].length > 0))
                .hasMessageContaining("bytes of memory");
    }
}
