// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failover;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Metrics;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.TopicSettings;
import io.kmirrord.model.assessment.FindingCode;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Health and loss, as commands and metrics report them, match what the brokers hold. The tests build on each other. */
@Tag("failover")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class EvidenceIT {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final String MIRROR = MirrorFixture.MIRROR;
    private static final TopicPartition ORDERS = new TopicPartition("t-orders", 0);
    private static final TopicPartition IDLE = new TopicPartition("t-idle", 0);
    private static final TopicPartition NEW = new TopicPartition("t-new", 0);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static MirrorFixture fixture;

    @BeforeAll
    static void start() {
        fixture = MirrorFixture.start(
                CLUSTERS,
                KafkaCluster.builder().brokers(1),
                KafkaCluster.builder().brokers(3),
                List.of(),
                Map.of());
        for (TopicPartition partition : List.of(ORDERS, IDLE)) {
            Records.create(fixture.source(), partition.topic(), 1, 1);
            Records.write(fixture.source(), partition, 100, 10);
        }
        fixture.startTopics(List.of("t-.*"));
        fixture.awaitMirrored(List.of(ORDERS.topic(), IDLE.topic()));
    }

    private static String out(String line) {
        Console run = Console.at(fixture.destination(), line.split(" ", -1));
        return run.out() + run.err();
    }

    /** Repeats a command until its output contains a text, and returns that output. */
    private static String await(String line, String text) {
        AtomicReference<String> last = new AtomicReference<>("");
        assertThat(Poll.until(SOON, () -> last.updateAndGet(before -> out(line)).contains(text)))
                .as(() -> "'" + text + "' in " + last.get())
                .isTrue();
        return Objects.requireNonNull(last.get());
    }

    private static JsonNode plan() {
        try {
            return Console.at(fixture.destination(), "plan", "failover", MIRROR, "-o", "json")
                    .json();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The survey can time out on a loaded machine. Its result is then a lower bound, and the plan is repeated. */
    private static void assertExactLoss(long offsets) {
        JsonNode plan = Poll.some(
                        SOON,
                        () -> Optional.of(plan())
                                .filter(one ->
                                        one.at("/loss/certainty").asText().equals("EXACT")))
                .orElseGet(EvidenceIT::plan);
        assertThat(plan.at("/loss/certainty").asText()).as(plan.toString()).isEqualTo("EXACT");
        assertThat(plan.at("/loss/offsets").asLong(-1)).as(plan.toString()).isEqualTo(offsets);
        assertThat(plan.at("/total/records").asLong(-1)).isEqualTo(offsets);
    }

    private static void awaitFinding(FindingCode code, String reason) {
        assertThat(Poll.until(SOON, () -> Metrics.findings(fixture, code, reason) == 1))
                .as("one finding %s %s", code, reason)
                .isTrue();
    }

    @Test
    @Order(1)
    void aMirrorThatIsCaughtUpIsHealthyAndLosesNothing() {
        await("describe " + MIRROR, "is healthy");
        assertExactLoss(0);
    }

    @Test
    @Order(2)
    void writesToAPausedTopicAreCounted() {
        assertThat(out("pause " + MIRROR + " --topics " + ORDERS.topic())).contains("done");
        Records.write(fixture.source(), ORDERS, 5_000, 10);
        assertExactLoss(5_000);
        assertThat(out("plan failover " + MIRROR)).doesNotContain("saw no writes");
        assertThat(out("describe " + MIRROR)).contains("needs attention", "1 of 2 partitions PAUSED");
        awaitFinding(FindingCode.PAUSED, "");
        out("resume " + MIRROR + " --topics " + ORDERS.topic());
        await("describe " + MIRROR, "is healthy");
    }

    @Test
    @Order(3)
    void aSingleWriteNamesTheTopicAsWritten() {
        Records.write(fixture.source(), IDLE, 1, 10);
        await("plan failover " + MIRROR, "stop them first if possible: " + IDLE.topic());
    }

    @Test
    @Order(4)
    void aTopicThatAlreadyExistsOnTheDestinationIsMissing() {
        Records.create(fixture.destination(), NEW.topic(), 1, 3);
        Records.create(fixture.source(), NEW.topic(), 1, 1);
        Records.write(fixture.source(), NEW, 333, 10);
        fixture.awaitMirrored(List.of(ORDERS.topic(), IDLE.topic()));
        assertExactLoss(333);
        assertThat(await("list", NEW.topic())).doesNotContain("no response from the source");
        assertThat(out("describe " + MIRROR + " --all"))
                .contains("needs attention: 1 topic not available", "EXISTS_AT_DESTINATION");
        awaitFinding(FindingCode.TOPIC_MISSING, "EXISTS_AT_DESTINATION");
    }

    @Test
    @Order(5)
    void aPartitionBelowItsMinimumIsrIsBlocked() {
        try (TopicSettings settings = new TopicSettings(fixture.destination())) {
            settings.set(IDLE.topic(), Map.of("min.insync.replicas", "3"));
        }
        int leader = fixture.destinationLeader(ORDERS).id();
        fixture.destination().node(leader == 3 ? 2 : 3).stop();
        await("plan failover " + MIRROR, IDLE.topic() + "  fewer replicas are in sync than min.insync.replicas");
        awaitFinding(FindingCode.UNDER_MIN_ISR, "");
    }

    @Test
    @Order(6)
    void withoutTheSourceTheLossIsALowerBound() {
        fixture.source().node(1).kill();
        await("list", "no response from the source since");
        assertThat(plan().at("/loss/certainty").asText()).isEqualTo("AT_LEAST");
        assertThat(out("plan failover " + MIRROR))
                .contains("Lost in a failover now: at least 333 records", " as of ", NEW.topic());
        assertThat(out("failover " + MIRROR + " --yes --topics " + ORDERS.topic()))
                .contains("done", "Lost: unknown; no record was known to be missing as of", "exactly-once");
    }
}
