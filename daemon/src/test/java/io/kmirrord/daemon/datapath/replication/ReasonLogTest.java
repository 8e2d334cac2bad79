// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ReasonLogTest {
    private final ReasonLog log = new ReasonLog();

    @Test
    void aSourceThatStaysUnreachableLogsTwoLinesPerPartition() {
        int lines = 0;
        for (int attempt = 1; attempt <= 1_000; attempt++) {
            lines += log.isNews("tries again: source broker 1 is unreachable", attempt) ? 1 : 0;
            lines += log.isNews("goes on at offset 7", attempt) ? 1 : 0;
        }
        assertThat(lines).isEqualTo(2);
    }

    @Test
    void theNextFailureIsLoggedAgain() {
        assertThat(log.isNews("tries again", 1)).isTrue();
        assertThat(log.isNews("goes on at offset 7", 0)).isTrue();
        assertThat(log.isNews("tries again", 1)).isTrue();
        assertThat(log.last()).isEqualTo("tries again");
    }
}
