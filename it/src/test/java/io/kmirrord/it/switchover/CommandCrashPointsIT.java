// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.switchover;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Committed;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.TwoSites;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.junit.Extent;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The command, the daemons or the brokers die before each step of a switchover or failback, and running the command again
 * completes it. {@code CrashPointsIT} covers the steps within a partition's stop and start.
 */
@Tag("commands")
final class CommandCrashPointsIT {
    private static final String TOPIC = "orders";
    private static final int PARTITIONS = 2;
    private static final int RUNS = 4;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static TwoSites sites;
    private static String active = "west";

    enum Victim {
        COMMAND,
        DAEMONS,
        BROKERS
    }

    @BeforeAll
    static void start() {
        sites = TwoSites.start(CLUSTERS, KafkaCluster.builder(), KafkaCluster.builder());
        Records.create(sites.cluster("west"), TOPIC, PARTITIONS, 1);
        Records.write(sites.cluster("west"), TOPIC, PARTITIONS, 10);
        sites.mirror(TOPIC);
    }

    private static Stream<Arguments> before(String... steps) {
        return Extent.current().share(List.of(Victim.values()), Victim.values().length).stream()
                .filter(victim -> System.getProperty("victims", victim.name()).contains(victim.name()))
                .flatMap(victim -> Stream.of(steps).map(step -> Arguments.of(victim, step)));
    }

    static Stream<Arguments> switchoverSteps() {
        return before(
                "waiting for open transactions",
                ": closing",
                "replicating the remaining",
                "committing",
                ": opening",
                "partitions done",
                "is writable",
                "starting mirror",
                "waiting for the mirror's coordinator");
    }

    static Stream<Arguments> failbackSteps() {
        return before("waiting for the mirror's coordinator", "partitions done");
    }

    @ParameterizedTest(name = "switchover: {0} at {1}")
    @MethodSource("switchoverSteps")
    void switchover(Victim victim, String step) {
        String next = TwoSites.other(active);
        try (BothSides probe = new BothSides(sites, TOPIC, PARTITIONS)) {
            probe.awaitWrite(active);
            complete(TwoSites.switchoverTo(next), victim, step);
            active = next;
            probe.requireHandover(sites, active);
        }
        requireMirrored();
    }

    @ParameterizedTest(name = "failback: {0} at {1}")
    @MethodSource("failbackSteps")
    void failback(Victim victim, String step) {
        String returned = active;
        active = TwoSites.other(returned);
        String command = "--cluster " + active + " %s " + returned;
        sites.run(ExitCode.OK, command.formatted("pause"));
        Records.write(sites.cluster(returned), new TopicPartition(TOPIC, 0), 7, "never replicated");
        sites.run(ExitCode.OK, command.formatted("failover") + " --yes");
        Records.write(sites.cluster(active), TOPIC, PARTITIONS, 5);
        Map<String, String> before = Committed.read(sites.cluster(active), TOPIC);
        int salvages = salvages(returned);

        complete(command.formatted("failback") + " --yes --confirm-loss 7 --active " + active, victim, step);

        assertThat(Committed.read(sites.cluster(active), TOPIC)).isEqualTo(before);
        requireMirrored();
        assertThat(salvages(returned)).isGreaterThan(salvages);
        assertThat(sites.run(ExitCode.REFUSED, TwoSites.switchoverTo(active))).contains("it was failed over");
    }

    private static int salvages(String cluster) {
        return sites.run("--cluster " + cluster + " salvage list " + TwoSites.other(cluster))
                .out()
                .split(TOPIC + "-0/", -1)
                .length;
    }

    private static void complete(String command, Victim victim, String step) {
        String line = command + " --timeout 45s";
        List<Console> runs = new ArrayList<>();
        if (victim == Victim.COMMAND) {
            Interruption.killAt(sites, line, step);
        } else {
            runs.add(Interruption.at(sites, line, step, () -> restart(victim)));
        }
        // Also after a success, which must be repeatable.
        do {
            runs.add(sites.run(line));
        } while (runs.get(runs.size() - 1).exitCode() != ExitCode.OK && runs.size() < RUNS);
        System.out.printf(
                "%s at '%s': exit codes %s%n",
                victim, step, runs.stream().map(Console::exitCode).toList());
        assertThat(runs.get(runs.size() - 1).exitCode()).as(runs.toString()).isEqualTo(ExitCode.OK);
        assertThat(runs).noneMatch(run -> run.exitCode() == ExitCode.INTERNAL);
    }

    /** Does not wait, so the command meets the outage. */
    private static void restart(Victim victim) {
        for (String cluster : List.of("west", "east")) {
            if (victim == Victim.BROKERS) {
                sites.cluster(cluster).node(1).kill();
                sites.cluster(cluster).node(1).launch();
            } else {
                sites.site(cluster).daemons().beside(1).kill();
                sites.site(cluster).daemons().start();
            }
        }
    }

    private static void requireMirrored() {
        Map<String, String> source = Committed.read(sites.cluster(active), TOPIC);
        KafkaCluster standby = sites.cluster(TwoSites.other(active));
        Poll.until(Duration.ofMinutes(1), () -> Committed.read(standby, TOPIC).equals(source));
        assertThat(Committed.read(standby, TOPIC)).isEqualTo(source);
    }
}
