// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Committed;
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

/** The previous release fails over and back with its own programs, and this one replays the salvage. {@code StoredSalvagesTest} has the earlier ones. */
@Tag("upgrade")
@Timeout(900)
final class ReleasedSalvagesIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @Test
    void theUnreplicatedRecordsAreRecoveredOnce() throws Exception {
        Release former = Release.released(Release.PREVIOUS);
        // The profile is written again when the other cluster has an address.
        Map<String, Map<String, String>> profiles = Map.of("east", Map.of("bootstrap.servers", "127.0.0.1:1"));
        try (UpgradedSite west = new UpgradedSite(CLUSTERS, "west", former, profiles, 1);
                UpgradedSite east = new UpgradedSite(CLUSTERS, "east", former, Map.of("west", west.profile()), 1)) {
            new ProfileFiles(west.dir().resolve("sources")).write("east", east.profile());
            Records.create(west.cluster(), "orders", 1, 1);
            west.write("orders", "common");
            east.formerMirrorctl("create", "west", "--source", "west", "--topics", "orders");
            east.formerMirrorctl("start", "west");
            east.awaitValues("orders", "common");
            east.formerMirrorctl("failover", "west", "--yes");
            west.write("orders", "lost");
            east.write("orders", "moved");
            east.formerMirrorctl("--cluster", "east", "failback", "west", "--yes", "--active=east", "--confirm-loss=1");
            west.awaitValues("orders", "common", "moved");
            west.restartDaemon(1);

            Path clusters = UpgradedSite.pair(west, east);
            for (int run = 0; run < 2; run++) {
                Console replay = Console.in(
                        Map.of("MIRRORCTL_CLUSTERS", clusters.toString()),
                        "--cluster west salvage replay east --peer east -o json".split(" ", -1));
                assertThat(replay.exitCode()).as("%s", replay).isZero();
                assertThat(replay.json().path("replayed").asInt())
                        .as("%s", replay)
                        .isEqualTo(1 - run);
                assertThat(Committed.read(east.cluster(), "orders.recovered").values())
                        .containsExactly("lost");
            }
        }
    }
}
