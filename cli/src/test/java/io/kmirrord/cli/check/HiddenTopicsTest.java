// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.check;

import static io.kmirrord.cli.fake.VerbFixture.obey;
import static io.kmirrord.cli.fake.VerbFixture.refused;
import static io.kmirrord.cli.fake.VerbFixture.west;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.cluster.DestinationTopic;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.statemachine.StateName;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A topic that another user mirrors and that this user may not describe must not make the commands unusable. */
final class HiddenTopicsTest {
    private final FakeCluster cluster = west();

    @BeforeEach
    void hide() {
        cluster.topics.put("users", DestinationTopic.HIDDEN);
    }

    @Test
    void theAvailableInformationIsShown() {
        var run = cluster.run("describe");
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
        assertThat(run.out()).contains("orders", "users").doesNotContain("no leader", "deleted");
        assertThat(run.err())
                .contains(
                        "1 topic, including users: User:ANONYMOUS needs DESCRIBE on topic users of the cluster at",
                        "--add --allow-principal User:ANONYMOUS --operation Describe --topic users`");
    }

    @Test
    void aFailoverEndsOnceAllPartitionStatesAreStopped() {
        obey(cluster, StateName.STOPPED);
        var run = cluster.run("failover", "west", "--yes");
        assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(ExitCode.OK);
    }

    @Test
    void aMirrorWhosePartitionsCannotBeCountedIsNotDeleted() {
        refused(
                cluster,
                cluster.run("delete", "west"),
                CliError.NOT_AUTHORIZED,
                "--add --allow-principal User:ANONYMOUS --operation Describe --topic users");
    }
}
