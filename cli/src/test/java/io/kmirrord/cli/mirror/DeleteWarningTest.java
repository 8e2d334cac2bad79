// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.cli.fake.VerbFixture;
import io.kmirrord.model.view.ConfigOrigins;
import io.kmirrord.model.view.MinInSync;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.StateName;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Load balancers find the active cluster through its stopped mirror, and its coordinator raises {@code min.insync.replicas}. */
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

    private void sourceMinimum(String topic, int revision, int value) {
        cluster.state.seed(new StateRecord(
                new RecordKey.ConfigSync("west", topic, Samples.GENERATION),
                new RecordValue.ConfigSync(
                        revision,
                        Map.of(),
                        Map.of(),
                        false,
                        1,
                        new ConfigOrigins(true, Map.of(), null, MinInSync.NONE.with(value, 0)))));
    }

    @Test
    void aMinimumThatIsStillToBeRaisedIsNamedWithItsCommand() {
        VerbFixture.obey(cluster, StateName.STOPPED);
        run("failover west --yes");
        sourceMinimum("orders", 1, 3);
        sourceMinimum("users", 1, 2);
        cluster.minInSync.putAll(Map.of("orders", 1, "users", 2));
        assertThat(run("delete west --yes --timeout 1s"))
                .contains("raised yet for orders, and", "--alter --topic orders --add-config min.insync.replicas=2`");
        assertThat(cluster.state.view().mirror("west")).isEmpty();
    }

    @Test
    void aMinimumThatWasDealtWithIsNotNamed() {
        VerbFixture.obey(cluster, StateName.STOPPED);
        run("failover west --topics orders --yes");
        run("failover west --topics users --drill --yes");
        sourceMinimum("orders", 1, 2);
        sourceMinimum("users", 1, 2);
        assertThat(run("delete west --dry-run")).contains("raised yet for orders, and");
        sourceMinimum("orders", 2, 0);
        assertThat(run("delete west --yes")).doesNotContain("min.insync.replicas");
    }

    @Test
    void aDrillDoesNotMakeTheClusterActive() {
        VerbFixture.obey(cluster, StateName.STOPPED);
        run("failover west --drill --yes");
        assertThat(run("delete west --yes")).doesNotContain(WARNING);
    }
}
