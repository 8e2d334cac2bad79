// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.command.NamedCluster;
import io.kmirrord.cli.fake.FailedOverClusters;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.SalvageOrigin;
import io.kmirrord.statemachine.SalvageReason;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code describe} names what a failover has left behind, on either cluster. */
final class FollowUpsTest extends FailedOverClusters {
    private static final List<String> BOTH = List.of("--cluster east describe west", "--cluster west describe east");

    @BeforeEach
    void failBack() {
        west.connectTo("e:9092", east);

        run(0, "--cluster east failback west --confirm-loss 12 --active east --yes");
        defineReverse(9, List.of());
        west.state.seed(Samples.heartbeat(1, 1_000));
        east.state.seed(Samples.heartbeat(1, 1_000));
    }

    private String describe(String line) {
        FakeCluster.Run run = east.runIn(
                Map.of(NamedCluster.FILE_VARIABLE, dir.resolve("clusters").toString()), line.split(" ", -1));
        return (run.out() + run.err()).replaceAll("\\s+", " ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"east", "dr"})
    void anUnreplayedSalvageIsShownOnBothClusters(String profile) {
        List<String> patterns = List.of("payments.*");
        west.state.seed(new StateRecord(
                new RecordKey.Mirror("east", 10, "op-0"),
                new RecordValue.Mirror(
                        Map.of("source.profile", profile), patterns, List.of(), patterns, "east-id", 1, false, 1, 0)));
        west.state.seed(new StateRecord(
                new RecordKey.Salvage("east", "orders-0/17-7-1"),
                new RecordValue.Salvage(
                        "orders",
                        Samples.id("orders"),
                        0,
                        17,
                        7,
                        SalvageReason.PREPARING,
                        "east-id",
                        100,
                        112,
                        1,
                        12,
                        99,
                        1,
                        1,
                        "host-1",
                        "/f",
                        1,
                        new SalvageOrigin(SalvageOrigin.FAILBACK, 100, 5, STOP_EPOCH))));
        assertThat(BOTH)
                .allSatisfy(
                        line -> assertThat(describe(line))
                                .contains(
                                        "up to 12 records",
                                        "`mirrorctl --cluster west salvage replay east orders-0/17-7-1 --peer east` on host-1"));
    }
}
