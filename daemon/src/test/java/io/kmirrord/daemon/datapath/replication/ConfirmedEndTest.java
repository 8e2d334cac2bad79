// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ConfirmedEndTest {
    @ParameterizedTest
    @CsvSource({"0, 30", "1, 20", "2, 10"})
    void appendsInFlightDoNotCount(int inFlight, long expected) {
        List<Progress.Chunk> ahead = List.of(new Progress.Chunk(20, 1), new Progress.Chunk(30, 1));
        Progress progress = new Progress(new LogEnd(1, 0, 30, 10, 0), ahead, inFlight, false, 30, 0, false, 0);
        assertThat(progress.confirmedEnd()).isEqualTo(expected);
    }
}
