// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli;

import static io.kmirrord.cli.fake.VerbFixture.west;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.Leaders;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.statemachine.Cuts;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.Memory;
import io.kmirrord.statemachine.Position;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.SalvageReason;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.Touch;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statemachine.decision.PlannedCut;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The counts after an end-drill that has salvaged offsets 10 to 15, a mark and five records, and then failed. */
final class UnfinishedTruncationTest {
    private static final EffectId ID = new EffectId(Samples.GENERATION, Samples.EPOCH, 50);
    private static final Memory PLANNED =
            Memory.beginning(null).withTouch(Touch.CUT).withPlannedCut(new PlannedCut(10, false, 1 << 20, 0));

    private final FakeCluster cluster = west();

    private String failoverAfter(long stoppedEnd, long mark) {
        Recorded stopped = new Recorded(
                ID,
                StateName.STOPPED,
                "",
                StateName.STOPPED,
                PLANNED.withCuts(new Cuts(0, 0, 0, List.of(), stoppedEnd)),
                -1,
                new Position("source-cluster", 0, 10, 1 << 21, 0),
                1 << 21,
                mark,
                null,
                0,
                -1,
                0);
        cluster.state.react(record -> record.value() instanceof RecordValue.MirrorTopic
                ? List.of(Samples.record("west", "users", 0, stopped))
                : List.of());
        Leaders.confirm(cluster);
        return cluster.run("failover", "west", "--topics", "users").out();
    }

    @Test
    void aFailoverNamesTheRecordsThatRemainAndDoesNotCountThemAsTransactions() {
        assertThat(failoverAfter(16, 16))
                .contains("not truncated: users-0 (offsets 10 to 15)", "drill")
                .doesNotContain("transactions aborted");
    }

    @Test
    void aTransactionThatWasOpenIsStillCounted() {
        assertThat(failoverAfter(16, 17)).contains("transactions aborted: 1");
    }

    @Test
    void theStateOfAnOlderDaemonGivesNoCount() {
        assertThat(failoverAfter(0, 16)).contains("done").doesNotContain("transactions aborted");
    }

    @Test
    void aSalvageIsNotReportedAsATruncation() {
        Cuts salvaged = new Cuts(1, 5, 400, List.of(new Cuts.Cut(ID, SalvageReason.PREPARING, 10, 16, 5, 400)));
        Recorded failed = new Recorded(
                ID,
                StateName.FAILED,
                "",
                StateName.PREPARING,
                PLANNED.withCuts(salvaged).withFailedRevision(99),
                -1,
                null,
                -1,
                -1,
                new Failure(FailureCode.REPLICAS_LAG, "broker 3"),
                9,
                -1,
                0);
        cluster.state.seed(Samples.failed("west", "users", 0, FailureCode.REPLICAS_LAG, 9, -1));
        cluster.state.react(record -> record.value() instanceof RecordValue.MirrorTopic
                ? List.of(Samples.record("west", "users", 0, failed))
                : List.of());
        assertThat(cluster.run("recover", "west", "--topics", "users").out())
                .contains("truncation not confirmed: users-0")
                .doesNotContain("records cut");
    }
}
