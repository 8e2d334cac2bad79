// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.applications;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.bridge.edgecases.WorkingBridge;
import io.kmirrord.it.fixture.BridgeCluster;
import io.kmirrord.testkit.cluster.ApplicationJars;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaClusterBuilder;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The OpenTelemetry agent and the Prometheus JMX exporter in the broker's JVM. */
@Tag("applications")
final class MonitoringAgentsIT {
    private static final int NODE = 1;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @ParameterizedTest
    @ValueSource(strings = {"before", "after"})
    void bothAgentsRunBeforeOrAfterTheBridge(String order) throws Exception {
        String address = "127.0.0.1:" + FreePorts.pick(1, new Random()).get(0);
        KafkaClusterBuilder builder = KafkaCluster.builder();
        // JAVA_TOOL_OPTIONS come before JDK_JAVA_OPTIONS, which hold the bridge, and the command line comes last.
        if (order.equals("before")) {
            builder.nodeEnv(NODE, "JAVA_TOOL_OPTIONS", '"' + String.join("\" \"", agents(address)) + '"');
        } else {
            agents(address).forEach(builder::jvmOption);
        }
        BridgeCluster bridges = BridgeCluster.start(CLUSTERS, order, builder);

        try (KafkaCluster kafka = bridges.kafka()) {
            WorkingBridge.require(bridges);
            assertThat(kafka.node(NODE).logFile())
                    .content()
                    .contains("opentelemetry-javaagent - version")
                    .doesNotContain("OpenTelemetry Javaagent failed to start");
            assertThat(scrape(address)).contains("name=\"LogEndOffset\"", "topic=\"orders\"");
        }
    }

    private static List<String> agents(String exporterAddress) throws IOException {
        Path config =
                Files.writeString(CLUSTERS.dir().resolve("exporter.yaml"), "includeObjectNames: ['kafka.log:*']\n");
        return List.of(
                // Exporters and cloud resource detectors would connect to servers that are not part of the test.
                "-Dotel.traces.exporter=none",
                "-Dotel.metrics.exporter=none",
                "-Dotel.logs.exporter=none",
                "-Dotel.resource.providers.aws.enabled=false",
                "-Dotel.resource.providers.azure.enabled=false",
                "-Dotel.resource.providers.gcp.enabled=false",
                "-Dotel.resource.providers.cloudfoundry.enabled=false",
                "-Dotel.java.enabled.resource.providers=io.opentelemetry.sdk.autoconfigure.EnvironmentResourceProvider",
                "-javaagent:" + ApplicationJars.openTelemetryAgent(),
                "-javaagent:" + ApplicationJars.jmxExporter() + "=" + exporterAddress + ":" + config);
    }

    private static String scrape(String address) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + address + "/metrics"))
                .timeout(Duration.ofMinutes(1))
                .build();
        return HttpClient.newHttpClient()
                .send(request, HttpResponse.BodyHandlers.ofString())
                .body();
    }
}
