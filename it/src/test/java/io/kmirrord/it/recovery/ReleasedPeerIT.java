// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.ProfileFiles;
import io.kmirrord.testkit.mirror.Release;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** East and {@code mirrorctl} run this build, while west still runs the previous release. */
@Tag("upgrade")
@Timeout(900)
final class ReleasedPeerIT {
    private static final String TOPIC = "orders";

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @Test
    void aFailbackAndSwitchoversInBothDirectionsKeepEveryRecord() throws Exception {
        // The profile is written again when the other cluster has an address.
        Map<String, Map<String, String>> profiles = Map.of("east", Map.of("bootstrap.servers", "127.0.0.1:1"));
        try (UpgradedSite west = new UpgradedSite(CLUSTERS, "west", Release.released(Release.PREVIOUS), profiles, 1);
                UpgradedSite east =
                        new UpgradedSite(CLUSTERS, "east", Release.present(), Map.of("west", west.profile()), 1)) {
            new ProfileFiles(west.dir().resolve("sources")).write("east", east.profile());
            Path clusters = UpgradedSite.pair(west, east);
            Records.create(west.cluster(), TOPIC, 1, 1);
            west.write(TOPIC, "first");
            east.formerMirrorctl("create", "west", "--source", "west", "--topics", TOPIC);
            east.formerMirrorctl("start", "west");
            east.awaitValues(TOPIC, "first");

            run(clusters, "--cluster east failover west");
            east.write(TOPIC, "failed over");
            run(clusters, "--cluster east failback west --active east");
            west.awaitValues(TOPIC, "first", "failed over");

            run(clusters, "--cluster west switchover east");
            west.write(TOPIC, "switched back");
            east.awaitValues(TOPIC, "first", "failed over", "switched back");

            run(clusters, "--cluster east switchover west");
            east.write(TOPIC, "switched again");
            west.awaitValues(TOPIC, "first", "failed over", "switched back", "switched again");
        }
    }

    private static void run(Path clusters, String line) {
        Console run = Console.in(
                Map.of("MIRRORCTL_CLUSTERS", clusters.toString()), (line + " --yes --timeout 180s").split(" ", -1));
        assertThat(run.exitCode()).as("%s%n%s", line, run).isZero();
    }
}
