// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.sourcefaults;

import static io.kmirrord.it.fixture.AdminAnswers.answer;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Equality;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaVersion;
import io.kmirrord.testkit.cluster.Versions;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A source whose topics get ids while they are mirrored, because its inter-broker protocol is raised from 2.7 to 2.8. */
@Tag("sources")
final class AssignedTopicIdsIT {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final String PROTOCOL = "inter.broker.protocol.version";
    private static final List<String> TOPICS = List.of("running", "stopped", "recreated", "recreated-paused");

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static MirrorFixture fixture;

    @BeforeAll
    static void upgrade() {
        KafkaVersion version = Versions.OLD_SOURCES.stream()
                .filter(old -> old.toString().startsWith("2.8."))
                .findFirst()
                .orElseThrow();
        fixture = MirrorFixture.start(
                CLUSTERS,
                KafkaCluster.builder().version(version).property(PROTOCOL, "2.7"),
                KafkaCluster.builder().brokers(1),
                List.of(),
                Map.of());
        for (String topic : TOPICS) {
            Records.create(fixture.source(), topic, 1, 1);
            Records.write(fixture.source(), topic, 1, 200);
        }
        assertThat(sourceId("running")).isEqualTo(Uuid.ZERO_UUID);
        fixture.startTopics(TOPICS);
        fixture.awaitMirrored(TOPICS);
        request("stopped", Desired.STOPPED, StateName.STOPPED);
        request("recreated-paused", Desired.PAUSED, StateName.PAUSED);

        fixture.source()
                .node(1)
                .reconfigure(node -> node.property(PROTOCOL, "2.8"))
                .restart();
        assertThat(Poll.until(SOON, () -> !sourceId("running").equals(Uuid.ZERO_UUID)))
                .isTrue();
    }

    private static Uuid sourceId(String topic) {
        try (Admin admin = fixture.source().admin()) {
            // A broker that has just started knows no topics until the controller has sent them.
            assertThat(Poll.until(SOON, () -> answer(admin.listTopics().names()).contains(topic)))
                    .isTrue();
            return answer(admin.describeTopics(List.of(topic)).allTopicNames())
                    .values()
                    .iterator()
                    .next()
                    .topicId();
        }
    }

    private static void request(String topic, Desired desired, StateName state) {
        fixture.mirrors().request(fixture.mirror(), List.of(topic), desired);
        fixture.mirrors().awaitState(fixture.mirror(), topic, 1, state, SOON);
    }

    private static void run(String command, String topic, String... options) {
        Console run = Console.at(
                fixture.destination(),
                (command + " " + fixture.mirror() + " --topics " + topic + " " + String.join(" ", options))
                        .trim()
                        .split(" ", -1));
        assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(ExitCode.OK);
    }

    private static void recreate(String topic) {
        try (Admin admin = fixture.source().admin()) {
            answer(admin.deleteTopics(List.of(topic)).all());
            assertThat(Poll.until(SOON, () -> RecreatedTopicIT.created(admin, topic)))
                    .isTrue();
        }
        Records.write(fixture.source(), topic, 1, 200);
        Records.write(fixture.source(), topic, 1, 100);
    }

    private static void requireRecreated(String topic, long end) {
        fixture.mirrors().awaitFailed(fixture.mirror(), topic, 1, FailureCode.SOURCE_TOPIC_RECREATED, SOON);
        assertThat(fixture.destinationOffsets()
                        .require(new TopicPartition(topic, 0))
                        .highWatermark())
                .isEqualTo(end);
    }

    @Test
    void aRunningTopicContinuesGrowsAndIsPromoted() {
        try (Admin admin = fixture.source().admin()) {
            answer(admin.createPartitions(Map.of("running", NewPartitions.increaseTo(2)))
                    .all());
        }
        fixture.mirrors().awaitState(fixture.mirror(), "running", 2, StateName.MIRRORING, SOON);
        Records.write(fixture.source(), "running", 2, 100);
        new Equality(fixture).require(List.of("running"));
        run("diff", "running");
        run("promote", "running", "--yes", "--quiet-period", "1s");
    }

    @Test
    void aStoppedTopicStartsAgain() {
        Records.write(fixture.source(), "stopped", 1, 100);
        run("start", "stopped");
        new Equality(fixture).require(List.of("stopped"));
    }

    @Test
    void aTopicThatIsRecreatedAfterwardsFails() {
        Records.write(fixture.source(), "recreated", 1, 400);
        fixture.awaitMirrored(List.of("recreated"));
        recreate("recreated");
        requireRecreated("recreated", 600);
    }

    @Test
    void aTopicThatIsRecreatedBeforeItsIdWasSeenFails() {
        recreate("recreated-paused");
        fixture.mirrors().request(fixture.mirror(), List.of("recreated-paused"), Desired.MIRRORING);
        requireRecreated("recreated-paused", 200);
    }
}
