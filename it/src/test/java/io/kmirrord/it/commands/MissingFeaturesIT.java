// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.DaemonPages;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.RenamedMembers;
import io.kmirrord.it.fixture.TwoSites;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.Versions;
import io.kmirrord.testkit.junit.Clusters;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Both clusters run a Kafka in which members of tiered storage and of the transaction coordinator have other names. */
@Tag("versions")
final class MissingFeaturesIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @Test
    void mirrorsWorkAndTheMissingFeatureIsRejectedByName() throws IOException {
        Path patch = RenamedMembers.write(
                CLUSTERS.dir(),
                Versions.DEFAULT,
                "copyLogSegment",
                "remoteLogMetadataManagerPlugin",
                "listRemoteLogSegments",
                "handleListTransactions");
        TwoSites sites = TwoSites.start(
                CLUSTERS,
                KafkaCluster.builder().node(1, options -> options.patch(patch)),
                KafkaCluster.builder().node(1, options -> options.patch(patch)));
        Records.create(sites.cluster("west"), "orders", 1, 1);
        Records.write(sites.cluster("west"), "orders", 1, 5);
        sites.mirror("orders");

        Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> {
                    assertThat(sites.run("--cluster east describe west").out())
                            .contains("node 1 lacks 'tiered storage'");
                    assertThat(DaemonPages.read(sites.site("east").daemons().beside(1), "/metrics"))
                            .contains(
                                    "kmirrord_findings{code=\"BRIDGE_DEGRADED\"",
                                    "kmirrord_bridge_hook_failures_total{hook=\"APPEND\"} 0.0",
                                    "kmirrord_log_dir_floor_bytes{dir=");
                });
        Records.create(sites.cluster("west"), "archive", 1, 1);
        assertThat(
                        sites.run(
                                ExitCode.REFUSED,
                                "--cluster east create tiered --source west --topics archive --set topic.config.remote.storage.enable=true --check"))
                .contains("nodes [1] is too old for tiered storage");
        assertThat(sites.run(ExitCode.REFUSED, TwoSites.switchoverTo("east") + " --timeout 20s"))
                .contains("lacks the feature 'switchover'");
        Records.write(sites.cluster("west"), "orders", 1, 5);

        sites.run(ExitCode.OK, "--cluster east promote west --yes");
        Records.write(sites.cluster("east"), "orders", 1, 5);
    }
}
