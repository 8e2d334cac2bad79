// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.assessment;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.assessment.Quantity.AtLeast;
import io.kmirrord.model.assessment.Quantity.Exact;
import io.kmirrord.model.assessment.Quantity.Unknown;
import java.util.List;
import org.junit.jupiter.api.Test;

final class QuantityTest {

    private static Quantity sum(Quantity... parts) {
        return Quantity.sum(List.of(parts), 99);
    }

    @Test
    void aSumIsExactOnlyIfEveryPartIsAndIsAsOldAsItsOldestPart() {
        assertThat(sum()).isEqualTo(new Exact(0, 99));
        assertThat(sum(new Exact(2, 20), new Exact(3, 10))).isEqualTo(new Exact(5, 10));
        assertThat(sum(new Exact(2, 20), new AtLeast(3, 30, "stale"))).isEqualTo(new AtLeast(5, 20, "stale"));
    }

    @Test
    void anUnknownPartIsNeverCountedAsZero() {
        assertThat(sum(new Exact(0, 20), new Unknown("no report"))).isEqualTo(new AtLeast(0, 20, "no report"));
        assertThat(sum(new Unknown("first"), new Unknown("second"))).isEqualTo(new Unknown("first"));
        assertThat(new Unknown("no report").isExactlyZero()).isFalse();
        assertThat(new AtLeast(0, 1, "stale").isExactlyZero()).isFalse();
        assertThat(new Exact(0, 1).isExactlyZero()).isTrue();
    }

    @Test
    void aSumDoesNotOverflow() {
        assertThat(sum(new Exact(Long.MAX_VALUE, 1), new Exact(2, 1)).lowerBound())
                .isEqualTo(Long.MAX_VALUE);
    }
}
