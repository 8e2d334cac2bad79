// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.monitoring.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.datapath.partition.ActorStatus;
import io.kmirrord.daemon.datapath.partition.MirrorPartition;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.DesiredState;
import io.kmirrord.statemachine.Event;
import io.kmirrord.statemachine.Machine;
import io.kmirrord.statemachine.Now;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.PartitionState;
import io.kmirrord.statemachine.Settings;
import io.kmirrord.statemachine.Settings.History;
import io.kmirrord.statemachine.decision.CutLimits;
import io.kmirrord.statemachine.decision.CutLimits.SalvageScope;
import io.kmirrord.statemachine.decision.RetryPolicy;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class StallsTest {
    private final Stalls stalls = new Stalls();

    /** A partition that is preparing and gets no response. */
    private static ActorStatus preparing(int partition) {
        PartitionId id = new PartitionId("west", new UUID(1, 1), partition);
        Settings settings = new Settings(
                new CutLimits(100, 10_000, SalvageScope.ALL),
                new RetryPolicy(1_000, 60_000, 3, 0.2),
                false,
                Settings.OnGap.CONTINUE,
                Settings.OnLongPause.FAIL,
                true,
                0,
                0,
                History.FOLLOWED);
        DesiredState desired = new DesiredState(1, 0, Desired.MIRRORING, false, false);
        PartitionState state = Machine.step(
                        new PartitionState.Unknown(id),
                        new Event.LeadershipGained(3, desired, settings, null, null),
                        new Now(0, 0))
                .next();
        return new ActorStatus(new MirrorPartition(id, "orders"), state, null, null, "PutFence", 0, -1, -1, -1, false);
    }

    private static List<ActorStatus> preparing(int from, int to) {
        return IntStream.range(from, to).mapToObj(StallsTest::preparing).toList();
    }

    @Test
    void thousandsOfStalledPartitionsAreLoggedAsOneLineAMinute() {
        List<ActorStatus> all = preparing(0, 1_000);
        assertThat(stalls.check(all, 0)).isEmpty();
        assertThat(stalls.report(0)).isNull();
        assertThat(stalls.check(all, 20_000)).hasSize(1_000);
        assertThat(stalls.report(20_000))
                .startsWith("no progress for 20 s: west/orders-0 PREPARING without progress: PutFence; ")
                .endsWith("; and 997 more partitions");
        stalls.check(all, 22_000);
        assertThat(stalls.report(90_000)).as("each stall once").isNull();
    }

    @Test
    void laterStallsWaitForTheNextMinute() {
        stalls.check(preparing(0, 1), 0);
        stalls.check(preparing(0, 3), 10_000);
        stalls.check(preparing(0, 3), 20_000);
        assertThat(stalls.report(20_000)).contains("orders-0").doesNotContain("more");
        stalls.check(preparing(0, 3), 30_000);
        assertThat(stalls.report(30_000)).isNull();
        assertThat(stalls.report(80_000)).contains("orders-1", "orders-2").doesNotContain("orders-0");
    }

    @Test
    void aStallThatEndsBeforeItsReportIsNotReported() {
        stalls.check(preparing(0, 1), 0);
        stalls.check(preparing(0, 3), 10_000);
        stalls.check(preparing(0, 3), 20_000);
        assertThat(stalls.report(20_000)).isNotNull();
        stalls.check(preparing(0, 3), 30_000);

        stalls.check(preparing(0, 2), 80_000);

        assertThat(stalls.report(80_000)).contains("orders-1").doesNotContain("orders-2");
    }
}
