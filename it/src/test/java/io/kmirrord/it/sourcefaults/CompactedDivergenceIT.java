// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.sourcefaults;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.LaggingLeaders;
import io.kmirrord.it.fixture.Leaders;
import io.kmirrord.it.fixture.LogBytes;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Sites;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * An unclean election loses a key and a tombstone at offsets 2 and 3. The source then compacts its own records at these offsets, and
 * elects a replica whose leader epochs no longer show the election (hazards.md#compacted-epoch).
 */
@Tag("sources")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class CompactedDivergenceIT {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final List<String> DIVERGING = List.of("followed", "restarted", "unseen");
    private static final List<String> TOPICS = List.of("followed", "restarted", "unseen", "routine");
    private static final List<Long> COMPACTED = List.of(0L, 1L, 4L, 5L);
    private static final long SEGMENT_MS = 1_000;
    private static final String GHOST = "a key has its latest value at offset 2, on the source no record";
    private static final String DELETED =
            "a key has a tombstone at offset 3, on the source its latest value at offset 1";

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static KafkaCluster source;
    private static MirrorFixture fixture;
    private static long timestampMs = System.currentTimeMillis() - 100 * SEGMENT_MS;

    @BeforeAll
    static void divergeAndCompact() throws Exception {
        fixture = MirrorFixture.start(
                CLUSTERS,
                Sites.source().property("log.cleaner.backoff.ms", "500"),
                Sites.destination().property("log.cleaner.backoff.ms", "3600000"),
                List.of(),
                Map.of("replication.factor", "3"));
        source = fixture.source();
        for (String topic : TOPICS) {
            Records.create(
                    source,
                    new NewTopic(topic, Map.of(0, List.of(1, 2)))
                            .configs(Map.of(
                                    "cleanup.policy",
                                    "compact",
                                    "segment.ms",
                                    Long.toString(SEGMENT_MS),
                                    "min.cleanable.dirty.ratio",
                                    "0",
                                    "unclean.leader.election.enable",
                                    "true")));
        }
        write(TOPICS, "a", "kept");
        write(TOPICS, "b", "kept");
        write(List.of("routine"), "hot", "replaced");
        Leaders leaders = new Leaders(fixture.sourceOffsets().admin());
        // The lost records of this topic have a leader epoch of their own.
        leaders.moveOn(partition("followed"));
        leaders.moveOn(partition("followed"));

        fixture.startTopics(TOPICS);

        LaggingLeaders elections = new LaggingLeaders(source, leaders.admin());
        KafkaNode lagging = elections.lag(partition("unseen"));
        write(DIVERGING, "ghost", "lost");
        write(DIVERGING, "b", null);
        fixture.awaitMirrored(TOPICS);
        require(ExitCode.OK, "pause --topics unseen,routine");
        KafkaNode former = elections.elect(partition("unseen"), lagging);
        write(DIVERGING, "hot", "replaced");
        awaitFailed("followed", FailureCode.SOURCE_DIVERGED);
        awaitFailed("restarted", FailureCode.SOURCE_DIVERGED);
        write(TOPICS, "hot", "replaced");
        write(TOPICS, "hot", "kept");
        write(TOPICS, "active", "kept");
        TOPICS.forEach(topic -> awaitCompacted(lagging, topic));
        former.start();
        TOPICS.forEach(topic -> elections.awaitInSync(partition(topic), 2));
        TOPICS.forEach(topic -> leaders.moveTo(partition(topic), former.id()));
        TOPICS.forEach(topic -> awaitCompacted(former, topic));
    }

    private static TopicPartition partition(String topic) {
        return new TopicPartition(topic, 0);
    }

    /** Each record rolls a segment. The cleaner would keep the last batch of an idempotent producer. */
    private static void write(List<String> topics, String key, @Nullable String value) throws Exception {
        timestampMs += 2 * SEGMENT_MS;
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of(
                        "bootstrap.servers",
                        source.bootstrapServers(),
                        "enable.idempotence",
                        false,
                        "request.timeout.ms",
                        110_000),
                new StringSerializer(),
                new StringSerializer())) {
            for (String topic : topics) {
                producer.send(new ProducerRecord<>(topic, 0, timestampMs, key, value))
                        .get();
            }
        }
    }

    private static List<Long> offsets(KafkaNode node, String topic) {
        return LogBytes.batches(node, partition(topic)).stream()
                .map(batch -> batch.header().baseOffset())
                .toList();
    }

    private static void awaitCompacted(KafkaNode node, String topic) {
        assertThat(Poll.until(SOON, () -> offsets(node, topic).equals(COMPACTED)))
                .as(() -> topic + " on " + node + ": " + offsets(node, topic))
                .isTrue();
    }

    private static Console run(String command) {
        List<String> words = new ArrayList<>(List.of(command.split(" ", -1)));
        words.add(1, fixture.mirror());
        return Console.at(fixture.destination(), words.toArray(String[]::new));
    }

    private static Console require(int exitCode, String command) {
        Console run = run(command);
        assertThat(run.exitCode()).as("%s: %s", command, run).isEqualTo(exitCode);
        return run;
    }

    private static String awaitFailed(String topic, FailureCode code) {
        return fixture.mirrors().awaitFailed(fixture.mirror(), topic, 1, code, SOON);
    }

    private static Recorded recorded(String topic) {
        fixture.mirrors().topic().readToEnd(view -> 0).join();
        return Objects.requireNonNull(
                fixture.mirrors().states(fixture.mirror(), topic).get(0));
    }

    private static String describe(String topic) {
        return run("describe -o json --topics " + topic).out();
    }

    private static void awaitInSync(String topic, int replicas) {
        new LaggingLeaders(fixture.destination(), fixture.destinationOffsets().admin())
                .awaitInSync(partition(topic), replicas);
    }

    private static KafkaNode follower(String topic) {
        return fixture.destination()
                .node(fixture.destinationLeader(partition(topic)).id() % 3 + 1);
    }

    private static void requireRepaired(String topic) {
        fixture.awaitMirrored(List.of(topic));
        awaitInSync(topic, 3);
        fixture.destination().brokers().forEach(node -> awaitCompacted(node, topic));
        require(ExitCode.OK, "verify --topics " + topic);
        assertThat(describe(topic)).contains(topic).doesNotContain("REPLICA_DIFFERS", "UNVERIFIED");
    }

    private static JsonNode differences(String topic) throws IOException {
        return require(ExitCode.DIFFERENCES, "verify -o json --topics " + topic)
                .json()
                .path("differences");
    }

    @Test
    @Order(4)
    void theRemedyTruncatesTheLostRecordsWhileABrokerIsDown() {
        awaitInSync("followed", 3);
        KafkaNode absent = fixture.destinationLeader(partition("followed"));
        assertThat(absent.stop()).isTrue();
        awaitInSync("followed", 2);
        require(ExitCode.OK, "config --set mirror.support.unclean.leader.election=true");
        require(ExitCode.OK, "recover --topics followed");
        fixture.awaitMirrored(List.of("followed"));
        assertThat(recorded("followed").memory().cuts().newest())
                .singleElement()
                .matches(cut -> cut.from() == 2 && cut.records() == 2);
        absent.start();
        requireRepaired("followed");
    }

    @Test
    @Order(1)
    void theProofOutlastsALeaderChangeARecoverAndAStop() {
        new Leaders(fixture.destinationOffsets().admin()).moveOn(partition("restarted"));
        // Its exit code depends on whether it sees the moment before the comparison.
        run("recover --topics restarted");
        assertThat(Poll.until(SOON, () -> describe("restarted").contains("found to differ earlier")))
                .as(() -> describe("restarted"))
                .isTrue();
        require(ExitCode.OK, "stop --topics restarted");
        require(ExitCode.PARTIAL, "start --topics restarted");
        assertThat(awaitFailed("restarted", FailureCode.TAIL_DIFFERS)).contains("equal only below offset 2");
        require(ExitCode.OK, "start --topics restarted --overwrite-local");
        requireRepaired("restarted");
    }

    @Test
    @Order(2)
    void routineCompactionIsVerifiedWithoutTheOperator() throws IOException {
        require(ExitCode.OK, "resume --topics routine");
        fixture.awaitMirrored(List.of("routine"));
        assertThat(recorded("routine").memory().continuity().excusedEnd()).isEqualTo(3);
        assertThat(Poll.until(SOON, () -> !describe("routine").contains("UNVERIFIED")))
                .isTrue();
        assertThat(require(ExitCode.OK, "verify --status --topics routine -o json")
                        .json()
                        .path("excusedByCompaction")
                        .asInt())
                .isEqualTo(3);
    }

    /** Runs the repairs of the upgrade notes. */
    @Test
    @Order(3)
    void anUnobservedElectionAndAStaleReplicaAreFoundAndRepaired() throws Exception {
        require(ExitCode.OK, "resume --topics unseen");
        fixture.awaitMirrored(List.of("unseen"));
        assertThat(describe("unseen")).containsAnyOf("UNVERIFIED", "REPLICA_DIFFERS");
        assertThat(run("promote --topics unseen").err()).contains("--accept REPLICA_DIFFERS");
        assertThat(differences("unseen").findValuesAsText("difference"))
                .containsExactly(DELETED, DELETED, DELETED, GHOST, GHOST, GHOST);
        byte[] stale = LogBytes.join(LogBytes.batches(follower("unseen"), partition("unseen")));

        require(ExitCode.OK, "stop --topics unseen");
        fixture.destinationOffsets()
                .admin()
                .deleteTopics(List.of("unseen"))
                .all()
                .get();
        assertThat(Poll.until(
                        SOON,
                        () -> fixture.destination().brokers().stream()
                                .noneMatch(node -> Files.exists(directory(node)))))
                .isTrue();
        require(ExitCode.OK, "start --topics unseen");
        requireRepaired("unseen");

        KafkaNode node = follower("unseen");
        replaceLog(node, stale);
        awaitInSync("unseen", 3);
        JsonNode found = differences("unseen");
        assertThat(found.findValuesAsText("difference")).containsExactly(DELETED, GHOST);
        assertThat(found.findValuesAsText("node")).containsOnly(Integer.toString(node.id()));

        assertThat(node.stop()).isTrue();
        awaitInSync("unseen", 2);
        assertThat(differences("unseen").findValuesAsText("difference"))
                .hasSize(2)
                .allMatch(text -> text.startsWith("found earlier"));
        Files.move(directory(node), node.logDirs().get(0).resolveSibling("unseen-0.stale"));
        node.start();
        requireRepaired("unseen");

        findAndRepairOnTheSource(stale);
    }

    /** After a switch back, the replica that missed the failback's truncation belongs to the source. */
    private static void findAndRepairOnTheSource(byte[] stale) throws IOException {
        Leaders leaders = new Leaders(fixture.sourceOffsets().admin());
        LaggingLeaders replicas = new LaggingLeaders(source, leaders.admin());
        KafkaNode node = source.node(2);
        replaceLog(node, stale);
        replicas.awaitInSync(partition("unseen"), 2);
        JsonNode asFollower = differences("unseen");
        assertThat(asFollower.findValuesAsText("difference")).containsExactly(DELETED, GHOST);
        assertThat(asFollower.findValuesAsText("node")).containsOnly("2");
        assertThat(asFollower.findValuesAsText("cluster")).containsOnly("SOURCE");

        leaders.moveTo(partition("unseen"), node.id());
        assertThat(require(ExitCode.DIFFERENCES, "verify --topics unseen").out())
                .containsPattern("unseen +0 +1 .*  source")
                .containsPattern("unseen +0 +3 .*  destination")
                .contains("differs from its own leader");

        assertThat(node.stop()).isTrue();
        Files.move(directory(node), node.logDirs().get(0).resolveSibling("unseen-0.stale"));
        node.start();
        replicas.awaitInSync(partition("unseen"), 2);
        requireRepaired("unseen");
    }

    private static Path directory(KafkaNode node) {
        return node.logDirs().get(0).resolve("unseen-0");
    }

    /** Leaves an in-sync replica that has missed a truncation. */
    private static void replaceLog(KafkaNode node, byte[] batches) throws IOException {
        assertThat(node.stop()).isTrue();
        try (DirectoryStream<Path> segments = Files.newDirectoryStream(directory(node), "0*")) {
            for (Path file : segments) {
                Files.delete(file);
            }
        }
        Files.write(directory(node).resolve("0".repeat(20) + ".log"), batches);
        node.start();
    }
}
