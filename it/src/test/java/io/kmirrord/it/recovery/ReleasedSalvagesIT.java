// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.Committed;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.junit.Extent;
import io.kmirrord.testkit.mirror.ProfileFiles;
import io.kmirrord.testkit.mirror.Release;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each earlier release fails over and back with its own programs. This release then replays the salvage. */
@Tag("upgrade")
@Timeout(900)
final class ReleasedSalvagesIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    static List<String> releases() {
        return Extent.current()
                .share(
                        List.of(
                                UpgradeIT.BEFORE_PROFILES,
                                UpgradeIT.WITH_PROFILES,
                                UpgradeIT.WITH_JOURNALS,
                                UpgradeIT.WITH_ROUNDS,
                                UpgradeIT.WITH_OFFSET_GAPS,
                                UpgradeIT.WITH_RPO_LIMITS,
                                UpgradeIT.WITH_DRILL_RECORDS),
                        3);
    }

    @ParameterizedTest
    @MethodSource("releases")
    void theUnreplicatedRecordsAreRecoveredOnce(String commit) throws Exception {
        Release former = Release.released(commit);
        boolean first = commit.equals(UpgradeIT.BEFORE_PROFILES);
        // The profile is written again when the other cluster has an address.
        Map<String, Map<String, String>> profiles =
                first ? Map.of() : Map.of("east", Map.of("bootstrap.servers", "127.0.0.1:1"));
        try (UpgradedSite west = new UpgradedSite(CLUSTERS, "west-" + commit.substring(0, 8), former, profiles, 1);
                UpgradedSite east = new UpgradedSite(
                        CLUSTERS,
                        "east-" + commit.substring(0, 8),
                        former,
                        first ? Map.of() : Map.of("west", address(west)),
                        1)) {
            new ProfileFiles(west.dir().resolve("sources")).write("east", address(east));
            Records.create(west.cluster(), "orders", 1, 1);
            write(west, "common");
            east.formerMirrorctl(
                    "create",
                    "west",
                    "--source",
                    first ? west.cluster().bootstrapServers() : "west",
                    "--topics",
                    "orders");
            east.formerMirrorctl("start", "west");
            awaitValues(east, "common");
            east.formerMirrorctl("failover", "west", first ? "--confirm=west" : "--yes");
            write(west, "lost");
            write(east, "moved");
            if (first || commit.equals(UpgradeIT.WITH_PROFILES)) {
                west.formerMirrorctl(
                        "create",
                        "east",
                        "--source",
                        first ? east.cluster().bootstrapServers() : "east",
                        "--topics",
                        "orders");
                west.formerMirrorctl("start", "east", first ? "--confirm-cut" : "--confirm-loss=1");
            } else {
                east.formerMirrorctl(
                        "--cluster", "east", "failback", "west", "--yes", "--active=east", "--confirm-loss=1");
            }
            awaitValues(west, "common", "moved");
            west.restartDaemon(1);

            Path clusters = Files.write(
                    west.dir().resolve("both.properties"),
                    List.of(
                            "west.bootstrap.servers=" + west.cluster().bootstrapServers(),
                            "east.bootstrap.servers=" + east.cluster().bootstrapServers()));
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

    private static Map<String, String> address(UpgradedSite site) {
        return Map.of("bootstrap.servers", site.cluster().bootstrapServers());
    }

    private static void write(UpgradedSite site, String value) throws Exception {
        try (Producer<String, String> producer =
                Clients.idempotent(site.cluster().bootstrapServers())) {
            producer.send(new ProducerRecord<>("orders", value)).get();
        }
    }

    private static void awaitValues(UpgradedSite site, String... values) {
        Awaitility.await()
                .atMost(UpgradedSite.PATIENCE)
                .untilAsserted(() -> assertThat(Committed.records(site.cluster(), "orders"))
                        .map(ConsumerRecord::value)
                        .containsExactly(values));
    }
}
