// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.manualchanges;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Leaders;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Places;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Sites;
import io.kmirrord.it.fixture.TopicSettings;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the guide's table of manual changes on the destination and their effects (hazards.md#manual-changes). */
@Tag("sources")
class ManualChangesIT {
    private static final Duration SOON = Duration.ofSeconds(90);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static MirrorFixture fixture;
    private static Admin admin;
    private static Places there;
    private static Places here;

    @BeforeAll
    static void start() {
        fixture = MirrorFixture.start(
                CLUSTERS,
                Sites.oneBroker(),
                KafkaCluster.builder().brokers(3),
                List.of(),
                Map.of("groups.sync.interval.ms", "300", "configs.sync.interval.ms", "300"));
        KafkaCluster source = fixture.source();
        there = CLUSTERS.manage(new Places(source));
        here = CLUSTERS.manage(new Places(fixture.destination()));
        admin = here.admin();
    }

    private static TopicPartition mirrored(String topic) {
        Records.create(fixture.source(), topic, 1, 1);
        Records.write(fixture.source(), topic, 1, 1_000);
        fixture.startTopics(List.of(topic));
        fixture.awaitMirrored(List.of(topic));
        return new TopicPartition(topic, 0);
    }

    private static void goesOn(String topic) {
        Records.write(fixture.source(), topic, 1, 100);
        fixture.awaitMirrored(List.of(topic));
    }

    /** Syncs immediately, without waiting for the discovery interval. */
    private static Console sync() {
        Console sync = Console.at(fixture.destination(), "sync", fixture.mirror());
        assertThat(sync.exitCode()).as(sync.out() + sync.err()).isEqualTo(ExitCode.OK);
        return sync;
    }

    private static void awaitReported(String... words) {
        assertThat(Poll.until(SOON, () -> {
                    sync();
                    return List.of(words).stream().allMatch(fixture.notSynced()::contains);
                }))
                .as(() -> List.of(words) + " is not in " + fixture.notSynced() + "\n" + fixture.daemonLogs())
                .isTrue();
    }

    private static boolean exists(String topic) {
        try {
            return admin.listTopics().names().get().contains(topic);
        } catch (ExecutionException e) {
            throw new AssertionError("topics cannot be listed", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    @Test
    @DisplayName(
            "Manual changes: a mirror topic that is deleted on the destination is reported, not recreated, and replicated again by stop and start")
    void aTopicIsDeleted() throws Exception {
        mirrored("deleted");
        admin.deleteTopics(List.of("deleted")).all().get();
        awaitReported(
                "topic deleted topic 'deleted' was deleted on the destination and is not recreated automatically");
        assertThat(exists("deleted")).isFalse();
        Console stop = Console.at(fixture.destination(), "stop", fixture.mirror(), "--topics", "deleted");
        assertThat(stop.exitCode()).as(stop.out() + stop.err()).isEqualTo(ExitCode.OK);
        Console start = Console.at(fixture.destination(), "start", fixture.mirror(), "--topics", "deleted");
        assertThat(start.exitCode()).as(start.out() + start.err()).isEqualTo(ExitCode.OK);
        fixture.awaitMirrored(List.of("deleted"));
        sync();
        assertThat(fixture.notSynced()).doesNotContain("'deleted'");
    }

    @Test
    @DisplayName(
            "Manual changes: a new destination topic with the name of a deleted one is left to its clients, and reported")
    void anotherTopicHasItsName() throws Exception {
        mirrored("replaced");
        admin.deleteTopics(List.of("replaced")).all().get();
        assertThat(Poll.until(SOON, () -> !exists("replaced"))).isTrue();
        Records.create(fixture.destination(), "replaced", 1, 1);
        Records.write(fixture.destination(), "replaced", 1, 10);
        awaitReported("topic 'replaced' was deleted on the destination, and another topic now has its name");
        Records.write(fixture.source(), "replaced", 1, 100);
        sync();
        Records.write(fixture.destination(), "replaced", 1, 10);
        assertThat(fixture.destinationOffsets()
                        .require(new TopicPartition("replaced", 0))
                        .highWatermark())
                .isEqualTo(20);
    }

    @Test
    @DisplayName(
            "Manual changes: partitions added on the destination are fenced and FAILED until the source has them; the others continue")
    void partitionsAreAdded() throws Exception {
        TopicPartition first = mirrored("widened");
        widen(admin, "widened");
        assertThat(Poll.until(SOON, () -> {
                    var second = fixture.mirrors()
                            .states(fixture.mirror(), "widened")
                            .get(1);
                    return second != null
                            && second.failure() != null
                            && second.failure().code() == FailureCode.SOURCE_PARTITION_MISSING;
                }))
                .as(() -> fixture.mirrors().describe(fixture.mirror(), "widened"))
                .isTrue();
        try (Producer<String, String> producer =
                Clients.plain(fixture.destination().bootstrapServers(), "all")) {
            assertThatThrownBy(() -> Clients.send(producer, "widened", 1, "x"))
                    .as("records that the source would not have")
                    .isInstanceOf(PolicyViolationException.class);
        }
        Records.write(fixture.source(), "widened", 1, 100);
        assertThat(Poll.until(
                        SOON, () -> fixture.destinationOffsets().require(first).highWatermark() == 1_100))
                .as(fixture::daemonLogs)
                .isTrue();
        widen(there.admin(), "widened");
        Records.write(fixture.source(), "widened", 2, 100);
        fixture.awaitMirrored(List.of("widened"));
    }

    @Test
    void aPartitionOfADeletedTopicReturnsFromTheSource() throws Exception {
        recreateWithoutItsSecondPartition("regrown");
        widen(there.admin(), "regrown");
        Records.write(fixture.source(), "regrown", 2, 100);
        fixture.awaitMirrored(List.of("regrown"));

        assertThat(run("promote --yes", "regrown").out())
                .contains("all 2 partitions are done", "no unreplicated record");
    }

    @Test
    void aPartitionOfADeletedTopicReturnsAfterAStop() throws Exception {
        recreateWithoutItsSecondPartition("reopened");
        run("stop --yes", "reopened");
        widen(admin, "reopened");
        TopicPartition added = new TopicPartition("reopened", 1);
        Records.write(fixture.destination(), added, 10, 10);

        assertThat(run("stop --yes", "reopened").out()).contains("all 2 partitions are done");
        assertThat(fixture.destinationOffsets().require(added).highWatermark()).isEqualTo(10);
    }

    /** Leaves a state of partition 1 whose leader epoch is far above that of a new partition. */
    private static void recreateWithoutItsSecondPartition(String topic) throws Exception {
        mirrored(topic);
        widen(admin, topic);
        fixture.mirrors().request(fixture.mirror(), List.of(topic), Desired.STOPPED);
        fixture.mirrors().awaitState(fixture.mirror(), topic, 2, StateName.STOPPED, SOON);
        admin.deleteTopics(List.of(topic)).all().get();
        assertThat(Poll.until(SOON, () -> !exists(topic))).isTrue();
        run("start", topic);
        fixture.awaitMirrored(List.of(topic));
    }

    private static void widen(Admin cluster, String topic) throws Exception {
        cluster.createPartitions(Map.of(topic, NewPartitions.increaseTo(2)))
                .all()
                .get();
    }

    private static Console run(String command, String topic) {
        String line = command + " " + fixture.mirror() + " --topics " + topic;
        Console console = Console.at(fixture.destination(), line.split(" ", -1));
        assertThat(console.exitCode()).as(console.toString()).isEqualTo(ExitCode.OK);
        return console;
    }

    @Test
    void recordsAreWrittenOrDeleted() throws Exception {
        TopicPartition partition = mirrored("touched");
        try (Producer<String, String> producer =
                Clients.plain(fixture.destination().bootstrapServers(), "all")) {
            assertThatThrownBy(() -> Clients.send(producer, "touched", 0, "x"))
                    .isInstanceOf(PolicyViolationException.class);
        }
        assertThatThrownBy(() -> admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(10)))
                        .all()
                        .get())
                .isInstanceOf(ExecutionException.class);
        goesOn("touched");
    }

    @Test
    void replicasAreMovedAndLeadersElected() throws Exception {
        TopicPartition partition = mirrored("moved");
        Leaders leaders = new Leaders(admin);
        for (int round = 0; round < 3; round++) {
            List<Integer> replicas = List.of(1 + round % 3, 1 + (round + 1) % 3);
            admin.alterPartitionReassignments(Map.of(partition, Optional.of(new NewPartitionReassignment(replicas))))
                    .all()
                    .get();
            assertThat(Poll.until(SOON, () -> leaders.replicas(partition).equals(replicas)))
                    .isTrue();
            leaders.moveOn(partition);
            goesOn("moved");
        }
    }

    @Test
    void groupsAreMovedOrDeleted() throws Exception {
        TopicPartition partition = mirrored("grouped");
        for (String group : List.of("back", "ahead", "dropped")) {
            there.commit(group, partition, 500);
        }
        for (String group : List.of("back", "ahead", "dropped")) {
            assertThat(Poll.until(SOON, () -> here.offset(group, partition) == 500))
                    .isTrue();
        }
        here.commit("back", partition, 100);
        here.commit("ahead", partition, 900);
        admin.deleteConsumerGroups(List.of("dropped")).all().get();
        assertThat(Poll.until(SOON, () -> here.offset("dropped", partition) == 500))
                .isTrue();
        awaitReported("group ahead");
        awaitReported("group back runs on both clusters");
        assertThat(here.offset("back", partition)).isEqualTo(100);

        there.commit("ahead", partition, 950);
        awaitReported("group ahead runs on both clusters");
        assertThat(here.offset("ahead", partition)).isEqualTo(900);

        admin.deleteConsumerGroups(List.of("back", "ahead")).all().get();
        assertThat(Poll.until(
                        SOON, () -> here.offset("back", partition) == 500 && here.offset("ahead", partition) == 950))
                .as(() -> here.all("back") + " " + here.all("ahead"))
                .isTrue();
    }

    @Test
    void configsAreChanged() {
        mirrored("tuned");
        try (TopicSettings settings = new TopicSettings(fixture.destination());
                TopicSettings source = new TopicSettings(fixture.source())) {
            source.set("tuned", Map.of("max.message.bytes", "70000"));
            assertThat(Poll.until(SOON, () -> settings.own("tuned").equals(Map.of("max.message.bytes", "70000"))))
                    .isTrue();
            settings.set("tuned", Map.of("max.message.bytes", "80000", "min.insync.replicas", "2", "flush.ms", "9"));
            Map<String, String> kept =
                    Map.of("max.message.bytes", "70000", "min.insync.replicas", "2", "flush.ms", "9");
            assertThat(Poll.until(SOON, () -> settings.own("tuned").equals(kept)))
                    .as(() -> settings.own("tuned").toString())
                    .isTrue();
        }
        goesOn("tuned");
    }

    @Test
    void aStoppedTopicBelongsToItsClients() throws Exception {
        // Discovery runs only while the mirror has a topic that is not stopped.
        mirrored("running");
        TopicPartition partition = mirrored("ended");
        fixture.mirrors().request(fixture.mirror(), List.of("ended"), Desired.STOPPED);
        fixture.mirrors().awaitState(fixture.mirror(), "ended", 1, StateName.STOPPED, SOON);
        Records.write(fixture.destination(), partition, 10, 10);
        widen(admin, "ended");
        assertThat(Poll.until(
                        SOON,
                        () -> fixture.destinationOffsets().of(List.of("ended")).size() == 2))
                .isTrue();
        Records.write(fixture.destination(), new TopicPartition("ended", 1), 10, 10);
        sync();
        assertThat(fixture.notSynced()).doesNotContain("'ended'");
        admin.deleteTopics(List.of("ended")).all().get();
        sync();
        assertThat(exists("ended")).isFalse();
        awaitReported("'ended' is stopped and exists only on the source");
    }
}
