// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.bridge.hooks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.it.bridge.ops.Batches;
import io.kmirrord.it.bridge.ops.MirrorTopic;
import io.kmirrord.it.fixture.BridgeCluster;
import io.kmirrord.it.fixture.RenamedMembers;
import io.kmirrord.it.tiered.TieredBrokers;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.cluster.Versions;
import io.kmirrord.testkit.junit.Clusters;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A broker that already has a tiered mirror topic is upgraded to a Kafka whose upload method the bridge cannot hook. */
@Tag("bridge")
final class MissingTieredHookIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @Test
    void onlyTieredMirrorTopicsAreRejectedAndFencesRequiredKeepsTheBrokerDown() throws Exception {
        BridgeCluster cluster = BridgeCluster.start(
                CLUSTERS, "tiered", TieredBrokers.of(CLUSTERS.dir().resolve("remote")));
        KafkaNode broker = cluster.kafka().node(1);
        MirrorTopic plain = MirrorTopic.create(cluster, "plain");
        MirrorTopic tiered = MirrorTopic.create(cluster, "tiered", 1, Map.of("remote.storage.enable", "true"));
        Path patch = RenamedMembers.write(CLUSTERS.dir(), Versions.of("4.3"), "copyLogSegment");

        cluster.bridges()
                .withoutRequiredFences()
                .installIn(broker)
                .reconfigure(options -> options.patch(patch))
                .restart();

        plain.begin();
        plain.append(0, Batches.plain(0, 1, 1, "a"), Batches.plain(1, 1, 1, "b"));
        plain.truncate(1, 2);
        assertThat(plain.leaderState().logEndOffset()).isOne();
        tiered.begin();
        assertThat(tiered.refusedAppend(0, Batches.plain(0, 1, 1, "a")))
                .hasMessageContaining("lacks the feature 'tiered storage'");
        assertThat(tiered.leaderState().logEndOffset()).isZero();
        assertThatThrownBy(() -> MirrorTopic.create(cluster, "later", 1, Map.of("remote.storage.enable", "TRUE")))
                .hasMessageContaining("lacks the feature 'tiered storage'");
        assertThat(cluster.admin().listTopics().names().get()).doesNotContain("later");

        assertThat(broker.stop()).isTrue();
        cluster.bridges().installIn(broker).launch();

        BridgeCluster.until("the broker exits", () -> !broker.isAlive());
        // Other threads log until the JVM halts, so the reason need not be near the end.
        assertThat(Files.readAllLines(broker.logFile()))
                .filteredOn(line -> line.contains("this broker does not start"))
                .anySatisfy(line -> assertThat(line).contains("'tiered storage'", "[tiered]"));
    }
}
