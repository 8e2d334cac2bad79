// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.TwoSites;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.fault.Direction;
import io.kmirrord.testkit.fault.FaultLink;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.DaemonProcess;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A source of two brokers behind a firewall, with default timeouts. The last test loses the source. */
@Tag("standby")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class FirewallIT {
    private static final String LOST = "no response from the source";
    private static final ConditionFactory SOON =
            Awaitility.await().atMost(Duration.ofMinutes(3)).pollInterval(Duration.ofSeconds(1));
    private static final List<FaultLink> LINKS = new ArrayList<>();

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static TwoSites sites;
    private static KafkaCluster west;

    @BeforeAll
    static void start() {
        sites = TwoSites.start(
                CLUSTERS,
                KafkaCluster.builder().brokers(2),
                KafkaCluster.builder().brokers(1));
        west = sites.cluster("west");
        List<String> routes = new ArrayList<>();
        for (KafkaNode broker : west.brokers()) {
            FaultLink link = CLUSTERS.manage(FaultLink.open(new InetSocketAddress(
                    InetAddress.getLoopbackAddress(), broker.plan().port())));
            LINKS.add(link);
            routes.add(broker.address() + "=127.0.0.1:" + link.address().getPort());
        }
        sites.site("east")
                .daemons()
                .profiles()
                .write(
                        "west",
                        Map.of("bootstrap.servers", west.bootstrapServers(), "address.map", String.join(",", routes)));
        for (String topic : List.of("orders", "paused", "drilled")) {
            Records.create(west, topic, 2, 1);
            Records.write(west, topic, 2, 10);
        }
        sites.mirror("orders,paused,drilled");
    }

    @BeforeEach
    void awaitHealth() {
        await("describe west", "is healthy");
    }

    private static String east(String line) {
        return sites.run(ExitCode.OK, "--cluster east " + line);
    }

    private static void await(String line, String text) {
        SOON.untilAsserted(() -> assertThat(east(line)).contains(text));
    }

    private static String withClockAhead(int seconds, String line) {
        Console run = Console.in(
                Clock.offset(Clock.systemUTC(), Duration.ofSeconds(seconds)),
                sites.environment(),
                text -> {},
                ("--cluster east " + line).split(" ", -1));
        assertThat(run.exitCode()).as(run.toString()).isZero();
        return run.out();
    }

    @Test
    @Order(1)
    void aRunningDaemonIsRecognizedWithAnyClock() {
        assertThat(withClockAhead(40, "describe west")).contains("is healthy");
        assertThat(withClockAhead(-40, "describe west")).contains("is healthy");
    }

    @Test
    @Order(2)
    void noConnectionOfAQuietMirrorIdlesUntilALoadBalancerDropsIt() {
        Duration dropped = Duration.ofMinutes(3);
        east("rpo set west --topics orders --max 60s --yes");
        SOON.atMost(dropped.multipliedBy(2)).during(dropped.plusSeconds(5)).until(() -> {
            assertThat(LINKS)
                    .flatMap(FaultLink::connections)
                    .isNotEmpty()
                    .allSatisfy(connection -> assertThat(connection.idle()).isLessThan(dropped));
            return true;
        });
        Records.write(west, "orders", 2, 10);
        east("sync west");
        await("plan failover west", "now: 0 records");
        east("rpo release west --yes");
    }

    @Test
    @Order(3)
    void forgottenConnectionsNeitherReachAnRpoLimitNorLookLikeALostSource() throws Exception {
        east("rpo set west --topics orders --max 60s --yes");
        try (Producer<String, String> producer =
                Clients.producer(west.bootstrapServers(), "enable.idempotence", false, "retries", 0)) {
            LINKS.forEach(FaultLink::forget);
            // Longer than the limit. A rejected write throws.
            SOON.during(Duration.ofSeconds(70)).until(() -> {
                Clients.send(producer, "orders", 0, "order");
                Clients.send(producer, "orders", 1, "order");
                assertThat(east("list")).doesNotContain(LOST);
                return true;
            });
        }
        east("rpo release west --yes");
    }

    @Test
    @Order(4)
    void oneSlowBrokerIsNoLostSource() {
        LINKS.get(1).change(good -> good.withDelay(Duration.ofSeconds(8)));
        try {
            SOON.during(Duration.ofSeconds(40)).until(() -> {
                assertThat(east("list")).doesNotContain(LOST);
                return true;
            });
        } finally {
            LINKS.get(1).heal();
        }
    }

    @Test
    @Order(5)
    void theLossIncludesTopicsThatWereNotBeingReplicated() {
        east("pause west --topics paused");
        east("failover west --drill --topics drilled --yes");
        writeToBoth(100);
        await("describe west", "now: at least 200 records");
        DaemonProcess daemon = sites.site("east").daemons().beside(1);
        daemon.kill();
        assertThat(withClockAhead(-40, "list")).contains("no working daemon");
        daemon.start();
        writeToBoth(100);
        await("describe west", "now: at least 400 records");
        assertThat(east("lag west")).containsPattern("paused +200 ");

        Records.create(west, "large", 1, 1);
        Records.write(west, new TopicPartition("large", 0), 5_000, 1_000);
        east("create slow --source west --topics large --set fetch.bytes.per.second=10000");
        east("start slow");
        await("describe slow", "now: at least ");

        LINKS.forEach(link -> link.halfOpen(Set.of(Direction.values())));
        await("describe west", LOST);
        assertThat(east("plan failover west")).contains("now: at least 400 records");
        assertThat(withClockAhead(40, "failover west --yes"))
                .contains("Lost: at least 400 records")
                .doesNotContain("first replication", "no working daemon");
        for (String line : List.of("plan failover slow", "failover slow --yes")) {
            assertThat(east(line))
                    .contains("first replication is not known to have finished for large (lacks at least");
        }
    }

    private static void writeToBoth(int records) {
        Records.write(west, new TopicPartition("paused", 0), records, 10);
        Records.write(west, new TopicPartition("drilled", 1), records, 10);
    }
}
