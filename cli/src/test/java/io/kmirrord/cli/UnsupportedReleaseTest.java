// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.VerbFixture;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.StateName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands on a cluster in which the daemon on node 2 has skipped 0.7.0. */
final class UnsupportedReleaseTest {
    private static final String OLDER = "daemon 0.6.0 on node 2";
    private final FakeCluster cluster = VerbFixture.west();

    private void reportedAgo(long ageMs) {
        cluster.state.seed(new StateRecord(
                new RecordKey.Heartbeat(2),
                new RecordValue.Heartbeat(9, "host-2", "0.6.0", true, FakeCluster.NOW_MS - ageMs, "")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "create north --source north",
                "config west --set salvage.scope=unreplicated",
                "start west",
                "promote west",
                "check west"
            })
    void aCommandThatCanWaitIsRejected(String line) {
        reportedAgo(0);
        VerbFixture.refused(
                cluster,
                cluster.run(line.split(" ", -1)),
                CliError.UNSUPPORTED_RELEASE,
                OLDER,
                "upgrade them to 0.7.0 first");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "failover west --yes",
                "failover west --yes --degraded",
                "stop west --yes",
                "describe west",
                "list"
            })
    void aFailoverAndTheStatusOnlyWarn(String line) {
        reportedAgo(0);
        VerbFixture.obey(cluster, StateName.STOPPED);
        FakeCluster.Run run = cluster.run(line.split(" ", -1));
        assertThat(run.exitCode()).as("%s", run).isEqualTo(ExitCode.OK);
        assertThat(run.err()).contains("warning: ", OLDER);
    }

    @Test
    void aRemovedNodeCountsOnlyForAnHour() {
        reportedAgo(3_600_000);
        FakeCluster.Run run = cluster.run("config", "west", "--set", "salvage.scope=unreplicated");
        assertThat(run.exitCode()).as("%s", run).isEqualTo(ExitCode.OK);
        assertThat(run.err()).doesNotContain(OLDER);
    }
}
