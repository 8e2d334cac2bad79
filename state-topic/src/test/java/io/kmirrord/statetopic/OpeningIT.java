// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic;

import static io.kmirrord.statetopic.Waiting.failure;
import static io.kmirrord.statetopic.Waiting.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statetopic.StateTopicException.Reason;
import io.kmirrord.statetopic.client.StateClients;
import io.kmirrord.statetopic.kafka.Deadline;
import io.kmirrord.statetopic.topic.PreparedTopic;
import io.kmirrord.statetopic.topic.TopicSetup;
import io.kmirrord.testkit.process.FreePorts;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.ForwardingAdmin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests which topics are created, accepted and rejected. */
@Tag("state")
final class OpeningIT {
    @RegisterExtension
    static final SharedCluster SHARED = new SharedCluster();

    private static final Map<String, String> COMPACT = Map.of("cleanup.policy", "compact");

    private static void refused(StateTopicConfig config, boolean create, Reason reason, String... texts) {
        StateTopicException failure = failure(StateClients.open(config, create));
        assertThat(failure.reason()).isEqualTo(reason);
        assertThat(failure).hasMessageContainingAll(texts);
    }

    @Test
    void aToolCreatesNoTopicsAndADaemonCreatesThemAsDesigned() {
        StateTopicConfig config = SHARED.config("new");
        refused(config, false, Reason.NOT_FOUND, "new-state does not exist", "mirrorctl create");
        try (StateTopic daemon = SHARED.open(config);
                StateTopic tool = get(StateClients.open(config, false))) {
            assertThat(daemon.stats().warnings()).isEmpty();
            assertThat(tool.topicId()).isEqualTo(daemon.topicId());
            assertThat(tool.health()).isEqualTo(Health.HEALTHY);
            assertThat(get(tool.leaders())).hasSize(50);
            TopicDescription topic = SHARED.describe("new-state");
            assertThat(topic.topicId()).isEqualTo(tool.topicId());
            assertThat(topic.partitions())
                    .hasSize(50)
                    .allMatch(partition -> partition.replicas().size() == 3);
            assertThat(SHARED.describe("new-progress").partitions()).hasSize(10);
        }
    }

    @RepeatedTest(5)
    void severalClientsMayCreateTheTopicsConcurrently(RepetitionInfo repetition) {
        StateTopicConfig config = SHARED.config("at-once-" + repetition.getCurrentRepetition());
        var first = StateClients.open(config, true);
        var second = StateClients.open(config, true);
        try (StateTopic one = get(first);
                StateTopic two = get(second)) {
            assertThat(one.topicId()).isEqualTo(two.topicId());
        }
    }

    @Test
    void aDaemonWaitsBrieflyForTheFormatRecordOfANewTopic(@TempDir Path memory) {
        StateTopicConfig config = SHARED.config("new");
        SHARED.create(config.stateTopic(), 50, 3, COMPACT);
        refused(config.withMemory(memory), false, Reason.EMPTY, "new-state is empty");

        var daemon = StateClients.open(config.withMemory(memory), false);
        try (StateTopic created = get(StateClients.open(config, true));
                StateTopic opened = get(daemon)) {
            assertThat(opened.topicId()).isEqualTo(created.topicId());
        }
    }

    @Test
    void aTopicCreatedByAnotherProgramIsRejected() {
        StateTopicConfig few = SHARED.config("few");
        SHARED.create(few.stateTopic(), 12, 3, COMPACT);
        refused(few, true, Reason.WRONG_SETTINGS, "few-state has 12 partitions; accepted: exactly 50");

        StateTopicConfig deletes = SHARED.config("deletes");
        SHARED.create(deletes.stateTopic(), 50, 3, Map.of("cleanup.policy", "delete"));
        refused(deletes, true, Reason.WRONG_SETTINGS, "cleanup.policy=delete; accepted: compact");

        StateTopicConfig foreign = SHARED.config("foreign");
        SHARED.create(foreign.stateTopic(), 50, 3, COMPACT);
        refused(foreign, false, Reason.EMPTY, "foreign-state is empty", "mirrorctl create");
        try (RawRecords raw = new RawRecords(foreign)) {
            raw.write(17, "binary", "\u0000\u0001");
            refused(foreign, true, Reason.FOREIGN_FORMAT, "no Magic record", "another state.topic");
            raw.write(
                    0,
                    "{\"type\":\"Magic\",\"v\":1}",
                    "{\"type\":\"Magic\",\"v\":1,\"format\":\"kmirrord\",\"formatVersion\":2}");
            refused(foreign, true, Reason.FOREIGN_FORMAT, "format newer than version 1");
        }
    }

    @Test
    void anAutomaticallyCreatedStateTopicIsReplacedAgainIfAClientIsFaster() {
        StateTopicConfig config = SHARED.config("raced").withStateTopic(StateTopicConfig.DEFAULT_STATE_TOPIC);
        SHARED.create(config.stateTopic(), 1, 1, Map.of());
        AtomicBoolean clientIsFaster = new AtomicBoolean(true);
        try (Admin admin = new ForwardingAdmin(Map.of("bootstrap.servers", config.bootstrapServers())) {
            @Override
            public CreateTopicsResult createTopics(Collection<NewTopic> topics, CreateTopicsOptions options) {
                if (clientIsFaster.getAndSet(false)) {
                    SHARED.create(config.stateTopic(), 1, 1, Map.of());
                }
                return super.createTopics(topics, options);
            }
        }) {
            PreparedTopic prepared = new TopicSetup(admin, config, Deadline.in(config.timeout())).prepare(true);

            assertThat(clientIsFaster).isFalse();
            assertThat(prepared.warnings()).isEmpty();
        }
    }

    @Test
    void aTopicOfASmallerClusterGetsMoreReplicas() {
        StateTopicConfig config = SHARED.config("small");
        SHARED.create(config.stateTopic(), 50, 1, Map.of("cleanup.policy", "compact", "min.insync.replicas", "2"));
        try (StateTopic topic = SHARED.open(config);
                StateWriter writer = StateClients.transactionalWriter(config, topic, 1)) {
            assertThat(topic.stats().warnings())
                    .anySatisfy(text -> assertThat(text).contains("with 1 replica; 3 are possible"));
            Waiting.until(
                    "all replicas are in sync",
                    () -> SHARED.describe(config.stateTopic()).partitions().stream()
                            .allMatch(partition -> partition.isr().size() == 3));
            get(writer.write(java.util.List.of(Samples.beat(1, 1))));
        }
        try (StateTopic topic = SHARED.open(config)) {
            assertThat(topic.stats().warnings())
                    .as("min.insync.replicas was corrected too")
                    .noneMatch(text -> text.contains("replicas"));
        }
    }

    /** Earlier releases created the topic this way: with one of three brokers left, no failover was possible. */
    @Test
    void aDaemonCorrectsATopicThatNeedsTwoReplicasInSync(@TempDir Path memory) {
        StateTopicConfig config = SHARED.config("earlier");
        SHARED.create(config.stateTopic(), 50, 3, Map.of("cleanup.policy", "compact", "min.insync.replicas", "2"));
        try (RawRecords raw = new RawRecords(config)) {
            raw.writeMagic();
        }
        get(StateClients.open(config.withMemory(memory), false)).close();
        try (StateTopic topic = get(StateClients.open(config, false))) {
            assertThat(topic.stats().warnings()).noneMatch(text -> text.contains("min.insync.replicas"));
        }
    }

    @Test
    void theErrorForAnUnreachableClusterSaysWhatToCheck() {
        int port = FreePorts.pick(1, new SecureRandom()).get(0);
        StateTopicConfig config = StateTopicConfig.of("127.0.0.1:" + port).withTimeout(Duration.ofSeconds(2));
        refused(config, false, Reason.UNREACHABLE, "127.0.0.1:" + port, "Check that the brokers are running");
    }
}
