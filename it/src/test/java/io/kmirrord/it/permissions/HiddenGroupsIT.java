// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.permissions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kmirrord.cli.base.cluster.KafkaDestinations;
import io.kmirrord.cli.base.cluster.TopicLookup;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.model.brokers.GroupFeature;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.cluster.AdminBrokers;
import io.kmirrord.statetopic.cluster.Cluster;
import io.kmirrord.statetopic.kafka.ScopedAdmin;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.security.CertificateAuthority;
import io.kmirrord.testkit.security.ClusterSecurity;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The operator may list every group, but not describe the topic payroll. Kafka then rejects the description of some groups. */
@Tag("security")
final class HiddenGroupsIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static KafkaCluster cluster;
    private static StateTopicConfig operator;

    @BeforeAll
    static void start() throws Exception {
        ClusterSecurity security = new ClusterSecurity(
                "east", CertificateAuthority.create(CLUSTERS.dir().resolve("certificates")));
        cluster = CLUSTERS.start("east", security.addTo(KafkaCluster.builder()));
        security.admit(
                cluster,
                List.of("operator"),
                List.of(
                        allow(ResourceType.CLUSTER, Resource.CLUSTER_NAME, AclOperation.DESCRIBE),
                        allow(ResourceType.GROUP, "*", AclOperation.DESCRIBE),
                        allow(ResourceType.GROUP, "queue", AclOperation.DESCRIBE_CONFIGS),
                        allow(ResourceType.TOPIC, "orders", AclOperation.DESCRIBE),
                        allow(ResourceType.TOPIC, "refunds", AclOperation.DESCRIBE),
                        allow(ResourceType.TOPIC, "unread", AclOperation.DESCRIBE)));
        Map<String, Object> client = new HashMap<>(security.client("operator"));
        client.put("bootstrap.servers", cluster.bootstrapServers());
        operator = StateTopicConfig.of(client);
        cluster.admin()
                .createTopics(Stream.of("orders", "refunds", "unread", "payroll", "jobs")
                        .map(name -> new NewTopic(name, 1, (short) 1))
                        .toList())
                .all()
                .get();
    }

    private static AclBinding allow(ResourceType type, String name, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:operator", "*", operation, AclPermissionType.ALLOW));
    }

    @Test
    void aGroupThatCannotBeDescribedHidesNoConsumer() {
        try (TopicLookup lookup = new KafkaDestinations(_ -> {}).topics(operator);
                KafkaConsumer<String, String> billing = member("billing", "classic", "orders");
                KafkaConsumer<String, String> salaries = member("salaries", "consumer", "payroll");
                KafkaConsumer<String, String> audit = member("audit", "consumer", "payroll", "refunds")) {
            audit.commitSync(Map.of(new TopicPartition("refunds", 0), new OffsetAndMetadata(0)));
            assertThat(List.of(billing, salaries, audit))
                    .noneMatch(member -> member.assignment().isEmpty());

            assertThat(lookup.liveGroups(Set.of("orders"))).contains(Set.of("billing"));
            assertThat(lookup.liveGroups(Set.of("refunds")))
                    .as("by its offsets")
                    .contains(Set.of("audit"));
            assertThat(lookup.liveGroups(Set.of("unread")))
                    .as("unknown, because a hidden group may consume it without having committed")
                    .isEmpty();
        }
    }

    @Test
    void aGroupWhoseConfigsCannotBeReadHidesNoDeadLetterQueue() throws Exception {
        AlterConfigOp queue = new AlterConfigOp(
                new ConfigEntry("errors.deadletterqueue.topic.name", "dlq.jobs"), AlterConfigOp.OpType.SET);
        cluster.admin()
                .incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, "queue"), List.of(queue)))
                .all()
                .get();
        try (ScopedAdmin admin = ScopedAdmin.open(operator);
                KafkaShareConsumer<String, String> readable = shareMember("queue");
                KafkaShareConsumer<String, String> hidden = shareMember("hidden-queue")) {
            AdminBrokers brokers =
                    new AdminBrokers(() -> new Cluster(admin.client(), Duration.ofMinutes(1), Calls::failure));
            await().atMost(PATIENCE).pollInSameThread().untilAsserted(() -> {
                readable.poll(Duration.ofMillis(100));
                hidden.poll(Duration.ofMillis(100));
                assertThat(brokers.groups(_ -> true).byFeature())
                        .containsEntry(GroupFeature.SHARE, Set.of("queue", "hidden-queue"))
                        .containsEntry(GroupFeature.DEAD_LETTER_QUEUE, Set.of("queue"));
            });
        }
    }

    private static KafkaConsumer<String, String> member(String group, String protocol, String... topics) {
        Map<String, Object> config = new HashMap<>(cluster.client());
        config.putAll(Map.of("group.id", group, "group.protocol", protocol, "enable.auto.commit", "false"));
        KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(topics));
        await().atMost(PATIENCE).pollInSameThread().until(() -> {
            consumer.poll(Duration.ofMillis(100));
            return consumer.assignment().size() == topics.length;
        });
        return consumer;
    }

    private static KafkaShareConsumer<String, String> shareMember(String group) {
        Map<String, Object> config = new HashMap<>(cluster.client());
        config.put("group.id", group);
        KafkaShareConsumer<String, String> consumer =
                new KafkaShareConsumer<>(config, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of("jobs"));
        return consumer;
    }
}
