// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failback;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.cluster.LogOffsets;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.fake.FailedOverClusters;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.Memory;
import io.kmirrord.statemachine.OffsetGaps;
import io.kmirrord.statemachine.Position;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.Touch;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Failbacks to a former source that has had a stop of its own. */
final class LaterStopsTest extends FailedOverClusters {
    private static final String PLAN = "--cluster east plan failback west";

    @Test
    void aClusterThatTookTheTopicBackIsNotTruncatedAfterItsMirrorIsDeleted() {
        west.offsets.put(ORDERS, new LogOffsets(0, 1_000_140, 131, 2 * STOP_EPOCH));
        for (String command :
                List.of(PLAN, "--cluster east failback west --active east --confirm-loss 1000040 --yes")) {
            assertThat(rejected(ExitCode.REFUSED, command))
                    .contains("west may be the active cluster of orders", "Without the failback command")
                    .doesNotContain("--confirm-loss");
        }
    }

    /** West has had elections, also across the end of a block, or was opened before east's last start. */
    @ParameterizedTest
    @CsvSource({"1,0,40", "1,1,3", "3,2,0", "3,2,40", "3,3,0"})
    void anOrdinaryFailbackIsNotRejected(int stopBlock, int westBlock, int elections) {
        stopped(east, "west", "orders", 5, stopBlock * STOP_EPOCH);
        west.offsets.put(ORDERS, new LogOffsets(0, 112, -1, westBlock * STOP_EPOCH + elections));
        assertThat(run(ExitCode.OK, PLAN).out()).contains("--confirm-loss 12");
    }

    @Test
    void theStopsOfAChainCountOnlyIfTheyHaveReplicatedTheFailover() {
        west.restoreStateTopic();
        define(west, "north", "north-id", Map.of());
        west.offsets.put(ORDERS, new LogOffsets(0, 112, -1, 2 * STOP_EPOCH));
        stopped(west, "north", "orders", 5, 2 * STOP_EPOCH);
        run(ExitCode.OK, PLAN);

        stopped(west, "north", "orders", STOP_EPOCH, 2 * STOP_EPOCH);
        assertThat(run(ExitCode.REFUSED, PLAN).err()).contains("west may be the active cluster");
    }

    private void cancelFailback() {
        west.restoreStateTopic();
        define(west, "east", "east-id", Map.of());
        Recorded stop = new Recorded(
                new EffectId(Samples.GENERATION, Samples.EPOCH, 9),
                StateName.STOPPED,
                "",
                StateName.STOPPED,
                Memory.beginning(null).withTouch(Touch.CUT).withOffsetGaps(new OffsetGaps(List.of(), 1_000_000)),
                -1,
                new Position("", -1, -1, STOP_EPOCH, 0),
                STOP_EPOCH,
                1_000_100,
                null,
                0,
                -1,
                0);
        west.state.seed(Samples.desired("east", "orders", Desired.STOPPED), Samples.record("east", "orders", 0, stop));
        Recorded failover = new Recorded(
                stop.id(),
                StateName.STOPPED,
                "",
                StateName.STOPPED,
                Memory.beginning(null).withTouch(Touch.MIRRORED),
                -1,
                new Position("west-id", 5, 100, STOP_EPOCH, 0),
                STOP_EPOCH,
                100,
                null,
                0,
                -1,
                0);
        east.state.seed(Samples.record("west", "orders", 0, failover));
    }

    /** The whole gap, what retention has left of it, a log that has lost the mark, and one that a later stop has opened. */
    @ParameterizedTest
    @CsvSource({"0,1000108,1,8", "500000,1000108,1,8", "1000104,1000108,1,4", "0,5100,1,5000", "0,1000108,2,1000008"})
    void theGapOfACancelledFailbackDoesNotCountAsRecords(long start, long end, int block, long records) {
        cancelFailback();
        west.offsets.put(ORDERS, new LogOffsets(start, end, -1, block * STOP_EPOCH));
        assertThat(run(ExitCode.OK, PLAN).out()).contains("records to truncate: " + records + "\n");
    }

    @Test
    void theDaemonsStillGetTheBoundInOffsets() {
        cancelFailback();
        west.offsets.put(ORDERS, new LogOffsets(0, 1_000_108, -1, STOP_EPOCH));
        run(ExitCode.OK, "--cluster east failback west --confirm-loss 8 --yes");
        assertThat(written(west, DaemonRequest.StartRequest.class))
                .map(DaemonRequest.StartRequest::confirmedLoss)
                .containsExactly(1_000_008L);
    }
}
