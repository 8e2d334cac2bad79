// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class LogStartTest {
    @Test
    void aStartInsideABatchWaitsForTheFollowers() {
        Progress empty = new Progress(new LogEnd(77, 40, 40, 40, -1), List.of(), 0, true, 90, 40, false, 40);
        Progress appended =
                empty.appending(new BatchRange(37, 44, 45, 5, 5, 100, 1, 0)).appended(37);

        assertThat(appended.logStartBehind()).isFalse();
        assertThat(appended.wantsHighWatermark()).isTrue();
        assertThat(appended.replicated(45).logStartBehind()).isTrue();
    }
}
