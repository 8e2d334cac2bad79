// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.VerbFixture;
import io.kmirrord.statemachine.StateName;
import org.junit.jupiter.api.Test;

/** Load balancers find the active cluster through its stopped mirror. */
final class DeleteWarningTest {
    private static final String WARNING = "a load balancer cannot learn that this cluster is active";

    private final FakeCluster cluster = VerbFixture.west();

    private String run(String line) {
        var run = cluster.run(line.split(" ", -1));
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run.out() + run.err();
    }

    @Test
    void theDryRunThePromptAndTheResultWarnAfterAFailover() {
        VerbFixture.obey(cluster, StateName.STOPPED);
        run("failover west --yes");
        assertThat(run("delete west --dry-run")).contains(WARNING);
        cluster.type("no");
        assertThat(cluster.run("delete", "west").err()).contains(WARNING);
        assertThat(run("delete west --yes")).contains(WARNING);
    }

    @Test
    void aStopRetiresAStandbyUnlessAFailoverFollows() {
        VerbFixture.obey(cluster, StateName.STOPPED);
        run("stop west --yes");
        assertThat(run("delete west --dry-run")).doesNotContain(WARNING);
        run("failover west --yes");
        assertThat(run("delete west --dry-run")).contains(WARNING);
    }

    @Test
    void aDrillDoesNotMakeTheClusterActive() {
        VerbFixture.obey(cluster, StateName.STOPPED);
        run("failover west --drill --yes");
        assertThat(run("delete west --yes")).doesNotContain(WARNING);
    }
}
