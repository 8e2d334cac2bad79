// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.sourceprofiles;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.files.OperatorFiles;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaClusterBuilder;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.security.CertificateAuthority;
import io.kmirrord.testkit.security.SecuredListeners;
import io.kmirrord.testkit.security.SecuredListeners.Listener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** {@code mirrorctl setup} between a cluster that its administrator has hardened and one with Kafka's defaults. */
@Tag("security")
final class HardenedSetupIT {
    private static final String AUTO_CREATE = "auto.create.topics.enable";
    private static final String TIMEOUT = "transaction.max.timeout.ms";
    private static final Map<String, String> HARDENED = Map.of(
            "ssl.principal.mapping.rules", "RULE:^CN=([a-z]+)$/$1/",
            "ssl.enabled.protocols", "TLSv1.3",
            "delete.topic.enable", "false",
            "connections.max.reauth.ms", "3600000",
            "max.connections.per.ip", "500",
            "max.connections", "2000",
            "group.max.size", "100");

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @TempDir
    Path dir;

    @Test
    void theOutputWeakensNeitherClusterAndIsAppliedOnce() throws Exception {
        CertificateAuthority authority = CertificateAuthority.create(dir.resolve("authority"));
        SecuredListeners listeners = new SecuredListeners(authority);
        KafkaClusterBuilder hardened = listeners
                .addTo(KafkaCluster.builder())
                .property("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .property("super.users", "User:ANONYMOUS;User:shop")
                .property(TIMEOUT, "3600000");
        HARDENED.forEach(hardened::property);
        KafkaClusterBuilder standard =
                new SecuredListeners(CertificateAuthority.create(dir.resolve("other"))).addTo(KafkaCluster.builder());
        List<KafkaCluster> both =
                CLUSTERS.both(() -> CLUSTERS.start("west", hardened), () -> CLUSTERS.start("east", standard), List::of);
        KafkaCluster west = both.getFirst();
        KafkaCluster east = both.getLast();
        Records.create(west, "orders", 1, 1);

        String first = setup(west, east);
        HARDENED.forEach((key, value) -> assertThat(first).contains(key + " is " + value + " on broker 1, but "));
        assertThat(first).contains("but DEFAULT on east; applications need the same principal");
        assertThat(first).doesNotContain("; set ", "--add-config");
        Map<String, String> onWest = generated(west);
        Map<String, String> onEast = generated(east);
        assertThat(onWest).isEqualTo(Map.of(AUTO_CREATE, "false"));
        assertThat(onEast).isEqualTo(Map.of(AUTO_CREATE, "false", TIMEOUT, "3600000"));

        CLUSTERS.both(() -> restart(west, onWest), () -> restart(east, onEast), List::of);
        assertThat(configs(west)).containsAllEntriesOf(HARDENED).containsAllEntriesOf(onWest);
        assertThat(configs(east)).containsAllEntriesOf(onEast);
        Map<String, Object> shop = listeners.client(Listener.MUTUAL);
        shop.put("ssl.keystore.type", "PEM");
        shop.put("ssl.keystore.location", authority.issue("shop").pem().toString());
        try (var producer = new KafkaProducer<>(shop, new StringSerializer(), new StringSerializer())) {
            assertThat(producer.send(new ProducerRecord<>("orders", "order"))
                            .get()
                            .offset())
                    .as("only the mapped principal may write")
                    .isZero();
        }

        assertThat(setup(west, east)).doesNotContain("server.properties");
        assertThat(generated(west)).isEqualTo(onWest);
        assertThat(generated(east)).isEqualTo(onEast);
    }

    private String setup(KafkaCluster west, KafkaCluster east) {
        Console run = Console.in(
                Map.of("HOME", dir.toString()),
                ("setup --cluster east --bootstrap-server " + east.bootstrapServers()
                                + " --peer west --peer-bootstrap-server " + west.bootstrapServers()
                                + " --topics orders --offset-gap 0 --out " + dir.resolve("site"))
                        .split(" ", -1));
        assertThat(run.exitCode()).as("%s", run).isZero();
        System.out.println(run.out());
        return run.out();
    }

    private Map<String, String> generated(KafkaCluster cluster) throws IOException {
        return OperatorFiles.properties(
                Files.readString(dir.resolve("site").resolve(cluster.name()).resolve("server.properties")));
    }

    private static KafkaCluster restart(KafkaCluster cluster, Map<String, String> appended) {
        cluster.node(1)
                .reconfigure(options -> appended.forEach(options::property))
                .restart();
        return cluster;
    }

    private static Map<String, String> configs(KafkaCluster cluster) throws Exception {
        ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, "1");
        try (Admin admin = cluster.admin()) {
            Config config = admin.describeConfigs(List.of(broker))
                    .all()
                    .get()
                    .values()
                    .iterator()
                    .next();
            Map<String, String> values = new HashMap<>();
            config.entries().forEach(entry -> values.put(entry.name(), String.valueOf(entry.value())));
            return values;
        }
    }
}
