// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.monitoring;

import static io.kmirrord.it.fixture.AdminAnswers.answer;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.drawing.Svg;
import io.kmirrord.testkit.fault.Direction;
import io.kmirrord.testkit.fault.FaultLink;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Observations;
import io.kmirrord.testkit.process.Poll;
import io.kmirrord.testkit.security.CertificateAuthority;
import io.kmirrord.testkit.security.SecuredListeners;
import io.kmirrord.testkit.security.SecuredListeners.Listener;
import io.kmirrord.testkit.workload.ContinuousLoad;
import io.kmirrord.testkit.workload.LoadSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Monitors a working mirror with a real Prometheus: every dashboard panel shows data, and no alert fires. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("sources")
final class DashboardsAndAlertsIT {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final String TOPIC = "orders";
    private static final String PAUSED = "payments";
    private static final int PARTITIONS = 2;

    /** Bytes per second, a little more than the producers write. */
    private static final long SLOW = 100_000;

    private static final Path PICTURES = Path.of("..", "docs", "images");

    /** Panels that show something only when something is wrong. */
    private static final Set<String> EMPTY = Set.of(
            "kmirrord overview, 6 Firing alerts, A",
            "kmirrord mirror, 13 Failures, A",
            "kmirrord mirror, 14 Not synced, A");

    /** Metrics that need a gap, a finding, or consistent failover, for which OrdinaryEventsIT checks the metric. */
    private static final Set<String> CONDITIONAL = Set.of(
            "kmirrord_gap_offsets_total", "kmirrord_findings", "kmirrord_mirror_consistent_recovery_point_age_seconds");

    private static final Pattern METRIC = Pattern.compile("\\bkmirrord_\\w+");

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static MirrorFixture fixture;
    private static FaultLink line;
    private static Prometheus prometheus;
    private static long watchedSince;

    /** The source requires a client certificate, so that the certificate's expiry is shown too. */
    @BeforeAll
    static void start() throws IOException {
        Prometheus.assumeInstalled();
        CertificateAuthority authority =
                CertificateAuthority.create(CLUSTERS.dir().resolve("certificates"));
        SecuredListeners listeners = new SecuredListeners(authority);
        KafkaCluster source =
                CLUSTERS.start("source", listeners.addTo(KafkaCluster.builder().brokers(1)));
        for (String topic : List.of(TOPIC, PAUSED)) {
            Records.create(source, topic, PARTITIONS, 1);
            Records.write(source, topic, PARTITIONS, 100);
            CLUSTERS.manage(
                    ContinuousLoad.start(source.bootstrapServers(), LoadSpec.idempotent(topic, PARTITIONS, 50)));
        }
        try (Admin admin = source.admin()) {
            answer(admin.alterConsumerGroupOffsets(
                            "billing", Map.of(new TopicPartition(TOPIC, 0), new OffsetAndMetadata(50)))
                    .all());
        }
        Site site = CLUSTERS.manage(
                Site.start(CLUSTERS, "destination", KafkaCluster.builder().brokers(1)));
        fixture = MirrorFixture.between(CLUSTERS, "west", source, site, Map.of("source.profile", "west"));
        String advertised = listeners.address(Listener.MUTUAL);
        line = CLUSTERS.manage(FaultLink.open(new InetSocketAddress(
                InetAddress.getLoopbackAddress(),
                Integer.parseInt(advertised.substring(advertised.indexOf(':') + 1)))));
        String reachable = "127.0.0.1:" + line.address().getPort();
        fixture.daemons()
                .profiles()
                .write(
                        "west",
                        Map.of(
                                "bootstrap.servers",
                                reachable,
                                "address.map",
                                advertised + "=" + reachable,
                                "security.protocol",
                                "SSL",
                                "ssl.truststore.location",
                                authority.trustPem().toString(),
                                "ssl.keystore.location",
                                authority.issue("mirror").pem().toString()));
        fixture.startTopics(List.of(TOPIC, PAUSED));
        watchedSince = Instant.now().getEpochSecond();
        prometheus = CLUSTERS.manage(Prometheus.start(
                CLUSTERS.dir().resolve("prometheus"),
                fixture.daemons().beside(1).httpAddress().orElseThrow()));
        assertThat(Poll.until(
                        SOON,
                        () -> !series("kmirrord_group_offsets_committed > 0").isEmpty()))
                .as("offsets of groups are synced: %s", fixture.daemonLogs())
                .isTrue();
    }

    private static List<JsonNode> series(String expression) {
        try {
            return Observations.saw(expression, prometheus.query(expression));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Set<String> empty(Map<String, String> queries) {
        Set<String> empty = new TreeSet<>();
        queries.forEach((name, query) -> {
            if (series(query).isEmpty()) {
                empty.add(name);
            }
        });
        return empty;
    }

    private static Map<String, String> alerts() throws IOException {
        Map<String, String> alerts = new TreeMap<>();
        for (JsonNode rule : prometheus.rules()) {
            alerts.put(rule.path("name").asText(), rule.path("query").asText());
        }
        return alerts;
    }

    @Test
    @Order(1)
    void everyPanelShowsSomething() throws IOException {
        Map<String, String> queries = new TreeMap<>();
        for (Dashboard dashboard : Dashboard.all()) {
            for (Panel panel : dashboard.panels(prometheus)) {
                panel.queries().forEach(query -> queries.put(query.name(), query.expression()));
            }
        }
        assertThat(queries).hasSizeGreaterThan(40);
        Poll.until(SOON, () -> empty(queries).equals(EMPTY));
        assertThat(empty(queries)).isEqualTo(EMPTY);
    }

    /** An alert without its metrics could never fire. */
    @Test
    @Order(2)
    void theMetricsOfTheAlertsExist() throws IOException {
        Map<String, String> metrics = new TreeMap<>();
        for (String query : alerts().values()) {
            METRIC.matcher(query).results().forEach(name -> metrics.put(name.group(), name.group()));
        }
        assertThat(metrics).hasSizeGreaterThan(10);
        Poll.until(SOON, () -> empty(metrics).equals(CONDITIONAL));
        assertThat(empty(metrics)).isEqualTo(CONDITIONAL);
    }

    /** Evaluates the alerts' expressions without their pending time, because an alert that would fire in an hour is wrong too. */
    @Test
    @Order(3)
    void noAlertIsAboutToFire() throws IOException {
        Map<String, String> alerts = alerts();
        assertThat(alerts).hasSizeGreaterThan(10);
        Poll.until(SOON, () -> empty(alerts).equals(alerts.keySet()));
        assertThat(empty(alerts)).isEqualTo(alerts.keySet());
        assertThat(prometheus.rules())
                .allSatisfy(rule -> assertThat(rule.path("health").asText())
                        .as(rule.toString())
                        .isEqualTo("ok"));
    }

    /**
     * They show a topic that is paused and catches up over a slow link, and then a source that is unresponsive for a while.
     * {@code -Dgolden.update=true} writes the pictures for the guides.
     */
    @Test
    @Order(4)
    void theDashboardsAreDrawn() throws IOException {
        line.change(now -> now.withBytesPerSecond(SLOW));
        fixture.mirrors().request(fixture.mirror(), List.of(PAUSED), Desired.PAUSED);
        await("max(kmirrord_mirror_lag_max_seconds) > 40");
        fixture.mirrors().request(fixture.mirror(), List.of(PAUSED), Desired.MIRRORING);
        await("max_over_time(kmirrord_mirror_lag_max_seconds[15s]) < 5");
        line.halfOpen(Set.of(Direction.values()));
        await("max(kmirrord_source_away_seconds) > 20");
        await(alerts().getOrDefault("KmirrordSourceAway", "no such alert"));
        line.heal();
        await("max_over_time(kmirrord_mirror_lag_max_seconds[30s]) < 5");

        long to = Instant.now().getEpochSecond();
        Set<String> empty = new TreeSet<>();
        for (Dashboard dashboard : Dashboard.all()) {
            Svg picture = dashboard.draw(prometheus, watchedSince, to, empty);
            if (Boolean.getBoolean("golden.update")) {
                Files.writeString(PICTURES.resolve(dashboard.name() + ".svg"), picture.toString());
            }
        }
        assertThat(empty).isEqualTo(EMPTY);
    }

    private static void await(String expression) {
        assertThat(Poll.until(SOON, () -> !series(expression).isEmpty()))
                .as(expression)
                .isTrue();
    }

    @Test
    @Order(5)
    void aBrokerThatIsDownIsNoticed() throws IOException {
        String alert = alerts().getOrDefault("KmirrordBridgeDown", "no such alert");
        fixture.destination().brokers().get(0).kill();
        assertThat(Poll.until(SOON, () -> !series(alert).isEmpty())).isTrue();
    }
}
