// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.TopicSettings;
import io.kmirrord.it.rpo.WriteLedger;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.Release;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Limits while both clusters, of two brokers each, are upgraded from the previous release. The source goes first; {@link UpgradeIT} has the other order. */
@Tag("upgrade")
@Timeout(1500)
final class RpoUpgradeIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @Test
    void aRollingUpgradeUnderALimitOfSixtySecondsFailsNoSend() throws Exception {
        Release former = Release.released(Release.PREVIOUS);
        try (UpgradedSite west = new UpgradedSite(CLUSTERS, "west", former, Map.of());
                UpgradedSite east = new UpgradedSite(
                        CLUSTERS,
                        "east",
                        former,
                        Map.of(
                                "west",
                                Map.of("bootstrap.servers", west.cluster().bootstrapServers())))) {
            List.of("old", "new", "tight").forEach(topic -> Records.create(west.cluster(), topic, 2, 2));
            east.formerMirrorctl(
                    "create", "west", "--source", "west", "--topics", "old,new,tight", "--set", "replication.factor=2");
            east.formerMirrorctl("start", "west");
            east.formerMirrorctl("--cluster east rpo set west --topics old --max 60s --yes".split(" ", -1));
            assertThat(run(east, "rpo set west --topics new --max 60s --yes")).doesNotContain("stopping one");
            try (WriteLedger older = new WriteLedger(west.cluster(), "old", 2);
                    WriteLedger newer = new WriteLedger(west.cluster(), "new", 2)) {
                for (UpgradedSite site : List.of(west, east)) {
                    site.upgradeBridges();
                    for (KafkaNode node : site.cluster().brokers()) {
                        site.restartDaemon(node.id());
                        site.awaitReady(node.id(), "ok");
                    }
                    older.awaitProgress();
                    newer.awaitProgress();
                }
                assertThat(older.finish()).isEmpty();
                assertThat(newer.finish()).isEmpty();
            }
            try (TopicSettings settings = new TopicSettings(east.cluster())) {
                settings.set("tight", Map.of("min.insync.replicas", "2"));
            }
            assertThat(run(east, "export")).contains("topics: new", "topics: old");
            assertThat(run(east, "rpo set west --topics tight --max 60s --release-after 1h --yes"))
                    .contains("stopping one destination broker closes the source");
            assertThat(run(east, "failover west --topics old,new --yes")).contains("RPO limit 60 s: new,old");
        }
    }

    private static String run(UpgradedSite site, String line) {
        Console run = Console.in(
                Map.of(
                        "MIRRORCTL_CLUSTERS",
                        site.dir().resolve("clusters.properties").toString()),
                ("--cluster east " + line).split(" ", -1));
        assertThat(run.exitCode()).as("%s%n%s", line, run).isZero();
        return run.out();
    }
}
