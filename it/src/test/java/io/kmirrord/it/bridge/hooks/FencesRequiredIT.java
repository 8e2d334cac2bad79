// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.bridge.hooks;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.client.BridgeClient;
import io.kmirrord.bridge.client.BridgeClients;
import io.kmirrord.bridge.client.ClientConfig;
import io.kmirrord.bridge.wire.Phase;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.it.fixture.BridgeCluster;
import io.kmirrord.it.fixture.Fences;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A broker with default settings whose bridge does not link, because another version's adapter is forced on it. */
@Tag("bridge")
final class FencesRequiredIT {
    private static final Duration SOON = Duration.ofMinutes(2);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @Test
    void aRunningBrokerSurvivesTheFirstFenceAndDoesNotStartAgain() throws Exception {
        BridgeCluster cluster = BridgeCluster.start(
                CLUSTERS, "two", KafkaCluster.builder().brokers(1).dedicatedControllers(1));
        KafkaNode broker = cluster.kafka().brokers().get(0);
        int controller = cluster.kafka().controllers().get(0).id();
        broker.reconfigure(options -> options.jvmOption("-Dkmirrord.bridge.adapter=4.1"));
        broker.restart();
        BridgeCluster.until(
                "the unlinked broker runs, and sees no fence",
                () -> cluster.hello(broker.id()).adapter() == null
                        && !cluster.hello(broker.id()).fenceWanted());

        cluster.call(
                controller,
                new Request.CreateTopic(
                        UUID.randomUUID(), "mirrored", 1, (short) 1, 1, Map.of(), Fences.in(Phase.MIRRORING)),
                Response.Written.class);
        BridgeCluster.until("it sees the fence", () -> seesFence(cluster, broker));
        assertThat(broker.stop()).isTrue();
        assertThat(broker.logTail(5_000)).doesNotContain("this broker does not start", "cannot read");

        broker.launch();
        assertThat(Poll.until(SOON, () -> !broker.isAlive()))
                .as(() -> broker.logTail(30))
                .isTrue();
        assertThat(broker.process().exitCode().orElse(-1)).isEqualTo(1);
        // Other threads log until the JVM halts, so the reason need not be near the end.
        assertThat(Files.readAllLines(broker.logFile()))
                .filteredOn(line -> line.contains("this broker does not start"))
                .anySatisfy(line -> assertThat(line).contains("[mirrored]"));
    }

    /** A bridge describes itself once per connection, so each attempt needs a new one. */
    private static boolean seesFence(BridgeCluster cluster, KafkaNode broker) throws Exception {
        try (BridgeClient client = BridgeClients.connect(ClientConfig.of(cluster.socket(broker.id()), "it"))) {
            return client.hello().get(SOON.toSeconds(), TimeUnit.SECONDS).fenceWanted();
        }
    }
}
