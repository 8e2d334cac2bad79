// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.kmirrord.it.fixture.HaProxy;
import io.kmirrord.testkit.process.SupervisedProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The choices of the shipped HAProxy configuration, with HTTP servers in place of the daemons and brokers. */
@Tag("clients")
final class BalancerRulesIT {
    private static final String TOPIC = "orders";
    private static final String TYPO = "odrers";
    private static final String REJECTED = "rejected";

    // A daemon's status code, role and time.
    private static final String NONE = "404 none";
    private static final String STANDBY = "503 standby 0";
    private static final String ACTIVE = "200 active 1790000000000";
    private static final String ACTIVE_LATER = "200 active 1790000000001";
    private static final String UNKNOWN = "503";

    @TempDir
    Path dir;

    private FakeSite west;
    private FakeSite east;
    private HaProxy one;
    private HaProxy two;

    private static final class FakeSite {
        private final HttpServer daemon =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        private final HttpServer broker =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        private final HaProxy.Cluster cluster;
        private volatile String report;
        private volatile long delayMs;

        FakeSite(String name, String report) throws IOException {
            this.report = report;
            daemon.createContext("/active-topic/", this::respond);
            broker.createContext("/", exchange -> {
                try (exchange) {
                    exchange.sendResponseHeaders(200, name.length());
                    exchange.getResponseBody().write(name.getBytes(StandardCharsets.UTF_8));
                }
            });
            daemon.start();
            broker.start();
            cluster = new HaProxy.Cluster(
                    name,
                    "127.0.0.1:" + broker.getAddress().getPort(),
                    "127.0.0.1:" + daemon.getAddress().getPort());
        }

        private void respond(HttpExchange exchange) throws IOException {
            try (exchange) {
                String[] parts = (exchange.getRequestURI().getPath().endsWith(TOPIC) ? report : NONE).split(" ", -1);
                new CompletableFuture<Boolean>()
                        .completeOnTimeout(true, delayMs, TimeUnit.MILLISECONDS)
                        .join();
                List<String> headers = List.of("Kmirrord-Role", "Kmirrord-Active-Since");
                for (int part = 1; part < parts.length; part++) {
                    exchange.getResponseHeaders().set(headers.get(part - 1), parts[part]);
                }
                exchange.sendResponseHeaders(Integer.parseInt(parts[0]), -1);
            }
        }

        void stop() {
            daemon.stop(0);
            broker.stop(0);
        }
    }

    @BeforeEach
    void configure() throws IOException {
        west = new FakeSite("west", NONE);
        east = new FakeSite("east", STANDBY);
        one = new HaProxy(dir.resolve("one"), TOPIC, TYPO);
        two = new HaProxy(dir.resolve("two"), TOPIC, TYPO);
        one.configure(List.of(west.cluster, east.cluster), one, two);
        two.configure(List.of(west.cluster, east.cluster), one, two);
    }

    @AfterEach
    void stop() {
        one.close();
        two.close();
        west.stop();
        east.stop();
    }

    /** Returns the cluster that one new connection reaches. */
    private static String reached(HaProxy proxy, String topic) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), proxy.port(topic));
        try (socket) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write("GET / HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.UTF_8));
            String response = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return response.isEmpty() ? REJECTED : response.substring(response.lastIndexOf('\n') + 1);
        } catch (SocketException reset) {
            return REJECTED;
        }
    }

    private void requireAcrossReloadAndRestart(String cluster) throws IOException {
        one.reload();
        assertThat(reached(one, TOPIC)).as("after a reload").isEqualTo(cluster);
        one.close();
        one.start();
        assertThat(reached(one, TOPIC)).as("after a restart").isEqualTo(cluster);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        404 none,      503 standby 0,  west
        503 standby 0, 404 none,       east
        503,           503 standby 0,  west
        404 none,      503 mixed 0,    west
        404 none,      200 active 5,   east
        503 closed,    503 opening 5,  east
        200 active 10, 200 active 9,   west
        404 none,      503 opening,    rejected
        404 none,      503 mixed,      west
        503 mixed,     200 active 5,   east
        503 standby 0, 503 mixed,      east
        503,           503 mixed,      rejected
        404,           200 active 5,   rejected
        503 standby 0, 503 standby 0,  rejected
        """)
    void theFirstChoiceOfANewInstance(String ofWest, String ofEast, String expected) throws IOException {
        west.report = ofWest;
        east.report = ofEast;
        one.start();
        assertThat(reached(one, TOPIC)).isEqualTo(expected);
        assertThat(one.status(TOPIC)).doesNotContain("kmirrord.lua failed");
    }

    @Test
    void aWrongNameGetsNoClientAndADeletedMirrorIsReported() throws IOException {
        east.report = ACTIVE;
        one.start();
        one.awaitStatus(TOPIC, "503 clients go to east", "west does not mirror the topic");
        one.awaitStatus(TYPO, "503 clients are rejected", "no mirror has the topic " + TYPO);
        assertThat(reached(one, TYPO)).isEqualTo(REJECTED);

        east.report = NONE;
        one.awaitStatus(TOPIC, "503 clients go to east", "no mirror has the topic " + TOPIC);
        requireAcrossReloadAndRestart("east");
    }

    @Test
    void theStandbysDaemonIsNotNeededAfterAReload() throws IOException {
        one.start();
        one.awaitStatus(TOPIC, "200 clients go to west");
        east.daemon.stop(0);
        one.awaitStatus(TOPIC, "503 clients go to west", "no daemon of east");
        requireAcrossReloadAndRestart("west");
    }

    @Test
    void aReturningClusterGetsNoClientWhileTheActiveOnesDaemonIsDown() throws IOException {
        west.report = ACTIVE;
        east.report = ACTIVE_LATER;
        one.start();
        one.awaitStatus(TOPIC, "200 clients go to east");
        east.daemon.stop(0);
        requireAcrossReloadAndRestart("east");
    }

    @ParameterizedTest
    @CsvSource({NONE, ACTIVE})
    void aNewInstanceThatReachesOneClusterRejectsClientsUntilItIsPinned(String ofWest) throws IOException {
        west.report = ofWest;
        east.stop();
        one.start();
        assertThat(reached(one, TOPIC)).isEqualTo(REJECTED);
        one.awaitStatus(TOPIC, "503 clients are rejected: east may be the active cluster");

        one.edit("lua.kmirrord-route", "set-var(txn.cluster) str(west)").reload();
        assertThat(reached(one, TOPIC)).isEqualTo("west");
    }

    @Test
    void anInstanceLearnsTheMovesThatItMissedFromItsPeer() throws IOException {
        one.start();
        // The second instance is new at first. It then misses an undone failover, and another failover.
        for (String report : List.of(ACTIVE, STANDBY, ACTIVE_LATER)) {
            String expected = report.equals(STANDBY) ? "west" : "east";
            east.report = report;
            one.awaitStatus(TOPIC, "clients go to " + expected);
            east.report = UNKNOWN;
            two.start();
            assertThat(reached(two, TOPIC)).isEqualTo(expected);
            assertThat(reached(one, TOPIC)).isEqualTo(expected);
            two.close();
        }
    }

    @Test
    void aMoveSupersedesTheSavedTimesOfAClockThatWasAhead() throws IOException {
        for (String instance : List.of("one", "two")) {
            Files.writeString(dir.resolve(instance + "/kmirrord-orders.times"), "west=0@0;east=-2@9000000000;");
        }
        east.report = ACTIVE;
        one.start();
        assertThat(reached(one, TOPIC)).isEqualTo("east");
        east.daemon.stop(0);
        two.start();
        assertThat(reached(two, TOPIC)).isEqualTo("east");
    }

    @Test
    void aCheckInFlightIsNotReportedAsAFailure() {
        east.delayMs = 400;
        one.start();
        await().during(Duration.ofSeconds(4))
                .atMost(Duration.ofMinutes(1))
                .until(() -> one.status(TOPIC).startsWith("200"));
    }

    @Test
    void aPartialFailoverIsReported() {
        one.start();
        one.awaitStatus(TOPIC, "200 clients go to west");
        east.report = "503 mixed";
        one.awaitStatus(TOPIC, "503 clients go to west", "east has stopped only some");
    }

    @Test
    void aSwitchoverIsFollowedFromTheNewStandbyAlone() throws IOException {
        one.start();
        one.awaitStatus(TOPIC, "200 clients go to west");
        east.daemon.stop(0);
        west.report = STANDBY;
        one.awaitStatus(TOPIC, "503 clients go to east");
        assertThat(reached(one, TOPIC)).isEqualTo("east");
    }

    @Test
    void aDamagedFileCountsAsAbsent() throws IOException {
        Files.writeString(dir.resolve("one/kmirrord-orders.times"), "east=99999999999999999999@1;east=-2@17");
        east.report = UNKNOWN;
        one.start();
        one.awaitStatus(TOPIC, "503 clients are rejected: east may be the active cluster");
        assertThat(reached(one, TOPIC)).isEqualTo(REJECTED);
    }

    @Test
    void aMissingDirectoryIsReportedAndClientsAreServed() throws IOException {
        one.edit("KMIRRORD_STATE_DIR .", "KMIRRORD_STATE_DIR missing").start();
        one.awaitStatus(TOPIC, "503 clients go to west", "cannot save the times");
        assertThat(reached(one, TOPIC)).isEqualTo("west");
    }

    @Test
    void aSourceNeedsNoDaemons() throws IOException {
        east.report = ACTIVE;
        one.edit("server west-1 " + west.cluster.daemon(), "").start();
        one.awaitStatus(TOPIC, "200 clients go to east");
        assertThat(reached(one, TOPIC)).isEqualTo("east");
    }

    @ParameterizedTest
    @CsvSource({
        "server west-1, server wets-1, accepted names: west-NUMBER",
        "west east, west north, add a backend of that name",
        "west east, west, accepted: two backend names"
    })
    void aWrongClusterNameFailsTheStart(String text, String replacement, String message) throws IOException {
        SupervisedProcess process = one.edit(text, replacement).launch();
        assertThat(process.awaitExit(Duration.ofMinutes(1))).isTrue();
        assertThat(Files.readString(process.logFile())).contains(message);
    }

    @Test
    void theWorkerSavesTheTimesWithoutBeingRoot() throws IOException {
        one.start();
        one.awaitStatus(TOPIC, "200 clients go to west");

        assertThat(Files.getOwner(dir.resolve("one/kmirrord-orders.times")).getName())
                .isNotEqualTo("root");
    }
}
