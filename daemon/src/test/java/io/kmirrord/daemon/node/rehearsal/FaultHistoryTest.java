// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.assessment.RehearsalReason;
import io.kmirrord.model.view.Rehearsal;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class FaultHistoryTest {
    private final FaultHistory history = new FaultHistory();

    private boolean lasts(int second, String... brokers) {
        List<Failed> failures = Stream.of(brokers)
                .map(broker -> new Failed(RehearsalReason.BROKER_UNREACHABLE, broker, "at " + second))
                .toList();
        return history.next(failures, Duration.ofSeconds(second).toNanos()).stream()
                .anyMatch(Rehearsal.Fault::lasting);
    }

    @Test
    void aFaultLastsAfterThirtySecondsWhateverItsTextAndEndsWithOneSuccess() {
        assertThat(List.of(lasts(0, "1"), lasts(29, "1"), lasts(30, "1"), lasts(40), lasts(50, "1")))
                .containsExactly(false, false, true, false, false);
    }

    @Test
    void aRollingRestartIsNoLastingFault() {
        assertThat(List.of(lasts(0, "1"), lasts(20, "1", "2"), lasts(40, "2", "3"), lasts(60, "3", "1")))
                .containsOnly(false);
    }
}
