// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.DaemonProcess;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Runs every command with one daemon down, with the source down, and with all daemons down. Each succeeds, or is rejected with the reason.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("failover")
class CommandsDuringOutagesIT {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final String MIRROR = MirrorFixture.MIRROR;

    /** These commands only read from the destination. */
    private static final List<String> LOOKING = List.of(
            "list",
            "describe " + MIRROR,
            "lag " + MIRROR,
            "explain orders-0",
            "history " + MIRROR,
            "config " + MIRROR,
            "plan failover " + MIRROR,
            "plan promote " + MIRROR,
            "salvage list " + MIRROR);

    /** These need a daemon, and the daemon needs the source. */
    private static final List<String> ASKING_THE_SOURCE = List.of(
            "check " + MIRROR,
            "diff " + MIRROR,
            "sync " + MIRROR,
            "start " + MIRROR + " --topics more",
            "promote " + MIRROR + " --quiet-period 1s");

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static KafkaCluster source;
    private static MirrorFixture fixture;

    @BeforeAll
    static void start() {
        fixture = MirrorFixture.start(
                CLUSTERS,
                KafkaCluster.builder().brokers(1),
                KafkaCluster.builder().brokers(2),
                List.of(),
                Map.of());
        source = fixture.source();
        Records.create(source, "orders", 4, 1);
        Records.write(source, "orders", 4, 100);
        fixture.startTopics(List.of("orders"));
        fixture.awaitMirrored(List.of("orders"));
    }

    private static Console run(String line) {
        boolean waits = ASKING_THE_SOURCE.contains(line) || line.startsWith("failover");
        Console run = Console.at(
                fixture.destination(),
                Stream.concat(Stream.of(line.split(" ", -1)), waits ? Stream.of("--timeout", "20s") : Stream.of())
                        .toArray(String[]::new));
        System.out.printf(
                "%-32s exit code %d  %s%n",
                line,
                run.exitCode(),
                (run.out() + run.err()).lines().findFirst().orElse(""));
        assertThat(run.exitCode()).as(line + "\n" + run.err()).isNotEqualTo(ExitCode.INTERNAL);
        return run;
    }

    private static void look() {
        for (String line : LOOKING) {
            assertThat(run(line).exitCode()).as(line).isZero();
        }
    }

    @Test
    @Order(1)
    void withOneDaemonDownEverythingContinues() {
        fixture.daemons().beside(2).kill();
        look();
        assertThat(Poll.until(
                        SOON,
                        () -> Console.at(fixture.destination(), "describe", MIRROR)
                                .out()
                                .contains("daemon on node 2 sent its last heartbeat")))
                .isTrue();
        fixture.daemons().beside(2).start();
    }

    @Test
    @Order(2)
    void withTheSourceDownItIsNamed() {
        source.node(1).kill();
        assertThat(Poll.until(
                        SOON,
                        () -> Console.at(fixture.destination(), "list")
                                .out()
                                .contains("no response from the source since")))
                .isTrue();
        look();
        for (String line : ASKING_THE_SOURCE) {
            Console run = run(line);
            assertThat(run.exitCode()).as(line).isNotZero();
            assertThat(run.out() + run.err()).as(line).containsIgnoringCase("source");
        }
        source.node(1).start();
    }

    @Test
    @Order(3)
    void withAllDaemonsDownTheyAreNamed() {
        fixture.daemons().byNode().values().forEach(DaemonProcess::kill);
        look();
        assertThat(Poll.until(
                        SOON,
                        () -> Console.at(fixture.destination(), "describe", MIRROR)
                                .out()
                                .contains("sent its last heartbeat")))
                .isTrue();
        for (String line : ASKING_THE_SOURCE) {
            Console run = run(line);
            assertThat(run.exitCode()).as(line).isNotZero();
            assertThat(run.out() + run.err()).as(line).contains("sent its last heartbeat");
        }
        Console failover = run("failover " + MIRROR);
        assertThat(failover.exitCode()).isEqualTo(ExitCode.TIMEOUT);
        assertThat(failover.out()).contains("sent its last heartbeat");
        fixture.daemons().byNode().values().forEach(DaemonProcess::start);
        assertThat(Poll.until(
                        SOON,
                        () -> Console.at(fixture.destination(), "list").out().contains("STOPPED 4")))
                .as("the request is carried out once a daemon runs")
                .isTrue();
    }
}
