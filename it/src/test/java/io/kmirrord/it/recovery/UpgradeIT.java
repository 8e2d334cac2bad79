// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Release;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.Daemons;
import io.kmirrord.testkit.process.Poll;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * An upgrade as the runbook has it: the bridges first, node by node, then the daemons. Needs a clone of the repository with the
 * release before, built by {@code ./mvnw package -DskipTests}.
 */
@EnabledIfSystemProperty(
        named = "kmirrord.former",
        matches = ".+",
        disabledReason = "-Dtest.jvm.args=-Dkmirrord.former=FOLDER names a built clone of the release before")
@Tag("packages")
final class UpgradeIT {
    private static final Duration IN_SYNC = Duration.ofMinutes(3);
    private static final List<String> STATE_TOPICS = List.of("__mirror_state", "__mirror_progress");

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @Test
    void copiesGoOnThroughAnUpgradeAndStopAfterwards() throws Exception {
        Release former = Release.builtIn(Path.of(System.getProperty("kmirrord.former")));
        Path jar = Files.copy(former.bridge(), CLUSTERS.dir().resolve("storage-bridge.jar"));
        KafkaCluster source = CLUSTERS.start("source", KafkaCluster.builder().brokers(2));
        Site site = CLUSTERS.manage(
                Site.start(CLUSTERS, "destination", KafkaCluster.builder().brokers(3), former.withBridge(jar)));
        MirrorFixture fixture = MirrorFixture.between(CLUSTERS, MirrorFixture.MIRROR, source, site, Map.of());
        fixture.startTopics(List.of("(before|after)"));
        try (Copy copy = Copy.start(fixture, "before", 3)) {
            replace(jar, Release.present().bridge());
            for (KafkaNode node : site.cluster().brokers()) {
                assertThat(node.stop()).isTrue();
                node.start();
                awaitInSync(site.cluster());
                copy.awaitProgress(0);
            }
            Daemons present = CLUSTERS.manage(site.daemonsOf(Release.present()));
            for (KafkaNode node : site.cluster().brokers()) {
                assertThat(site.daemons().beside(node.id()).stop()).isTrue();
                present.beside(node.id()).start();
                for (int partition = 0; partition < 3; partition++) {
                    copy.awaitProgress(partition);
                }
            }
            try (Copy later = Copy.start(fixture, "after", 3)) {
                later.requireEqual();
            }
            copy.requireEqual();
        }
        Console failover = Console.at(site.cluster(), "failover", MirrorFixture.MIRROR, "--timeout", "180s");
        assertThat(failover.exitCode()).as(failover.out() + failover.err()).isZero();
    }

    /** As packages do it: a node that runs keeps the file that it was started with. */
    private static void replace(Path jar, Path by) throws Exception {
        Path next = Files.copy(by, jar.resolveSibling("storage-bridge.new"));
        Files.move(next, jar, StandardCopyOption.ATOMIC_MOVE);
    }

    private static void awaitInSync(KafkaCluster cluster) throws Exception {
        try (Admin admin = cluster.admin()) {
            assertThat(Poll.until(IN_SYNC, () -> isInSync(admin))).isTrue();
        }
    }

    private static boolean isInSync(Admin admin) {
        return admin
                .describeTopics(STATE_TOPICS)
                .allTopicNames()
                .toCompletionStage()
                .toCompletableFuture()
                .join()
                .values()
                .stream()
                .flatMap(topic -> topic.partitions().stream())
                .allMatch(partition ->
                        partition.isr().size() == partition.replicas().size());
    }
}
