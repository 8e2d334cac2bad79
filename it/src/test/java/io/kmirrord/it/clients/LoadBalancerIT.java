// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Committed;
import io.kmirrord.it.fixture.HaProxy;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.TwoSites;
import io.kmirrord.testkit.cluster.ClientListener;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.DaemonProcess;
import io.kmirrord.testkit.process.Poll;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A default producer and consumer follow the active cluster through HAProxy with the shipped configuration. */
@Tag("clients")
final class LoadBalancerIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /** Longer than the three failed checks after which HAProxy considers a daemon down. */
    private static final Duration SEVERAL_CHECKS = Duration.ofSeconds(6);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private final TwoSites sites = TwoSites.start(CLUSTERS, KafkaCluster.builder(), KafkaCluster.builder());
    private final HaProxy proxy;
    private final HaProxy released;

    LoadBalancerIT() throws IOException {
        proxy = haproxy("shipped");
        released = haproxy("released");
    }

    @Test
    void clientsFollowASwitchoverAndAFailoverAndNeverReturnToTheLostCluster() throws IOException {
        Records.create(sites.cluster("west"), Fleet.INPUT, 2, 1);
        Records.create(sites.cluster("west"), "app-retired", 1, 1);
        sites.mirror("app-.*");
        retire("app-retired");
        proxy.configure(addresses()).start();
        released.startAsReleased(addresses());
        Application producer = start(Client.JAVA_PRODUCER);
        Application consumer = start(Client.JAVA_CLASSIC);
        awaitTraffic(consumer);
        assertThat(List.of(status("west"), status("east"))).containsExactly(404, 503);

        sites.run(ExitCode.OK, TwoSites.switchoverTo("east") + " --move-listener " + ClientListener.NAME);
        awaitTraffic(consumer);
        assertThat(List.of(status("west"), status("east"))).containsExactly(503, 200);
        String east = clusterId(sites.clientAddress("east"));
        await("the configuration with one address follows too")
                .atMost(PATIENCE)
                .until(() -> clusterId(released.bootstrap(Fleet.INPUT)).equals(east));
        List<Long> replicated = producer.values();
        await("west has the acknowledged records").atMost(PATIENCE).until(() -> onWest().containsAll(replicated));

        sites.cluster("east").node(1).kill();
        daemon("east").kill();
        long lostMs = System.currentTimeMillis();
        sites.run(ExitCode.OK, "--cluster west failover east --yes");
        awaitTraffic(consumer);

        theReturningClusterGetsNoClient();
        awaitTraffic(consumer);
        producer.close();
        List<Long> stored = onWest();
        assertThat(stored)
                .containsAll(replicated)
                .containsAll(producer.values().stream()
                        .filter(value -> value > lostMs)
                        .toList());
        await("every record is consumed")
                .atMost(PATIENCE)
                .until(() -> consumer.values().containsAll(stored));
    }

    private void theReturningClusterGetsNoClient() throws IOException {
        String west = clusterId(sites.clientAddress("west"));
        daemon("west").kill();
        daemon("east").start();
        sites.cluster("east").node(1).start();
        await("east takes itself for active")
                .atMost(PATIENCE)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> status("east") == 200);
        assertThat(Poll.until(SEVERAL_CHECKS, () -> !clusterId(bootstrap()).equals(west)))
                .as("the address leaves west while its daemon is down")
                .isFalse();

        assertThat(clusterId(released.bootstrap(Fleet.INPUT))).isEqualTo(west);

        proxy.close();
        proxy.start();
        assertThat(clusterId(bootstrap())).as("after a restart").isEqualTo(west);

        HaProxy added = haproxy("added").configure(addresses());
        added.start();
        assertThatThrownBy(() -> clusterId(added.bootstrap(Fleet.INPUT), SEVERAL_CHECKS))
                .as("a new HAProxy that has a response only from east")
                .hasCauseInstanceOf(TimeoutException.class);
        daemon("west").start();
        assertThat(clusterId(added.bootstrap(Fleet.INPUT))).isEqualTo(west);
    }

    private static HaProxy haproxy(String name) throws IOException {
        return CLUSTERS.manage(new HaProxy(CLUSTERS.dir().resolve("haproxy-" + name), Fleet.INPUT));
    }

    /** Leaves a fence that never opens. */
    private void retire(String topic) {
        for (String cluster : List.of("west", "east")) {
            sites.site(cluster)
                    .offsets()
                    .admin()
                    .deleteTopics(List.of(topic))
                    .all()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
        }
        sites.run(ExitCode.OK, "--cluster east stop west --yes --topics " + topic);
    }

    private List<HaProxy.Cluster> addresses() {
        return Stream.of("west", "east")
                .map(name -> new HaProxy.Cluster(
                        name,
                        sites.clientAddress(name),
                        daemon(name).httpAddress().orElseThrow()))
                .toList();
    }

    private String bootstrap() {
        return proxy.bootstrap(Fleet.INPUT);
    }

    private DaemonProcess daemon(String cluster) {
        return sites.site(cluster).daemons().beside(1);
    }

    private Application start(Client client) throws IOException {
        Path dir = Files.createDirectories(CLUSTERS.dir().resolve(client.id()));
        return CLUSTERS.manage(new Application(Application.command(client, bootstrap(), dir)));
    }

    private static void awaitTraffic(Application consumer) {
        long nowMs = System.currentTimeMillis();
        await("a new record is produced and consumed").atMost(PATIENCE).until(() -> consumer.hasPassed(nowMs));
    }

    private List<Long> onWest() {
        return Committed.records(sites.cluster("west"), Fleet.INPUT).stream()
                .map(stored -> Long.valueOf(stored.value()))
                .toList();
    }

    private int status(String cluster) throws IOException {
        URI route = URI.create(
                "http://" + daemon(cluster).httpAddress().orElseThrow() + "/active/" + TwoSites.other(cluster));
        HttpURLConnection connection = (HttpURLConnection) route.toURL().openConnection();
        try {
            return connection.getResponseCode();
        } finally {
            connection.disconnect();
        }
    }

    private static String clusterId(String address) {
        return clusterId(address, PATIENCE);
    }

    private static String clusterId(String address, Duration timeout) {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", address))) {
            return admin.describeCluster(new DescribeClusterOptions().timeoutMs((int) timeout.toMillis()))
                    .clusterId()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
        }
    }
}
