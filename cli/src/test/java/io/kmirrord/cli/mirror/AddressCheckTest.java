// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.FakeCluster.Run;
import io.kmirrord.cli.fake.VerbFixture;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.testkit.mirror.StateValues;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AddressCheckTest {
    private final FakeCluster cluster = VerbFixture.west();

    private void daemon(int node, long ageMs, String... allowed) {
        cluster.state.seed(new StateRecord(
                new RecordKey.Heartbeat(node),
                StateValues.heartbeat(
                        2, "host", "0.7.0", true, FakeCluster.NOW_MS - ageMs, "", List.of(allowed), List.of())));
    }

    private void rejected(String... arguments) {
        VerbFixture.refused(cluster, cluster.run(arguments), CliError.ADDRESS_REJECTED, "nodes [2]");
    }

    @Test
    void createConfigAndApplyRejectAnAddressThatOneDaemonRejects(@TempDir Path folder) throws IOException {
        daemon(1, 0, "*");
        daemon(2, 0, "east east-1:9092");
        rejected("create", "north", "--source", "east-1:9092");
        rejected("create", "east", "--source", "east-2:9092", "--dry-run");
        rejected("create", "east", "--source", "east-1:9092", "--set", "source.address.map=east-1:9092=other:1");
        rejected("config", "west", "--set", "source.bootstrap.servers=other:9092");
        String exported = cluster.run("export").out();
        Path file = Files.writeString(folder.resolve("mirrors.yaml"), exported.replace(":9092", ":9093"));
        rejected("apply", "-f", file.toString());
    }

    @Test
    void profilesAllowedAddressesAndOtherSettingsPassSilently() {
        daemon(1, 0, "*");
        daemon(2, 0, "east east-1:9092");
        for (Run run : List.of(
                cluster.run("create", "east", "--source", "east-1:9092"),
                cluster.run("create", "north", "--source", "north"),
                cluster.run("config", "west", "--set", "fetch.bytes.per.second=1000000"))) {
            assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
            assertThat(run.err()).isEmpty();
        }
    }

    @Test
    void withoutACurrentReportOfABrokersDaemonItOnlyWarns() {
        daemon(2, 60_000);
        daemon(9, 0);
        Run run = cluster.run("create", "east", "--source", "east-1:9092");
        assertThat(run.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(run.err()).contains("no running daemon reports", "mirrorctl check east");
    }
}
