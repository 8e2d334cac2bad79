// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class DescribeStopOpTest {
    private static final long WEEK_MS = 604_800_000;

    @Test
    void aStateLogHasOnePartitionAndKeepsItsRecords() {
        assertThat(DescribeStopOp.isStateLog(1, true, WEEK_MS, -1)).isTrue();
        assertThat(DescribeStopOp.isStateLog(1, false, -1, -1)).isTrue();
        assertThat(DescribeStopOp.isStateLog(1, false, Long.MAX_VALUE, -1)).isTrue();
        assertThat(DescribeStopOp.isStateLog(1, false, WEEK_MS, -1)).isFalse();
        assertThat(DescribeStopOp.isStateLog(1, false, -1, 1_000)).isFalse();
        assertThat(DescribeStopOp.isStateLog(2, true, -1, -1)).isFalse();
    }

    @Test
    void everyInSyncFollowerMustHaveFetchedAtTheLogEnd() {
        CutBarrier.Seen offline = new CutBarrier.Seen(3, "", -1, false);
        for (long fetched : List.of(-1L, 59L, 60L, 61L)) {
            assertThat(DescribeStopOp.allEndAt(List.of(new CutBarrier.Seen(2, "", fetched, true), offline), 60))
                    .isEqualTo(fetched == 60);
        }
    }
}
