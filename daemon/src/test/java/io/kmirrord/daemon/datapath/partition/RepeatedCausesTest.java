// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class RepeatedCausesTest {
    private final RepeatedCauses causes = new RepeatedCauses();

    @Test
    void aCauseThatLastsWarnsOnceAMinute() {
        assertThat(IntStream.range(0, 150).filter(second -> causes.shouldWarn("lag", SECONDS.toNanos(second))))
                .containsExactly(0, 60, 120);
    }

    @Test
    void oneCauseDoesNotHideAnother() {
        assertThat(causes.shouldWarn("lag", 0)).isTrue();
        assertThat(causes.shouldWarn("disk", 1)).isTrue();
        assertThat(causes.shouldWarn("lag", 2)).isFalse();
    }
}
