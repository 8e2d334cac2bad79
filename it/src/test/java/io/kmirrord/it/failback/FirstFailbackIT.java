// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failback;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.limits.SmallVolume;
import io.kmirrord.testkit.junit.Clusters;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The former source has never been a destination, so it has no state topic. One of its three brokers stays down. */
@Tag("failback")
@EnabledIfSystemProperty(named = "user.name", matches = "root", disabledReason = "it mounts a volume")
final class FirstFailbackIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @Test
    void aReplicationFromScratchStartsOnlyWhenItsSalvageFits() throws Exception {
        UnevenSites sites = UnevenSites.beforeFirstFailback(CLUSTERS);
        SmallVolume salvages = CLUSTERS.manage(SmallVolume.mount(sites.west().salvage(), 1 << 20));
        TopicPartition log = sites.create("users", UnevenSites.COMPACTED, 1, 2, 3);
        UnevenSites.write(sites.west(), log, 0, "a", "b");
        sites.run(ExitCode.OK, "east create west --source west --set replication.factor=1");
        sites.run(ExitCode.OK, "east start west --topics users");
        UnevenSites.awaitEnd(sites.east(), log, 2);
        sites.run(ExitCode.OK, "east failover west --yes");
        sites.west().cluster().node(3).stop();
        // An unreplicated value replaces a replicated one, so that no truncation can undo it.
        UnevenSites.write(sites.west(), log, 2, "a");
        UnevenSites.write(sites.west(), log, 4, "filler");
        UnevenSites.eventually(
                () -> assertThat(UnevenSites.offsets(sites.west(), 1, log)).doesNotContain(0L));
        UnevenSites.write(sites.east(), log, 0, "c");
        UnevenSites.eventually(() -> assertThat(sites.run(ExitCode.OK, "east plan failback west"))
                .contains("from scratch", "not checked for every partition"));

        String failback = "east failback west --yes --active east --confirm-loss 2 --overwrite-local";
        assertThat(sites.run(ExitCode.REFUSED, failback))
                .contains("for the salvages, node 1")
                .doesNotContain("created mirror");
        assertThat(Tables.of(sites.west(), log)).containsEntry("a", "minute 2");

        salvages.leaveFree(1L << 30);
        UnevenSites.eventually(() ->
                assertThat(sites.run(ExitCode.OK, "east plan failback west")).doesNotContain("space for salvages"));
        sites.run(ExitCode.OK, failback);
        UnevenSites.write(sites.east(), log, 0, "d");
        UnevenSites.eventually(() -> assertThat(Tables.of(sites.west(), log))
                .isEqualTo(Tables.of(sites.east(), log))
                .containsOnlyKeys("a", "b", "c", "d"));
    }
}
