// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.permissions;

import static io.kmirrord.it.fixture.AdminAnswers.answer;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.junit.Clusters;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.utils.Utils;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The source hides a group's second input from the mirror, and the destination's three brokers keep one replica of the group offsets. */
@Tag("security")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class HiddenRisksIT {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final List<String> GROUPS =
            IntStream.range(0, 12).mapToObj(number -> "group-" + number).toList();

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static KafkaCluster west;
    private static Admin source;
    private static Site east;

    @BeforeAll
    static void start() {
        west = CLUSTERS.start(
                "west",
                KafkaCluster.builder()
                        .property("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                        .property("allow.everyone.if.no.acl.found", "true"));
        source = CLUSTERS.manage(west.admin());
        east = CLUSTERS.manage(Site.start(
                CLUSTERS, "east", KafkaCluster.builder().brokers(3).property("offsets.topic.replication.factor", "1")));
        Records.create(west, "orders", 1, 1);
        Records.create(west, "payments", 1, 1);
        Records.write(west, ORDERS, 10, "order");
        GROUPS.forEach(group -> commit(group, ORDERS, 3));
        commit(GROUPS.getFirst(), new TopicPartition("payments", 0), 0);
        allow("User:billing", AclOperation.READ);
        run("create west --topics orders --set replication.factor=3 --set groups.sync.interval.ms=1000 --source "
                + west.bootstrapServers());
        eventually(() -> run("start west --timeout 3m"));
        GROUPS.forEach(group -> awaitSynced(group, 3));
    }

    private static void commit(String group, TopicPartition partition, long offset) {
        answer(source.alterConsumerGroupOffsets(group, Map.of(partition, new OffsetAndMetadata(offset)))
                .all());
    }

    private static void allow(String principal, AclOperation operation) {
        answer(source.createAcls(List.of(new AclBinding(
                        new ResourcePattern(ResourceType.TOPIC, "payments", PatternType.LITERAL),
                        new AccessControlEntry(principal, "*", operation, AclPermissionType.ALLOW))))
                .all());
    }

    private static void run(String line) {
        Console run = Console.at(east.cluster(), line.split(" "));
        assertThat(run.exitCode()).as(run.toString()).isEqualTo(ExitCode.OK);
    }

    private static void eventually(ThrowingRunnable assertion) {
        Awaitility.await().atMost(Duration.ofMinutes(3)).ignoreExceptions().untilAsserted(assertion);
    }

    private static void awaitSynced(String group, long offset) {
        eventually(() -> assertThat(answer(
                        east.offsets().admin().listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata()))
                .as(group)
                .hasEntrySatisfying(
                        ORDERS, synced -> assertThat(synced.offset()).isEqualTo(offset)));
    }

    private static void awaitItem(String item, String status, String text) {
        eventually(() -> {
            Console check = Console.at(east.cluster(), "check", "west", "--strict", "-o", "json");
            assertThat(check.exitCode()).isEqualTo(ExitCode.PARTIAL);
            assertThat(check.json().findParents("item"))
                    .filteredOn(found -> found.path("item").asText().equals(item))
                    .singleElement()
                    .satisfies(
                            found -> assertThat(found.path("status").asText()).isEqualTo(status))
                    .asString()
                    .contains(text);
        });
    }

    @Test
    @Order(1)
    void aHiddenInputIsUnknownUntilTheMirrorMayDescribeIt() {
        awaitItem("topics", "UNKNOWN", "payments");
        allow("User:ANONYMOUS", AclOperation.DESCRIBE);
        awaitItem("topics", "OPEN", "payments");
    }

    @Test
    @Order(2)
    void aSingleReplicaOfTheOffsetsIsNamedAndItsLossStopsOnlyItsOwnGroups() {
        awaitItem("broker-settings", "OPEN", "__consumer_offsets has a replication factor of 1");

        List<TopicPartitionInfo> offsets = answer(east.offsets()
                        .admin()
                        .describeTopics(List.of("__consumer_offsets"))
                        .allTopicNames())
                .values()
                .iterator()
                .next()
                .partitions();
        Function<String, Integer> coordinator = group -> offsets.get(Utils.abs(group.hashCode()) % offsets.size())
                .leader()
                .id();
        KafkaNode lost = east.cluster().node(coordinator.apply(GROUPS.getFirst()));
        List<String> served = GROUPS.stream()
                .filter(group -> coordinator.apply(group) != lost.id())
                .toList();
        east.daemons().beside(lost.id()).kill();
        lost.kill();
        GROUPS.forEach(group -> commit(group, ORDERS, 7));

        assertThat(served).isNotEmpty().allSatisfy(group -> awaitSynced(group, 7));
    }
}
