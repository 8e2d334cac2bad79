// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.io.ExitCode;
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
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A source that is restored from a disk snapshot at offset 100 after 200 records were mirrored, and then gets 200 new records in the
 * same leader epoch. Each topic is a mirror of its own, and meets that restore in another state. The topics {@link #LOWER} lose a
 * later epoch, which the source does not reach again.
 */
@Tag("sources")
final class RestoredSourceIT {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final List<String> LOWER = List.of("lower", "lower-paused");
    private static final List<String> PAUSED = List.of("paused", "boundaries", "compacted", "back", "lower-paused");
    private static final List<String> TOPICS = Stream.concat(
                    PAUSED.stream(), Stream.of("running", "unreachable", "lower"))
            .toList();

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static TwoSites sites;
    private static FaultLink link;
    private static Map<String, MirrorFixture> mirrors;

    @BeforeAll
    static void restore() throws IOException {
        sites = TwoSites.start(
                CLUSTERS,
                KafkaCluster.builder().brokers(1),
                KafkaCluster.builder().brokers(2));
        KafkaNode broker = west().node(1);
        link = CLUSTERS.manage(FaultLink.open(new InetSocketAddress(
                InetAddress.getLoopbackAddress(), broker.plan().port())));
        mirrors = TOPICS.stream().collect(Collectors.toMap(topic -> topic, RestoredSourceIT::start));
        TOPICS.forEach(topic -> mirror(topic).awaitMirrored(List.of(topic)));

        Path data = broker.logDirs().get(0);
        Path snapshot = data.resolveSibling("snapshot");
        stopWest();
        copy(data, snapshot);
        startWest();
        TOPICS.stream().filter(topic -> !LOWER.contains(topic)).forEach(topic -> write(topic, 100, "old"));
        stopWest();
        startWest();
        LOWER.forEach(topic -> write(topic, 100, "old"));
        TOPICS.forEach(topic -> mirror(topic).awaitMirrored(List.of(topic)));
        int lostEpoch = lastEpoch("paused");
        assertThat(lastEpoch("lower")).isGreaterThan(lostEpoch);
        for (String topic : PAUSED) {
            mirror(topic).mirrors().request(topic, List.of(topic), Desired.PAUSED);
            mirror(topic).mirrors().awaitState(topic, topic, 1, StateName.PAUSED, SOON);
        }

        link.admit(FaultLink.Admission.RESET);
        stopWest();
        Files.move(data, data.resolveSibling("lost"));
        Files.move(snapshot, data);
        startWest();
        sites.site("west").reopenMirrors();
        awaitFailed("running", FailureCode.SOURCE_DIVERGED);
        for (String topic : TOPICS) {
            int first = topic.equals("boundaries") ? 130 : 100;
            write(topic, first, "new");
            write(topic, 200 - first, "newer");
            assertThat(lastEpoch(topic)).isEqualTo(lostEpoch);
        }
    }

    private static KafkaCluster west() {
        return sites.cluster("west");
    }

    private static MirrorFixture mirror(String topic) {
        return Objects.requireNonNull(mirrors.get(topic));
    }

    private static MirrorFixture start(String topic) {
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
        MirrorFixture fixture = MirrorFixture.between(CLUSTERS, topic, west(), sites.site("east"), settings);
        fixture.startTopics(List.of(topic));
        return fixture;
    }

    /** Writes one batch. */
    private static void write(String topic, int count, String text) {
        Records.write(
                west(),
                IntStream.range(0, count)
                        .mapToObj(i -> (text + i).getBytes(StandardCharsets.UTF_8))
                        .map(bytes -> new ProducerRecord<>(topic, 0, bytes, bytes))
                        .toList());
    }

    private static void stopWest() {
        sites.site("west").daemons().beside(1).kill();
        west().node(1).stop();
    }

    private static void startWest() {
        west().node(1).start();
        sites.site("west").daemons().beside(1).start();
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }

    private static int lastEpoch(String topic) {
        List<LogBatch> batches = LogBytes.batches(west().node(1), new TopicPartition(topic, 0));
        return batches.get(batches.size() - 1).header().leaderEpoch();
    }

    private static void awaitFailed(String topic, FailureCode code) {
        mirror(topic).mirrors().awaitFailed(topic, topic, 1, code, SOON);
        assertThat(mirror(topic)
                        .destinationOffsets()
                        .require(new TopicPartition(topic, 0))
                        .highWatermark())
                .isEqualTo(200);
    }

    private static void resume(String topic) {
        mirror(topic).mirrors().request(topic, List.of(topic), Desired.MIRRORING);
        awaitFailed(topic, FailureCode.SOURCE_DIVERGED);
    }

    private static SavedRecords remember(MirrorFixture fixture, String topic) {
        SavedRecords saved = new SavedRecords(fixture);
        saved.remember(new TopicPartition(topic, 0));
        return saved;
    }

    private static void followTheAdvice(String topic) {
        SavedRecords saved = remember(mirror(topic), topic);
        sites.run(ExitCode.OK, "--cluster east config " + topic + " --set mirror.support.unclean.leader.election=true");
        sites.run(ExitCode.OK, "--cluster east recover " + topic);
        saved.require(new TopicPartition(topic, 0), 100);
        new Equality(mirror(topic)).require(List.of(topic));
    }

    @Test
    @Tag("invariant")
    void aPausedMirrorFailsWhenItResumesAndCannotBePromoted() {
        resume("paused");
        assertThat(sites.run("--cluster east promote paused --yes --quiet-period 1s")
                        .exitCode())
                .isEqualTo(ExitCode.REFUSED);
        followTheAdvice("paused");
    }

    @Test
    void aRunningMirrorIsRecoveredAfterTheSourceHasPassedItsEnd() {
        followTheAdvice("running");
    }

    @Test
    void otherBatchBoundariesAreADivergenceToo() {
        resume("boundaries");
        followTheAdvice("boundaries");
    }

    @Test
    void aMirrorThatReconnectsComparesFirst() {
        link.heal();
        awaitFailed("unreachable", FailureCode.SOURCE_DIVERGED);
        followTheAdvice("unreachable");
    }

    @Test
    void aLowerLeaderEpochIsADivergenceAndNoForeignWrite() {
        awaitFailed("lower", FailureCode.SOURCE_DIVERGED);
        followTheAdvice("lower");
    }

    @Test
    void aLowerLeaderEpochIsRecognizedByDaemonsThatNeverSawTheHigherOne() {
        for (int node = 1; node <= 2; node++) {
            sites.site("east").daemons().beside(node).kill();
            sites.site("east").daemons().beside(node).start();
        }
        resume("lower-paused");
        followTheAdvice("lower-paused");
    }

    /** The leader cannot know how far the log cleaners of its followers are, so no truncation is safe. */
    @Test
    void aCompactedTopicIsReplicatedFromScratchOnlyWithConsent() {
        String topic = "compacted";
        resume(topic);
        mirror(topic).define(Map.of("mirror.support.unclean.leader.election", "true"));
        mirror(topic).mirrors().request(topic, List.of(topic), Desired.MIRRORING);
        awaitFailed(topic, FailureCode.SOURCE_LOST_DATA);
        sites.run(ExitCode.OK, "--cluster east stop compacted --yes");
        SavedRecords saved = remember(mirror(topic), topic);
        sites.run(ExitCode.OK, "--cluster east start compacted --topics compacted --overwrite-local");
        saved.require(new TopicPartition(topic, 0), 0);
        new Equality(mirror(topic)).require(List.of(topic));
    }

    @Test
    void aFailbackToTheRestoredClusterTruncatesItsNewHistoryOnlyWithConsent() {
        TopicPartition partition = new TopicPartition("back", 0);
        sites.run(ExitCode.OK, "--cluster east failover back --yes");
        MirrorFixture reverse =
                MirrorFixture.between(CLUSTERS, "east", sites.cluster("east"), sites.site("west"), Map.of());
        SavedRecords saved = remember(reverse, "back");
        sites.run(ExitCode.PARTIAL, "--cluster west start east --topics back --confirm-loss 100");
        reverse.mirrors().awaitFailed("east", "back", 1, FailureCode.TAIL_DIFFERS, SOON);
        assertThat(reverse.destinationOffsets().require(partition).highWatermark())
                .isEqualTo(300);

        sites.run(ExitCode.OK, "--cluster west start east --topics back --overwrite-local");
        saved.require(partition, 100);
        new Equality(reverse).require(List.of("back"));
    }
}
