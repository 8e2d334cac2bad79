// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AwaitOpTest {
    @ParameterizedTest
    @CsvSource({"0, 2", "20, 2", "200, 20", "20000, 50"})
    void onlyALongWaitPollsLessOften(long waitedMs, long pollMs) {
        assertThat(AwaitOp.pollNanos(TimeUnit.MILLISECONDS.toNanos(waitedMs)))
                .isEqualTo(TimeUnit.MILLISECONDS.toNanos(pollMs));
    }
}
