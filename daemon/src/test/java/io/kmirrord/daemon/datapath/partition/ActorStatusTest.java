// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.datapath.replication.CopyPhase;
import io.kmirrord.daemon.datapath.replication.LogEnd;
import io.kmirrord.daemon.datapath.replication.Progress;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.PartitionState;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class ActorStatusTest {
    private static final PartitionId ORDERS = new PartitionId("west", new UUID(1, 2), 0);

    /** The response to the last append had the high watermark from before that append. */
    private static long lag(@Nullable CopyPhase phase) {
        Progress progress = new Progress(new LogEnd(1, 0, 100, 90, 0), List.of(), 0, true, 100, 0, false, 0);
        return new ActorStatus(
                        new MirrorPartition(ORDERS, "orders"),
                        new PartitionState.Unknown(ORDERS),
                        progress,
                        phase,
                        "",
                        0,
                        -1,
                        0,
                        1_000,
                        false)
                .lag();
    }

    @Test
    void uncommittedRecordsCountAsLagDuringReplication() {
        assertThat(lag(CopyPhase.COPYING)).isEqualTo(10);
    }

    @Test
    void theLastAppendIsNoLagDuringAPauseOrAnOutage() {
        assertThat(lag(null)).isZero();
        assertThat(lag(CopyPhase.BEGINNING)).isZero();
    }
}
