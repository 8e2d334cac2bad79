// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.sourcefaults;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Equality;
import io.kmirrord.it.fixture.Leaders;
import io.kmirrord.it.fixture.Metrics;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.TopicChanges;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.Memory;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.compare.Offsets;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.DaemonProcess;
import io.kmirrord.testkit.process.Poll;
import io.kmirrord.testkit.workload.ContinuousLoad;
import io.kmirrord.testkit.workload.LoadSpec;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The source deletes records before they are replicated. The gap is recorded, reported, and handled as {@code on.gap} specifies. */
@Tag("push")
class GapIT {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final String MIRROR = MirrorFixture.MIRROR;
    private static final String STRICT = "strict";
    private static final int COPIED = 200;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static KafkaCluster source;
    private static MirrorFixture fixture;

    @BeforeAll
    static void start() {
        fixture = MirrorFixture.start(
                CLUSTERS,
                KafkaCluster.builder()
                        .brokers(1)
                        .property("log.retention.check.interval.ms", "500")
                        .property("log.initial.task.delay.ms", "500"),
                KafkaCluster.builder().brokers(2),
                List.of(),
                Map.of());
        source = fixture.source();
        fixture.mirrors().define(STRICT, strict("fail"));
    }

    private static Map<String, String> strict(String onGap) {
        return Map.of(
                "source.bootstrap.servers", source.bootstrapServers(), "replication.factor", "2", "on.gap", onGap);
    }

    /** Replicates the first records of a topic, and pauses it. */
    private static void mirrorAndPause(String mirror, String topic) {
        Records.create(source, topic, 1, 1);
        Records.write(source, topic, 1, COPIED);
        assertThat(fixture.mirrors().start(mirror, List.of(topic), false).done())
                .isTrue();
        fixture.mirrors().awaitState(mirror, topic, 1, StateName.MIRRORING, SOON);
        fixture.awaitMirrored(List.of(topic));
        fixture.mirrors().request(mirror, List.of(topic), Desired.PAUSED);
        fixture.mirrors().awaitState(mirror, topic, 1, StateName.PAUSED, SOON);
    }

    private static void resume(String mirror, String topic) {
        fixture.mirrors().request(mirror, List.of(topic), Desired.MIRRORING);
    }

    private static void deleteBefore(String topic, long offset) throws Exception {
        changes().deleteBefore(new TopicPartition(topic, 0), offset);
    }

    private static TopicChanges changes() {
        return new TopicChanges(fixture.sourceOffsets().admin());
    }

    private static double metric(String series) {
        return Metrics.sum(fixture.daemons().byNode().values(), series);
    }

    private static JsonNode describe(String mirror, String topic) {
        Console run = Console.at(fixture.destination(), "describe", mirror, "--topics", topic, "-o", "json");
        assertThat(run.exitCode()).as(run.err()).isZero();
        try {
            return run.json().at("/mirrors/0/topics/0/partitions/0");
        } catch (IOException e) {
            throw new AssertionError(run.out(), e);
        }
    }

    @Test
    void deletedInTheMiddleOfABatchOnAnIdleTopic() throws Exception {
        mirrorAndPause(MIRROR, "idle");
        mirrorAndPause(STRICT, "idle-strict");
        for (String topic : List.of("idle", "idle-strict")) {
            Records.write(source, topic, 1, 100);
            Records.write(source, topic, 1, 100);
            deleteBefore(topic, 350);
        }
        String gaps = "kmirrord_gap_offsets_total{mirror=\"" + MIRROR + "\"}";
        double before = metric(gaps);
        resume(MIRROR, "idle");
        resume(STRICT, "idle-strict");
        fixture.awaitMirrored(List.of("idle"));
        assertThat(metric(gaps) - before).isEqualTo(150);
        requireGap("idle", 200, 350);

        assertThat(fixture.mirrors().awaitFailed(STRICT, "idle-strict", 1, FailureCode.GAP, SOON))
                .isEqualTo("offsets 200..350 were deleted on the source");
        assertThat(metric("kmirrord_failures_total{code=\"GAP\",mirror=\"" + STRICT + "\"}"))
                .isPositive();
        JsonNode failed = describe(STRICT, "idle-strict").path("failure");
        assertThat(failed.path("code").asText()).isEqualTo("GAP");
        assertThat(failed.path("detail").asText()).contains("200..350");

        // A retry alone skips nothing.
        Recorded first = fixture.mirrors().states(STRICT, "idle-strict").get(0);
        resume(STRICT, "idle-strict");
        fixture.mirrors().awaitFailedAgain(STRICT, "idle-strict", FailureCode.GAP, first, SOON);
        fixture.mirrors().define(STRICT, strict("continue"));
        resume(STRICT, "idle-strict");
        fixture.awaitMirrored(List.of("idle-strict"));
        fixture.mirrors().define(STRICT, strict("fail"));
    }

    @Test
    void deletedOnABusyTopic() throws Exception {
        mirrorAndPause(MIRROR, "busy");
        mirrorAndPause(STRICT, "busy-strict");
        List<ContinuousLoad> loads = new ArrayList<>();
        for (String topic : List.of("busy", "busy-strict")) {
            loads.add(ContinuousLoad.start(source.bootstrapServers(), LoadSpec.idempotent(topic, 1, 1_000)));
        }
        try {
            for (ContinuousLoad load : loads) {
                assertThat(Poll.until(SOON, () -> load.acknowledged() > 1_500)).isTrue();
            }
            deleteBefore("busy", 1_333);
            deleteBefore("busy-strict", 1_333);
            resume(MIRROR, "busy");
            resume(STRICT, "busy-strict");
            assertThat(fixture.mirrors().awaitFailed(STRICT, "busy-strict", 1, FailureCode.GAP, SOON))
                    .isEqualTo("offsets 200..1333 were deleted on the source");
            assertThat(Poll.until(SOON, () -> end("busy") > 2_500)).isTrue();
        } finally {
            loads.forEach(ContinuousLoad::stop);
        }
        fixture.awaitMirrored(List.of("busy"));
        assertThat(end("busy-strict")).isEqualTo(COPIED);
        fixture.mirrors().request(STRICT, List.of("busy-strict"), Desired.STOPPED);
        fixture.mirrors().awaitState(STRICT, "busy-strict", 1, StateName.STOPPED, SOON);
    }

    private static long end(String topic) {
        return fixture.destinationOffsets()
                .require(new TopicPartition(topic, 0))
                .highWatermark();
    }

    @Test
    void retentionThatPassesIdleAndBusyTopics() throws Exception {
        mirrorAndPause(MIRROR, "retention");
        mirrorAndPause(MIRROR, "expired");
        Records.write(source, new TopicPartition("expired", 0), 100, 100);
        changes().set("retention", Map.of("segment.bytes", "1048576", "retention.bytes", "2097152"));
        changes().set("expired", Map.of("retention.ms", "1"));
        for (int segment = 0; segment < 6; segment++) {
            Records.write(source, new TopicPartition("retention", 0), 9, 100_000);
        }
        TopicPartition retention = new TopicPartition("retention", 0);
        TopicPartition expired = new TopicPartition("expired", 0);
        assertThat(Poll.until(
                        SOON,
                        () -> fixture.sourceOffsets().require(retention).logStart() > COPIED
                                && fixture.sourceOffsets().require(expired).logStart() == COPIED + 100))
                .isTrue();
        Records.write(source, retention, 5, 100);
        resume(MIRROR, "retention");
        resume(MIRROR, "expired");
        fixture.awaitMirrored(List.of("retention"));
        new Equality(fixture).requireEqualReplicas(List.of("retention"));
        // Nothing is left to replicate, so there is no lag.
        String lag = "kmirrord_partition_lag_records{mirror=\"it\",partition=\"0\",topic=\"expired\"}";
        assertThat(Poll.until(
                        SOON,
                        () -> describe(MIRROR, "expired").path("sourceOffset").asLong() == COPIED + 100
                                // A report from the pause already has that offset.
                                && describe(MIRROR, "expired").path("lag").asLong(-1) == 0
                                && metric(lag) == 0))
                .isTrue();
        requireGap("expired", COPIED, COPIED + 100);
        assertThat(memory("expired").cuts().records())
                .as("saved, as the source keeps nothing of this topic")
                .isEqualTo(COPIED);
        assertThat(describe(MIRROR, "expired").path("lag").asLong(-1)).isZero();
        Records.write(source, expired, 10, 100);
        assertThat(Poll.until(SOON, () -> end("expired") == COPIED + 110)).isTrue();
    }

    private static void requireGap(String topic, long from, long to) {
        JsonNode gaps = describe(MIRROR, topic).path("gaps");
        assertThat(gaps.path("count").asInt()).as("%s", gaps).isEqualTo(1);
        assertThat(gaps.path("from").asLong()).isEqualTo(from);
        assertThat(gaps.path("to").asLong()).isEqualTo(to);
    }

    /** The marker that ended the transaction was deleted. The destination must not wait for it, whichever replica leads. */
    @Test
    void committedRecordsAreReadAfterAGapDuringAnOpenTransaction() throws Exception {
        String topic = "transaction";
        TopicPartition partition = new TopicPartition(topic, 0);
        Records.create(source, topic, 1, 1);
        try (Producer<String, String> producer = Clients.transactional(source.bootstrapServers(), topic)) {
            producer.beginTransaction();
            Clients.send(producer, topic, 0, "copied while it is open");
            fixture.startTopics(List.of(topic));
            fixture.awaitMirrored(List.of(topic));
            fixture.mirrors().request(MIRROR, List.of(topic), Desired.PAUSED);
            fixture.mirrors().awaitState(MIRROR, topic, 1, StateName.PAUSED, SOON);
            producer.commitTransaction();
        }
        Records.write(source, topic, 1, 100);
        deleteBefore(topic, 50);
        resume(MIRROR, topic);
        requireAsAtTheSource(partition);
        Leaders leaders = new Leaders(fixture.destinationOffsets().admin());
        leaders.moveOn(partition);
        Records.write(source, topic, 1, 10);
        requireAsAtTheSource(partition);
    }

    /** Compares the log start offset, high watermark and last stable offset. */
    private static void requireAsAtTheSource(TopicPartition partition) {
        assertThat(Poll.until(
                        SOON,
                        () -> fixture.destinationOffsets().require(partition).equals(there(partition))))
                .as(() -> fixture.destinationOffsets().require(partition) + ", at the source " + there(partition))
                .isTrue();
    }

    private static Offsets there(TopicPartition partition) {
        return fixture.sourceOffsets().require(partition);
    }

    /** The mistakes are a retention of one millisecond, and DeleteRecords of everything. A deletion of a few records is intentional. */
    @Test
    void recordsDeletedByMistakeStayOnTheDestinationForADay() throws Exception {
        List<String> topics = List.of("mistake", "deleted", "pruned");
        for (String topic : topics) {
            Records.create(source, topic, 1, 1);
            Records.write(source, topic, 1, COPIED);
        }
        fixture.startTopics(topics);
        fixture.awaitMirrored(topics);
        changes().set("mistake", Map.of("retention.ms", "1"));
        assertThat(Poll.until(SOON, () -> there(zero("mistake")).logStart() == COPIED))
                .isTrue();
        changes().set("mistake", Map.of("retention.ms", "604800000"));
        deleteBefore("deleted", COPIED);
        deleteBefore("pruned", 10);
        // The records stay regardless of the source's later changes, and across restarts.
        for (String topic : topics) {
            awaitHeld(topic, !topic.equals("pruned"));
        }
        DaemonProcess daemon = fixture.actingDaemon(zero("mistake"));
        daemon.kill();
        daemon.start();
        for (String topic : topics) {
            Records.write(source, topic, 1, 10);
            assertThat(Poll.until(SOON, () -> end(topic) == COPIED + 10)).isTrue();
        }
        assertThat(Poll.until(SOON, () -> start(zero("pruned")) == 10)).isTrue();
        assertThat(start(zero("mistake"))).isZero();
        assertThat(start(zero("deleted"))).isZero();
        Console described = Console.at(fixture.destination(), "describe", MIRROR, "--topics", "mistake");
        assertThat(described.out())
                .containsIgnoringWhitespaces(
                        "mistake-0 retains records that the source has deleted", "--set on.source.shrink=apply");

        config("on.source.shrink=apply");
        for (String topic : topics) {
            requireAsAtTheSource(zero(topic));
            awaitHeld(topic, false);
        }
        config("on.source.shrink=delay");
    }

    /** The first deletion is applied when its delay has elapsed, without removing any record of the second deletion. */
    @Test
    void aSecondMistakeHasItsOwnDelay() throws Exception {
        String topic = "twice";
        Records.create(source, topic, 1, 1);
        Records.write(source, topic, 1, COPIED);
        fixture.startTopics(List.of(topic));
        fixture.awaitMirrored(List.of(topic));
        config("source.shrink.delay.ms=5000");
        try {
            deleteBefore(topic, COPIED);
            awaitHeld(topic, true);
            Records.write(source, topic, 1, COPIED);
            assertThat(Poll.until(SOON, () -> end(topic) == 2 * COPIED)).isTrue();
            deleteBefore(topic, 2 * COPIED);

            assertThat(Poll.until(SOON, () -> start(zero(topic)) > 0)).isTrue();
            assertThat(start(zero(topic))).isEqualTo(COPIED);
            assertThat(Poll.until(SOON, () -> memory(topic).heldStart() == 2 * COPIED))
                    .isTrue();
            assertThat(Poll.until(SOON, () -> start(zero(topic)) == 2 * COPIED)).isTrue();
        } finally {
            config("source.shrink.delay.ms=86400000");
        }
    }

    private static void config(String setting) {
        Console set = Console.at(fixture.destination(), "config", MIRROR, "--set", setting);
        assertThat(set.exitCode()).as(set.err()).isZero();
    }

    private static TopicPartition zero(String topic) {
        return new TopicPartition(topic, 0);
    }

    private static Memory memory(String topic) {
        return Objects.requireNonNull(fixture.mirrors().states(MIRROR, topic).get(0), topic)
                .memory();
    }

    private static long start(TopicPartition partition) {
        return fixture.destinationOffsets().require(partition).logStart();
    }

    private static void awaitHeld(String topic, boolean held) {
        assertThat(Poll.until(SOON, () -> memory(topic).heldSinceMs() > 0 == held))
                .as("%s is held back: %s", topic, held)
                .isTrue();
    }
}
