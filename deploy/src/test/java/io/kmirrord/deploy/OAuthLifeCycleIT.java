// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import static io.kmirrord.deploy.Archives.awaitLog;
import static io.kmirrord.deploy.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.model.permission.Role;
import io.kmirrord.testkit.cluster.ApplicationJars;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaVersion;
import io.kmirrord.testkit.cluster.Versions;
import io.kmirrord.testkit.fault.FaultLink;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.Bridges;
import io.kmirrord.testkit.process.FreePorts;
import io.kmirrord.testkit.process.SupervisedProcess;
import io.kmirrord.testkit.security.AclCommands;
import io.kmirrord.testkit.security.SiteAcls;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A mirror's life on two clusters in Strimzi's style, with the packaged programs. The application uses Strimzi's client library, the
 * source profiles have its form, and the daemons and mirrorctl use Kafka's own login handler on their cluster.
 */
@Tag("packages")
final class OAuthLifeCycleIT {
    private static final TopicPartition ORDERS = new TopicPartition("orders-eu", 0);
    private static final Duration SOON = Duration.ofMinutes(3);
    private static final String OPEN = "the state topic __mirror_state is open";

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static OAuthSite site;
    private static Archives archives;
    private static Class<?> strimziHandler;
    private static Side west;
    private static Side east;

    private final List<String> acknowledged = new ArrayList<>();

    private record Side(KafkaCluster cluster, Bridges bridges, int port) {
        static Side start(String name, KafkaVersion version, Bridges bridges, int port) {
            return new Side(
                    CLUSTERS.start(name, bridges.installIn(site.cluster(port).version(version))), bridges, port);
        }

        void prepare(Side peer) throws Exception {
            List<AclBinding> acls = new ArrayList<>(SiteAcls.ORDERS.application("app"));
            acls.addAll(SiteAcls.ORDERS.of("kmirrord", Role.DAEMON));
            acls.addAll(SiteAcls.ORDERS.of("mirror", Role.MIRROR));
            acls.addAll(SiteAcls.ORDERS.of("mirror-operator", Role.OPERATOR, Role.RECOVERY));
            acls.addAll(SiteAcls.ORDERS.of("mirror-viewer", Role.VIEWER));
            acls.addAll(AclCommands.parse("""
                    acl --allow-principal User:team --operation Alter --resource-pattern-type prefixed --topic __mirror_acl.
                    acl --allow-principal User:team --operation Alter --topic orders-eu
                    """));
            try (Admin admin = cluster.admin()) {
                admin.createAcls(acls).all().get();
            }
            archives.name(cluster, site.kafkaClient(port, "mirror-operator"));
            archives.profiles(cluster).write(peer.cluster.name(), site.strimziClient(peer.port, "mirror"));
        }

        SupervisedProcess startDaemon() {
            return archives.daemon(cluster, bridges, site.kafkaClient(port, "kmirrord"));
        }

        InetSocketAddress address() {
            return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        }
    }

    @BeforeAll
    static void start() throws Exception {
        site = new OAuthSite(CLUSTERS);
        archives = new Archives(
                CLUSTERS,
                "-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls="
                        + site.server().url());
        List<URL> jars = new ArrayList<>();
        for (Path jar : ApplicationJars.strimziOAuth()) {
            jars.add(jar.toUri().toURL());
        }
        strimziHandler =
                CLUSTERS.manage(new URLClassLoader(jars.toArray(URL[]::new))).loadClass(OAuthSite.STRIMZI_HANDLER);
        List<Integer> ports = FreePorts.pick(2, new Random());
        List<Side> sides = CLUSTERS.both(
                () -> Side.start("west", Versions.DESTINATIONS.get(1), archives.bridges(), ports.get(0)),
                () -> Side.start("east", Versions.DEFAULT, archives.bridges(), ports.get(1)),
                List::of);
        west = sides.get(0);
        east = sides.get(1);
        west.prepare(east);
        east.prepare(west);
        try (Admin admin = west.cluster.admin()) {
            admin.createTopics(List.of(new NewTopic(ORDERS.topic(), 1, (short) 1)))
                    .all()
                    .get();
        }
    }

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void aMirrorIsCreatedLimitedSwitchedFailedOverAndFailedBack() throws Exception {
        SupervisedProcess eastDaemon = east.startDaemon();
        SupervisedProcess westDaemon = west.startDaemon();
        write(west, "before the mirror");
        Tool forbidden = archives.run("east list", Map.of("MIRRORCTL_JVM_OPTIONS", ""));
        assertThat(forbidden.output()).contains("allowed.urls=" + site.server().url(), "MIRRORCTL_JVM_OPTIONS");
        archives.succeed("east create west --source west --topics orders-.*");
        awaitLog(eastDaemon, OPEN);
        archives.succeed("east start west --timeout 3m");
        archives.succeed("east plan switchover west --prepare");
        awaitLog(westDaemon, OPEN);

        archives.succeed("east rpo set west --max 60s --yes");
        try (FaultLink bootstrap = FaultLink.open(west.address());
                KafkaProducer<String, String> app = producer(bootstrap.address().getPort())) {
            write(app, "under the limit");
            bootstrap.target(east.address());
            archives.succeed("east switchover west --move-principal User:app --yes --timeout 3m");
            write(app, "moved without a restart");
        }
        awaitRecords(east);
        // West turns the application away, but not the nodes' own principal.
        awaitRecords(west.cluster.client());
        eastDaemon.kill();
        east.cluster.brokers().get(0).kill();
        failOverThroughTheAdminApi();
        write(west, "after the failover");

        east.cluster.startAll();
        eastDaemon = east.startDaemon();
        awaitLog(eastDaemon, OPEN);
        archives.succeed("west failback east --active west --yes --timeout 3m");
        write(west, "after the failback");
        awaitRecords(east);
        archives.succeed("east verify west --timeout 3m");

        archives.succeed("east rpo set west --max 60s --yes");
        interruptTheTokenEndpoint(eastDaemon);
        // Every session that `rpo set` saw has ended, and more than the limit has passed.
        write(west, "after the outage");
        awaitRecords(east);
        // The plan needs the clients and writers of both daemons.
        eventually(Duration.ofMinutes(1), () -> archives.succeed("east plan switchover west"));
        assertThat(Files.readString(eastDaemon.logFile()))
                .as("the outage is not blamed on the credentials")
                .contains("the token has expired")
                .doesNotContain("SOURCE_UNAUTHENTICATED", "secret-of-");
    }

    private static void interruptTheTokenEndpoint(SupervisedProcess daemon) throws Exception {
        String cause = "cannot get a token from " + site.server().url() + ": HTTP status 503";
        site.server().status(503);
        long expiredMs =
                System.currentTimeMillis() + OAuthSite.LIFETIME.plusSeconds(10).toMillis();
        Tool list = archives.run("east list", Map.of());
        assertThat(list.exitCode()).as(list.output()).isEqualTo(ExitCode.UNREACHABLE);
        assertThat(list.output())
                .contains(cause, "the credentials were not rejected")
                .hasLineCount(2);
        eventually(() -> assertThat(System.currentTimeMillis()).isGreaterThan(expiredMs));
        awaitLog(daemon, cause);
        site.server().status(200);
        awaitLog(daemon, "issues tokens again");
    }

    private static void failOverThroughTheAdminApi() throws Exception {
        String address = "127.0.0.1:" + FreePorts.pick(1, new Random()).get(0);
        try (SupervisedProcess api = archives.serve("west serve --listen " + address)) {
            awaitLog(api, "listening on");
            HttpRequest.Builder failover = HttpRequest.newBuilder(
                            URI.create("http://" + address + "/v1/mirrors/east/failover"))
                    .header("Idempotency-Key", "the-disaster")
                    .header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString("{\"yes\": true}"));
            HttpResponse<String> denied = send(failover, "app");
            assertThat(denied.statusCode()).as(denied.body()).isEqualTo(404);
            HttpResponse<String> accepted = send(failover, "team");
            assertThat(accepted.statusCode()).as(accepted.body()).isEqualTo(202);
            assertThat(accepted.body()).contains("\"User:team\"");
            // The same key returns the state of the operation.
            eventually(SOON, () -> assertThat(send(failover, "team").body()).contains("SUCCEEDED"));
        }
    }

    private static HttpResponse<String> send(HttpRequest.Builder request, String user) throws Exception {
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .build()
                .send(
                        request.setHeader("Authorization", "Bearer " + site.token(user))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
    }

    private static Map<String, Object> application(int port) {
        Map<String, Object> client = new HashMap<>(site.strimziClient(port, "app"));
        client.put("sasl.login.callback.handler.class", strimziHandler);
        return client;
    }

    private static KafkaProducer<String, String> producer(int port) {
        Map<String, Object> client = application(port);
        client.put("delivery.timeout.ms", (int) SOON.toMillis());
        return new KafkaProducer<>(client, new StringSerializer(), new StringSerializer());
    }

    private void write(KafkaProducer<String, String> app, String value) throws Exception {
        app.send(new ProducerRecord<>(ORDERS.topic(), value)).get();
        acknowledged.add(value);
    }

    private void write(Side side, String value) throws Exception {
        try (KafkaProducer<String, String> app = producer(side.port)) {
            write(app, value);
        }
    }

    private void awaitRecords(Side side) {
        awaitRecords(application(side.port));
    }

    private void awaitRecords(Map<String, Object> client) {
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(client, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(ORDERS));
            consumer.seekToBeginning(List.of(ORDERS));
            List<String> read = new ArrayList<>();
            eventually(() -> {
                consumer.poll(Duration.ofSeconds(1)).forEach(record -> read.add(record.value()));
                assertThat(read)
                        .as("records on %s", client.get("bootstrap.servers"))
                        .isEqualTo(acknowledged);
            });
        }
    }
}
