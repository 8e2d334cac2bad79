// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Bystander;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.LongLived;
import io.kmirrord.it.fixture.Metrics;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.protocol.Endpoint;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.compare.Offsets;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.DaemonProcess;
import io.kmirrord.testkit.process.Poll;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Runs the commands of a mirror's lifecycle on many partitions, and prints the cost of each: seconds, CPU time of the broker and of the
 * daemon, records in the state topic, and how long writes to another topic of the same broker waited. {@code -Dsize.partitions=} sets their
 * number, {@code -Dsize.topics=} spreads them over topics. 10,000 need {@code sysctl vm.max_map_count=200000}.
 */
@Tag("scale")
class SizeIT {
    private static final int PARTITIONS = Integer.getInteger("size.partitions", 1_000);
    private static final int TOPICS = Integer.getInteger("size.topics", PARTITIONS / 10);
    private static final Duration LONG = Duration.ofMinutes(20);
    private static final String OTHER = "not-mirrored";

    @RegisterExtension
    static final LongLived PROCESSES = new LongLived(512);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @Test
    void commandsOnManyPartitionsComplete() {
        KafkaCluster source = CLUSTERS.start("source", LongLived.broker(3_072));
        List<String> topics =
                IntStream.range(0, TOPICS).mapToObj("size-%04d"::formatted).toList();
        for (String topic : topics) {
            Records.create(source, new NewTopic(topic, PARTITIONS / TOPICS, (short) 1));
        }
        MirrorFixture mirror =
                MirrorFixture.start(CLUSTERS, "destination", source, LongLived.broker(3_072), List.of(), Map.of());
        Records.create(mirror.destination(), OTHER, 1, 1);
        try (Bystander other = new Bystander(mirror.destination().bootstrapServers(), OTHER, Duration.ofMillis(5))) {
            Commands commands = new Commands(mirror, other);
            commands.measure("start", () -> commands.run("start", "--topics", "size-.*"));
            commands.measure("idle for 20 s", () -> Poll.until(Duration.ofSeconds(20), () -> false));
            commands.measure("pause", () -> commands.run("pause", "--topics", "size-.*"));
            commands.measure("resume", () -> commands.run("resume", "--topics", "size-.*"));
            commands.measure("restart of the daemon", commands::restartDaemon);
            commands.measure("failover", () -> commands.run("failover", "--yes"));
            assertThat(other.failure()).as("writes to other topics continue").isNull();
        }
    }

    private record Commands(MirrorFixture mirror, Bystander other) {
        void run(String verb, String... arguments) {
            List<String> all = new ArrayList<>(List.of(verb, mirror.mirror()));
            all.addAll(List.of(arguments));
            all.addAll(List.of("--timeout", "20m"));
            Console console = Console.at(mirror.destination(), all.toArray(String[]::new));
            assertThat(console.exitCode())
                    .as(() -> console.out() + console.err() + mirror.daemonLogs())
                    .isZero();
        }

        private Collection<DaemonProcess> daemons() {
            return mirror.daemons().byNode().values();
        }

        void restartDaemon() {
            daemons().forEach(DaemonProcess::stop);
            mirror.daemons().start();
            assertThat(Poll.until(LONG, () -> daemons().stream().allMatch(Commands::publishes)))
                    .as(mirror::daemonLogs)
                    .isTrue();
            assertThat(Poll.until(
                            LONG,
                            () -> Metrics.sum(
                                            daemons(),
                                            "kmirrord_partitions{mirror=\"" + mirror.mirror()
                                                    + "\",state=\"MIRRORING\"}")
                                    == PARTITIONS))
                    .as(mirror::daemonLogs)
                    .isTrue();
        }

        private static boolean publishes(DaemonProcess daemon) {
            Endpoint address = Endpoint.parse(daemon.httpAddress().orElseThrow());
            try (Socket socket = new Socket(address.host(), address.port())) {
                return socket.isConnected();
            } catch (IOException e) {
                return false;
            }
        }

        private static double cpu(long pid) {
            return ProcessHandle.of(pid)
                            .flatMap(process -> process.info().totalCpuDuration())
                            .orElse(Duration.ZERO)
                            .toMillis()
                    / 1e3;
        }

        private double brokerCpu() {
            return cpu(mirror.destination().nodes().get(0).pid());
        }

        private double daemonCpu() {
            return daemons().stream()
                    .filter(DaemonProcess::isAlive)
                    .mapToDouble(daemon -> cpu(daemon.process().pid()))
                    .sum();
        }

        private long stateRecords() {
            return mirror.destinationOffsets().of(List.of("__mirror_state", "__mirror_progress")).values().stream()
                    .mapToLong(Offsets::highWatermark)
                    .sum();
        }

        private static String waits(Bystander.Latency latency) {
            return String.format("p99 %.0f ms, longest %.0f ms", latency.p99(), latency.max());
        }

        void measure(String what, Runnable work) {
            long begun = System.nanoTime();
            double broker = brokerCpu();
            double daemon = daemonCpu();
            long records = stateRecords();
            int sent = other.sent();
            work.run();
            double seconds = (System.nanoTime() - begun) / 1e9;
            double daemonNow = daemonCpu();
            System.out.printf(
                    "%-22s %6.1f s; CPU broker %6.1f s, daemon %6.1f s; %6d state records; others' writes: %s%n",
                    what,
                    seconds,
                    brokerCpu() - broker,
                    daemonNow < daemon ? daemonNow : daemonNow - daemon,
                    stateRecords() - records,
                    waits(other.latency(sent, other.sent())));
        }
    }
}
