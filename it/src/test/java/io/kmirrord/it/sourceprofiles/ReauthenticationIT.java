// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.sourceprofiles;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Equality;
import io.kmirrord.it.fixture.Metrics;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.fault.FaultLink;
import io.kmirrord.testkit.fault.LinkConnection;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import io.kmirrord.testkit.security.CertificateAuthority;
import io.kmirrord.testkit.security.SecuredListeners;
import io.kmirrord.testkit.security.SecuredListeners.Listener;
import io.kmirrord.testkit.workload.ContinuousLoad;
import io.kmirrord.testkit.workload.LoadSpec;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A source that ends each session after five seconds unless its client re-authenticates (KIP-368), under load for five minutes. */
@Tag("security")
class ReauthenticationIT {
    private static final Duration LOADED = Duration.ofMinutes(5);
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final String SESSION_MS = "5000";
    private static final String TOPIC = "orders";
    private static final int PARTITIONS = 4;
    private static final int RECORDS_PER_SECOND = 1_000;

    /** {@code fetch.max.bytes} of daemons. */
    private static final int LARGEST_RESPONSE = 10 << 20;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @Test
    void sessionsAreRenewedWithoutAGapAndWithoutFetchingAgain() {
        CertificateAuthority authority =
                CertificateAuthority.create(CLUSTERS.dir().resolve("certificates"));
        SecuredListeners listeners = new SecuredListeners(authority);
        KafkaCluster source = CLUSTERS.start(
                "source", listeners.addTo(KafkaCluster.builder()).property("connections.max.reauth.ms", SESSION_MS));
        listeners.addUser(source);
        Records.create(source, TOPIC, PARTITIONS, 1);
        String broker = listeners.address(Listener.SASL_TLS);
        String[] address = broker.split(":", 2);
        FaultLink link =
                CLUSTERS.manage(FaultLink.open(new InetSocketAddress(address[0], Integer.parseInt(address[1]))));
        MirrorFixture fixture = MirrorFixture.start(
                CLUSTERS, "destination", source, KafkaCluster.builder(), List.of(), Map.of("source.profile", "west"));
        fixture.daemons()
                .profiles()
                .write(
                        "west",
                        Map.of(
                                "bootstrap.servers",
                                broker,
                                // Only the daemon's clients come through the link.
                                "address.map",
                                broker + "=127.0.0.1:" + link.address().getPort(),
                                "security.protocol",
                                "SASL_SSL",
                                "ssl.truststore.location",
                                authority.trustPem().toString(),
                                "sasl.mechanism",
                                "SCRAM-SHA-512",
                                "sasl.username",
                                SecuredListeners.USER,
                                "sasl.password.file",
                                fixture.daemons()
                                        .profiles()
                                        .file("password", SecuredListeners.PASSWORD)
                                        .toString()));
        fixture.startTopics(List.of(TOPIC));

        Set<LinkConnection> first;
        Set<LinkConnection> all = new HashSet<>();
        double renewed;
        try (ContinuousLoad load = ContinuousLoad.start(
                        source.bootstrapServers(), LoadSpec.idempotent(TOPIC, PARTITIONS, RECORDS_PER_SECOND));
                Admin other = Admin.create(listeners.client(Listener.SASL_TLS, "SCRAM-SHA-512"))) {
            assertThat(Poll.until(SOON, () -> metric(fixture, "appended_bytes") > 0))
                    .as(fixture::daemonLogs)
                    .isTrue();
            first = Set.copyOf(link.connections());
            long end = System.nanoTime() + LOADED.toNanos();
            Poll.until(LOADED.plus(SOON), () -> {
                assertThat(other.describeCluster().clusterId().toCompletionStage())
                        .succeedsWithin(SOON);
                all.addAll(link.connections());
                return System.nanoTime() - end >= 0;
            });
            renewed = other.metrics().values().stream()
                    .filter(metric -> metric.metricName().name().equals("successful-reauthentication-total"))
                    .mapToDouble(metric -> (double) metric.metricValue())
                    .sum();
            System.out.printf("%d records; another client logged in again %.0f times%n", load.acknowledged(), renewed);
            assertThat(renewed).as("the source ends sessions").isGreaterThan(10);
        }
        new Equality(fixture).require(List.of(TOPIC));
        double again = metric(fixture, "fetched_bytes") - metric(fixture, "appended_bytes");
        all.removeAll(first);
        System.out.printf(
                "%.0f bytes appended, %.0f fetched again; %d connections at the beginning, %d later%n",
                metric(fixture, "appended_bytes"), again, first.size(), all.size());
        assertThat(again).isLessThanOrEqualTo(LARGEST_RESPONSE);
        // The source closes a connection whose session has expired, which happens if a busy machine renews it too late.
        assertThat(all.size()).isLessThan((int) renewed / 4);
        assertThat(metric(fixture, "gaps")).isZero();
    }

    private static double metric(MirrorFixture fixture, String name) {
        return Metrics.sum(
                fixture.daemons().byNode().values(),
                "kmirrord_" + name + "_total{mirror=\"" + fixture.mirror() + "\"}");
    }
}
