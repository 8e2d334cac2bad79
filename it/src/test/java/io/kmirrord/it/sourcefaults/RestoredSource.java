// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.sourcefaults;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Equality;
import io.kmirrord.it.fixture.LogBytes;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.SavedRecords;
import io.kmirrord.it.fixture.TwoSites;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.compare.LogBatch;
import io.kmirrord.testkit.fault.FaultLink;
import io.kmirrord.testkit.junit.Clusters;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * A source that is restored from a disk snapshot at offset 100 after 200 records were mirrored, and then gets 200 new records in the
 * same leader epoch. Each topic is a mirror of its own, and meets that restore in another state. The topics {@link #LOWER} lose a
 * later epoch, which the source does not reach again.
 */
final class RestoredSource {
    static final Duration SOON = Duration.ofMinutes(2);
    private static final List<String> LOWER = List.of("lower", "lower-paused");
    private static final List<String> PAUSED = List.of("paused", "boundaries", "compacted", "back", "lower-paused");
    static final List<String> TOPICS = Stream.concat(PAUSED.stream(), Stream.of("running", "unreachable", "lower"))
            .toList();

    final TwoSites sites;
    final FaultLink link;
    private final Map<String, MirrorFixture> mirrors;

    /** @param topics some of {@link #TOPICS}, including "running" and "paused" */
    RestoredSource(Clusters clusters, List<String> topics) throws IOException {
        sites = TwoSites.start(
                clusters,
                KafkaCluster.builder().brokers(1),
                KafkaCluster.builder().brokers(2));
        sites.site("west").daemons().beside(1).kill();
        KafkaNode broker = west().node(1);
        link = clusters.manage(FaultLink.open(new InetSocketAddress(
                InetAddress.getLoopbackAddress(), broker.plan().port())));
        mirrors = topics.stream().collect(Collectors.toMap(topic -> topic, topic -> start(clusters, topic)));
        topics.forEach(topic -> mirror(topic).awaitMirrored(List.of(topic)));

        Path data = broker.logDirs().get(0);
        Path snapshot = data.resolveSibling("snapshot");
        broker.stop();
        copy(data, snapshot);
        broker.start();
        topics.stream().filter(topic -> !LOWER.contains(topic)).forEach(topic -> write(topic, 100, "old"));
        int lostEpoch = lastEpoch("paused");
        if (topics.containsAll(LOWER)) {
            broker.stop();
            broker.start();
            LOWER.forEach(topic -> write(topic, 100, "old"));
            assertThat(lastEpoch("lower")).isGreaterThan(lostEpoch);
        }
        topics.forEach(topic -> mirror(topic).awaitMirrored(List.of(topic)));
        for (String topic : topics.stream().filter(PAUSED::contains).toList()) {
            mirror(topic).mirrors().request(topic, List.of(topic), Desired.PAUSED);
            mirror(topic).mirrors().awaitState(topic, topic, 1, StateName.PAUSED, SOON);
        }

        link.admit(FaultLink.Admission.RESET);
        broker.stop();
        Files.move(data, data.resolveSibling("lost"));
        Files.move(snapshot, data);
        broker.start();
        sites.site("west").daemons().beside(1).start();
        sites.site("west").reopenMirrors();
        awaitFailed("running", FailureCode.SOURCE_DIVERGED);
        for (String topic : topics) {
            int first = topic.equals("boundaries") ? 130 : 100;
            write(topic, first, "new");
            write(topic, 200 - first, "newer");
            assertThat(lastEpoch(topic)).isEqualTo(lostEpoch);
        }
    }

    private KafkaCluster west() {
        return sites.cluster("west");
    }

    MirrorFixture mirror(String topic) {
        return Objects.requireNonNull(mirrors.get(topic));
    }

    private MirrorFixture start(Clusters clusters, String topic) {
        Records.create(
                west(),
                new NewTopic(topic, 1, (short) 1)
                        .configs(Map.of("cleanup.policy", topic.equals("compacted") ? "compact" : "delete")));
        write(topic, 60, "first");
        write(topic, 40, "second");
        String linked = "127.0.0.1:" + link.address().getPort();
        Map<String, String> settings = topic.equals("unreachable")
                ? Map.of(
                        "source.bootstrap.servers",
                        linked,
                        "source.address.map",
                        west().node(1).address() + "=" + linked)
                : Map.of();
        MirrorFixture fixture = MirrorFixture.between(clusters, topic, west(), sites.site("east"), settings);
        fixture.startTopics(List.of(topic));
        return fixture;
    }

    /** Writes one batch. */
    private void write(String topic, int count, String text) {
        Records.write(
                west(),
                IntStream.range(0, count)
                        .mapToObj(i -> (text + i).getBytes(StandardCharsets.UTF_8))
                        .map(bytes -> new ProducerRecord<>(topic, 0, bytes, bytes))
                        .toList());
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }

    private int lastEpoch(String topic) {
        List<LogBatch> batches = LogBytes.batches(west().node(1), new TopicPartition(topic, 0));
        return batches.get(batches.size() - 1).header().leaderEpoch();
    }

    void awaitFailed(String topic, FailureCode code) {
        mirror(topic).mirrors().awaitFailed(topic, topic, 1, code, SOON);
        assertThat(mirror(topic)
                        .destinationOffsets()
                        .require(new TopicPartition(topic, 0))
                        .highWatermark())
                .isEqualTo(200);
    }

    void resume(String topic) {
        mirror(topic).mirrors().request(topic, List.of(topic), Desired.MIRRORING);
        awaitFailed(topic, FailureCode.SOURCE_DIVERGED);
    }

    static SavedRecords remember(MirrorFixture fixture, String topic) {
        SavedRecords saved = new SavedRecords(fixture);
        saved.remember(new TopicPartition(topic, 0));
        return saved;
    }

    void followTheAdvice(String topic) {
        SavedRecords saved = remember(mirror(topic), topic);
        sites.run(ExitCode.OK, "--cluster east config " + topic + " --set mirror.support.unclean.leader.election=true");
        sites.run(ExitCode.OK, "--cluster east recover " + topic);
        saved.require(new TopicPartition(topic, 0), 100);
        new Equality(mirror(topic)).require(List.of(topic));
    }
}
