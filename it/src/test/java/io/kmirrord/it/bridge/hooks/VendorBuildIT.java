// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.bridge.hooks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.it.fixture.BridgeCluster;
import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.Fences;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.Versions;
import io.kmirrord.testkit.junit.Clusters;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.kafka.clients.producer.Producer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Apache Kafka under a vendor's version string. No real vendor build is tested. */
@Tag("versions")
final class VendorBuildIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @Test
    void aBrokerWithANamedAdapterEnforcesFences(@TempDir Path vendor) throws Exception {
        Files.writeString(
                Files.createDirectory(vendor.resolve("kafka")).resolve("kafka-version.properties"),
                "version=8.4.0-ccs");
        BridgeCluster cluster =
                BridgeCluster.start(CLUSTERS, "vendor", KafkaCluster.builder().brokers(1));
        Fences.create(cluster, "mirrored", 1, 1);

        cluster.kafka()
                .node(1)
                .reconfigure(options -> options.jvmOption("-Xbootclasspath/a:" + vendor)
                        .jvmOption("-Dkmirrord.bridge.adapter=" + Versions.DEFAULT.line()));
        cluster.kafka().node(1).restart();

        BridgeCluster.until(
                "the new process responds",
                () -> cluster.hello(1).brokerVersion().equals("8.4.0-ccs"));
        assertThat(cluster.hello(1).adapter()).isEqualTo(Versions.DEFAULT.line());
        assertThat(cluster.kafka().node(1).logFile())
                .content()
                .contains("8.4.0-ccs is treated as Apache Kafka " + Versions.DEFAULT.line());
        try (Producer<String, String> producer = Clients.plain(cluster.kafka().bootstrapServers(), "all")) {
            assertThatThrownBy(() -> Clients.send(producer, "mirrored", 0, "rejected"))
                    .hasStackTraceContaining("PolicyViolationException");
        }
    }
}
