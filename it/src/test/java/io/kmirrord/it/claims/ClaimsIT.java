// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.it.fixture.Sites;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.fault.FaultLink;
import io.kmirrord.testkit.junit.Clusters;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plays random histories on a source and a destination of three brokers, and checks each claim of {@code mirrorctl}. A seed
 * determines the steps, but not their timing. {@code -Dclaims.seeds=1,2} selects seeds, and {@code -Dclaims.minutes=60} plays new
 * seeds for that long.
 */
@Tag("claims")
@SuppressWarnings("NullAway.Init") // start() sets the fields
final class ClaimsIT {
    /** {@link StepTest} shows that these contain each known cause of a false claim. */
    static final String SEEDS = "262,14,111,113,34,4888,60,20,10";

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static KafkaCluster source;
    private static Faults faults;
    private static Path clusters;

    @BeforeAll
    static void start() throws IOException {
        // Slow enough that commands meet topics which have not been discovered yet.
        Map<String, String> settings = Map.of("discovery.interval.ms", "15000");
        faults = CLUSTERS.both(
                () -> CLUSTERS.manage(Site.start(CLUSTERS, "source", KafkaCluster.builder()))
                        .cluster(),
                () -> CLUSTERS.manage(Site.start(CLUSTERS, "destination", Sites.destination(), settings)),
                (cluster, site) -> {
                    source = cluster;
                    int port = URI.create("//" + cluster.bootstrapServers()).getPort();
                    FaultLink link = FaultLink.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
                    return new Faults(site, CLUSTERS.manage(link), CLUSTERS.manage(cluster.admin()));
                });
        clusters = Files.writeString(
                CLUSTERS.dir().resolve("clusters.properties"),
                "source.bootstrap.servers=%s%ndestination.bootstrap.servers=%s%n"
                        .formatted(
                                source.bootstrapServers(),
                                faults.destination().cluster().bootstrapServers()));
    }

    static Stream<Long> seeds() {
        Long minutes = Long.getLong("claims.minutes");
        if (minutes == null) {
            return Stream.of(System.getProperty("claims.seeds", SEEDS).split(","))
                    .map(Long::valueOf);
        }
        long deadline = System.nanoTime() + Duration.ofMinutes(minutes).toNanos();
        SplittableRandom random = new SplittableRandom();
        return Stream.generate(() -> random.nextLong(1_000_000_000))
                .takeWhile(seed -> System.nanoTime() - deadline < 0);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void everyClaimIsTrue(long seed) {
        String mirror = "seed" + seed;
        Map<String, String> settings = Map.of(
                "source.address.map",
                        source.bootstrapServers() + "=127.0.0.1:"
                                + faults.link().address().getPort(),
                "groups.include", mirror + "-.*");
        MirrorFixture fixture = MirrorFixture.between(CLUSTERS, mirror, source, faults.destination(), settings);
        History history = new History(seed);
        try (Round round = new Round(fixture, faults, history, clusters)) {
            round.play(Step.script(seed));
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError(history + "\n" + fixture.daemonLogs(), e);
        }
        System.out.println(history);
        assertThat(history.violations()).as(history::toString).isEmpty();
    }
}
