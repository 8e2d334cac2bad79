// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failback;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.kmirrord.bridge.truncation.Obstacle;
import io.kmirrord.cli.base.cluster.LogOffsets;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.io.Sizes;
import io.kmirrord.cli.fake.FailedOverClusters;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.cli.fake.VerbFixture;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Failbacks between clusters that hold different history. */
final class FailbackHistoryTest extends FailedOverClusters {
    @Test
    void thePlanCountsTheOlderRecordsThatTheActiveClusterLacks() throws IOException {
        east.offsets.put(ORDERS, new LogOffsets(40, 131, -1));
        assertThat(olderRecords()).isEqualTo("40");

        east.offsets.put(ORDERS, new LogOffsets(120, 131, -1));
        assertThat(olderRecords()).as("without the divergent tail").isEqualTo("100");
    }

    private String olderRecords() throws IOException {
        return new ObjectMapper()
                .readTree(run(ExitCode.OK, "--cluster east plan failback west -o json")
                        .out())
                .at("/details/older records only on west")
                .asText();
    }

    @Test
    void thePlanAndTheCommandRejectATailInTieredStorage() {
        west.uploaded.put(ORDERS, 100L);
        run(ExitCode.OK, "--cluster east plan failback west");

        west.uploaded.put(ORDERS, 101L);
        assertThat(rejected(ExitCode.REFUSED, "--cluster east plan failback west"))
                .contains("UPLOADED_DATA", "orders-0");
        assertThat(rejected(ExitCode.REFUSED, "--cluster east failback west --confirm-loss 12 --yes"))
                .contains("UPLOADED_DATA");
    }

    @Test
    void thePlanPredictsAReplicationFromScratchAndSaysWhatItCouldNotCheck() {
        assertThat(run(ExitCode.OK, "--cluster east plan failback west").out())
                .doesNotContain("scratch", "not checked");
        west.obstacle = new Obstacle(Obstacle.Kind.FROM_SCRATCH, "broker 2 has compacted it");
        assertThat(run(ExitCode.OK, "--cluster east plan failback west").out())
                .contains("replicate from scratch: orders-0 (broker 2 has compacted it)", "--overwrite-local");
        west.obstacle = new Obstacle(Obstacle.Kind.UNKNOWN, "broker 2 is offline");
        assertThat(run(ExitCode.OK, "--cluster east plan failback west").out())
                .contains("truncation not checked: orders-0 (broker 2 is offline)");
    }

    @Test
    void aReplicationFromScratchNeedsConsentBeforeAnythingIsFenced() {
        west.obstacle = new Obstacle(Obstacle.Kind.FROM_SCRATCH, "broker 2 has compacted it");
        assertThat(run(ExitCode.REFUSED, "--cluster east failback west --confirm-loss 12 --yes")
                        .err())
                .contains("run failback with --overwrite-local");
        assertThat(run(ExitCode.OK, "--cluster east plan failback west --confirm-loss 12 --overwrite-local")
                        .out())
                .doesNotContain("run failback with --");
        assertThat(created(west)).isEmpty();
    }

    @Test
    void aReplicationFromScratchIsRejectedUntilItsSalvageFits() {
        west.obstacle = new Obstacle(Obstacle.Kind.FROM_SCRATCH, "broker 2 has compacted it");
        west.sizes.put(ORDERS, 5L << 30);
        String failback = "--cluster east failback west --confirm-loss 12 --yes --overwrite-local";
        VerbFixture.upgradeDaemons(west, 1L << 30);
        String shortage = "needs " + Sizes.text(5L << 30) + " and has " + Sizes.text(1L << 30);
        assertThat(run(ExitCode.OK, "--cluster east plan failback west").out())
                .as("west has no state topic yet")
                .contains("not checked for every partition");
        assertThat(run(ExitCode.REFUSED, failback).err()).contains(shortage, "salvage.scope=unreplicated");
        assertThat(created(west)).isEmpty();
        assertThat(run(ExitCode.OK, "--cluster east plan failback west").out()).containsIgnoringWhitespaces(shortage);

        VerbFixture.upgradeDaemons(west, 6L << 30);
        run(ExitCode.OK, failback);
    }

    @Test
    void thePlanAndTheCommandRejectATruncationThatWouldWait() {
        west.obstacle = new Obstacle(Obstacle.Kind.WAITS, "it is below min.insync.replicas");
        for (String command : List.of("plan failback west", "failback west --confirm-loss 12 --yes")) {
            assertThat(rejected(ExitCode.REFUSED, "--cluster east " + command))
                    .contains("west cannot yet truncate orders-0 (it is below min.insync.replicas)");
        }
    }

    @Test
    void theReverseMirrorGetsNoSettingThatWouldHarmTheFormerSource() {
        east.state.seed(new StateRecord(
                new RecordKey.Mirror("west", 2, "op-1"),
                new RecordValue.Mirror(
                        Map.of("source.profile", "west", "on.source.shrink", "apply", "replication.factor", "9"),
                        List.of("orders.*"),
                        List.of(),
                        "west-id",
                        1,
                        false,
                        1)));

        run(ExitCode.OK, "--cluster east failback west --confirm-loss 12 --yes");

        int replicas = Samples.facts("orders", 1).replicas().get(0).assigned();
        assertThat(west.state.written())
                .map(StateRecord::value)
                .filteredOn(RecordValue.Mirror.class::isInstance)
                .first()
                .satisfies(created -> assertThat(((RecordValue.Mirror) created).config())
                        .isEqualTo(Map.of("source.profile", "east", "replication.factor", Integer.toString(replicas))));
    }

    @Test
    void aNewReverseMirrorStartsWithoutABrokerThatIsDown() {
        west.fencedBrokers = Set.of(3);
        assertThat(run(ExitCode.OK, "--cluster east plan failback west").out())
                .contains("mirror east gets nodes.ignored=3");
        run(ExitCode.OK, "--cluster east failback west --confirm-loss 12 --yes");
        assertThat(west.state.written())
                .anyMatch(one -> one.value() instanceof RecordValue.Mirror created
                        && "3".equals(created.config().get("nodes.ignored")));
    }

    @Test
    void thePlanNamesTheSettingThatAPreparedReverseMirrorLacks() {
        west.fencedBrokers = Set.of(3);
        run(ExitCode.OK, "--cluster west create east --source east --set nodes.ignored=7");
        assertThat(run(ExitCode.OK, "--cluster east plan failback west").out())
                .contains("config east --set nodes.ignored=3,7`");
    }
}
