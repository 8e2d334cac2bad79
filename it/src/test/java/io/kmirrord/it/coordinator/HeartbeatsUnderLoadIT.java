// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Metrics;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.DaemonProcess;
import io.kmirrord.testkit.process.Poll;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** All partitions of a large mirror start and stop simultaneously on an overloaded machine, and no daemon is considered dead. */
@Tag("scale")
class HeartbeatsUnderLoadIT {
    private static final Duration SOON = Duration.ofMinutes(10);
    private static final int TOPICS = 300;
    private static final int PARTITIONS = 4;
    /** Matches the log lines of a daemon that considers another daemon, or itself, dead. */
    private static final Pattern DEAD =
            Pattern.compile("moving leadership of .* to node|has sent no heartbeat|has no working daemon");

    private static final int MOST_WARNINGS = 300;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @Test
    void noRunningDaemonIsConsideredDeadAndNoLeadershipMoves() throws Exception {
        KafkaCluster source = CLUSTERS.start("source", KafkaCluster.builder().brokers(1));
        List<String> topics =
                IntStream.range(0, TOPICS).mapToObj("load-%03d"::formatted).toList();
        try (Admin admin = source.admin()) {
            admin.createTopics(topics.stream()
                            .map(topic -> new NewTopic(topic, PARTITIONS, (short) 1))
                            .toList())
                    .all()
                    .get();
        }
        Records.write(source, topics.get(0), PARTITIONS, 5);
        MirrorFixture fixture = MirrorFixture.start(
                CLUSTERS, "destination", source, KafkaCluster.builder().brokers(3), List.of("load-.*"), Map.of());
        awaitAll(fixture, "MIRRORING");
        fixture.mirrors().request(fixture.mirror(), topics, Desired.STOPPED);
        awaitAll(fixture, "STOPPED");
        List<String> warnings = fixture.daemons().byNode().values().stream()
                .flatMap(HeartbeatsUnderLoadIT::warnings)
                .toList();
        assertThat(warnings.stream().filter(line -> DEAD.matcher(line).find())).isEmpty();
        assertThat(warnings).as("one line for each cause").hasSizeLessThan(MOST_WARNINGS);
    }

    private static void awaitAll(MirrorFixture fixture, String state) {
        String series = "kmirrord_partitions{mirror=\"" + fixture.mirror() + "\",state=\"" + state + "\"}";
        assertThat(Poll.until(
                        SOON, () -> Metrics.sum(fixture.daemons().byNode().values(), series) == TOPICS * PARTITIONS))
                .as(() -> Metrics.sum(fixture.daemons().byNode().values(), series) + " partitions are " + state + "\n"
                        + fixture.daemonLogs())
                .isTrue();
    }

    private static Stream<String> warnings(DaemonProcess daemon) {
        try (Stream<String> lines = Files.lines(daemon.logFile())) {
            return lines.filter(line -> line.contains(" WARN ") || line.contains(" ERROR ")).toList().stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
