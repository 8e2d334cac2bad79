// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.model.view.BridgeCondition;
import io.kmirrord.model.view.Coordinated;
import io.kmirrord.model.view.ReadinessSummary;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Rehearsal;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.StateName;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Plans and moves know what {@code check} has just reported. */
final class PlanReadinessTest {
    private static final String FAULT = "controller 9: it runs without a storage bridge";
    private static final List<Rehearsal.Fault> NEW_FAULT =
            List.of(new Rehearsal.Fault("CONTROLLER_UNUSABLE", "", FAULT, false));

    private final FakeCluster cluster = new FakeCluster();

    @BeforeEach
    void mirror() {
        cluster.state.seed(Samples.mirror("west", ".*"));
        cluster.state.seed(Samples.heartbeat(2, 0));
        cluster.state.seed(Samples.desired("west", "orders", Desired.MIRRORING));
        cluster.state.seed(Samples.state("west", "orders", 0, StateName.MIRRORING, 1));
        cluster.topics.put("orders", Samples.facts("orders", 1));
        cluster.progress.put(
                new PartitionId("west", Samples.id("orders"), 0), Samples.progress("west", "orders", 0, 10, 10));
    }

    private void report(List<Rehearsal.Fault> faults, List<String> openItems) {
        Coordinated coordinated = new Coordinated(
                3_600_000, Samples.coordinated(2_000).rounds(), -1, new ReadinessSummary(true, openItems, List.of()));
        cluster.state.seed(new StateRecord(
                new RecordKey.Heartbeat(1),
                new RecordValue.Heartbeat(
                        3,
                        "host-1",
                        "0.7.0",
                        true,
                        FakeCluster.NOW_MS - 2_000,
                        "",
                        null,
                        List.of(),
                        Map.of("west", coordinated),
                        List.of(),
                        List.of(),
                        List.of(),
                        new Rehearsal(List.of(), faults),
                        BridgeCondition.NONE,
                        -1)));
    }

    @Test
    void aNewFaultIsInThePlanOfAFailoverBeforeItMakesTheMirrorUnhealthy() {
        report(NEW_FAULT, List.of());
        assertThat(cluster.run("plan", "failover", "west").out())
                .contains(FAULT, "[REHEARSAL_FAILED]")
                .doesNotContain("blocked");
        assertThat(cluster.run("failover", "west", "--dry-run").out()).contains(FAULT);
        assertThat(cluster.run("describe", "west").out()).contains("is healthy");
    }

    @Test
    void aNewFaultBlocksThePlanOfAPromotion() {
        report(NEW_FAULT, List.of());
        assertThat(cluster.run("plan", "promote", "west").out()).contains(FAULT, "blocked by REHEARSAL_FAILED");
    }

    @Test
    void thePlanOfAFailoverWarnsOfOpenItems() {
        report(List.of(), List.of("acls"));
        assertThat(cluster.run("plan", "failover", "west").out())
                .contains("warning: Not ready for a disaster (acls); run `mirrorctl check west`")
                .doesNotContain("REHEARSAL_FAILED");
    }
}
