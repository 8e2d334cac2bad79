// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kmirrord.cli.io.ExitCode;
import io.kmirrord.it.fixture.Committed;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.TwoSites;
import io.kmirrord.testkit.cluster.ClientListener;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.DaemonProcess;
import io.kmirrord.testkit.process.FreePorts;
import io.kmirrord.testkit.process.Poll;
import io.kmirrord.testkit.process.ProcessSpec;
import io.kmirrord.testkit.process.SupervisedProcess;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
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

    /** Longer than the three failed checks after which HAProxy takes a daemon for down. */
    private static final Duration SEVERAL_CHECKS = Duration.ofSeconds(6);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private final TwoSites sites = TwoSites.start(CLUSTERS, KafkaCluster.builder(), KafkaCluster.builder());
    private final int port = FreePorts.pick(1, new Random()).get(0);

    @Test
    void clientsFollowASwitchoverAndAFailoverAndNeverReturnToTheLostCluster() throws IOException {
        Records.create(sites.cluster("west"), Fleet.INPUT, 2, 1);
        Records.create(sites.cluster("west"), "app-retired", 1, 1);
        sites.mirror("app-.*");
        retire("app-retired");
        SupervisedProcess proxy = CLUSTERS.manage(SupervisedProcess.start(haproxy()));
        Application producer = start(Client.JAVA_PRODUCER);
        Application consumer = start(Client.JAVA_CLASSIC);
        awaitTraffic(consumer);
        assertThat(List.of(status("west"), status("east"))).containsExactly(404, 503);

        sites.run(ExitCode.OK, TwoSites.switchoverTo("east") + " --move-listener " + ClientListener.NAME);
        awaitTraffic(consumer);
        assertThat(List.of(status("west"), status("east"))).containsExactly(503, 200);
        List<Long> replicated = producer.values();
        await("west has the acknowledged records").atMost(PATIENCE).until(() -> onWest().containsAll(replicated));

        sites.cluster("east").node(1).kill();
        daemon("east").kill();
        long lostMs = System.currentTimeMillis();
        sites.run(ExitCode.OK, "--cluster west failover east --yes");
        awaitTraffic(consumer);

        theReturningClusterGetsNoClient(proxy);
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

    private void theReturningClusterGetsNoClient(SupervisedProcess proxy) {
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

        proxy.kill();
        CLUSTERS.manage(SupervisedProcess.start(proxy.spec()));
        assertThatThrownBy(() -> clusterId(bootstrap(), SEVERAL_CHECKS))
                .as("a new HAProxy that has heard only east")
                .hasCauseInstanceOf(TimeoutException.class);
        daemon("west").start();
        assertThat(clusterId(bootstrap())).isEqualTo(west);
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

    /** Only the addresses differ from the shipped file. */
    private ProcessSpec haproxy() throws IOException {
        String config = Files.readString(Path.of("../deploy/haproxy/haproxy.cfg"))
                .replace("bind :9092", "bind " + bootstrap())
                .replaceAll(" *server east-[23] .*\n", "")
                .replace("parse-resolv-conf", "nameserver unused 127.0.0.1:" + port);
        for (String cluster : List.of("west", "east")) {
            config = config.replace(cluster + "-1:9092", sites.clientAddress(cluster))
                    .replace(
                            cluster + "-1-kmirrord:9464",
                            daemon(cluster).httpAddress().orElseThrow());
        }
        Path file = Files.writeString(CLUSTERS.dir().resolve("haproxy.cfg"), config);
        return new ProcessSpec(
                "haproxy",
                List.of("/usr/sbin/haproxy", "-db", "-f", file.toString()),
                Map.of(),
                CLUSTERS.dir(),
                CLUSTERS.dir().resolve("haproxy.log"));
    }

    private String bootstrap() {
        return "127.0.0.1:" + port;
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
