// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.coordinator.sync.groups.AdminGroups;
import io.kmirrord.daemon.coordinator.sync.groups.GroupList;
import io.kmirrord.daemon.coordinator.sync.groups.GroupScope;
import io.kmirrord.daemon.coordinator.sync.groups.GroupType;
import io.kmirrord.daemon.coordinator.sync.groups.TruncatedReaders;
import io.kmirrord.daemon.coordinator.sync.groups.TruncatedReaders.Reader;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.it.fixture.AclTable;
import io.kmirrord.it.fixture.Places;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.model.permission.Role;
import io.kmirrord.model.settings.GroupSettings;
import io.kmirrord.statetopic.cluster.Cluster;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that listings of groups on stock brokers say when they are incomplete. */
@Tag("sync")
class GroupListingIT {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);
    private static final String OFFSETS = "__consumer_offsets";

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @Test
    void missingPermissionsAndLeadersAreReported() {
        KafkaCluster cluster = CLUSTERS.start(
                "two",
                AclTable.authorized(KafkaCluster.builder().brokers(2).dedicatedControllers(1))
                        .property("allow.everyone.if.no.acl.found", "true")
                        .property("offsets.topic.num.partitions", "4")
                        .property("offsets.topic.replication.factor", "1"));
        Places places = CLUSTERS.manage(new Places(cluster));
        AclTable acls = CLUSTERS.manage(new AclTable(cluster));
        Admin admin = places.admin();
        assertThat(list(admin, ".*").isComplete()).isTrue();
        Records.create(cluster, "t", 1, 2);
        List<String> names = List.of("app-0", "app-1", "app-2", "app-3", "other");
        names.forEach(group -> places.commit(group, PARTITION, 5));
        awaitList(admin, ".*", list -> list.isComplete() && list.groups().size() == names.size());
        readersAreNamed(places);

        AclBinding topic = denied(ResourceType.TOPIC, OFFSETS);
        acls.put(
                topic,
                allowed(ResourceType.CLUSTER, "kafka-cluster", PatternType.LITERAL, AclOperation.ALL),
                denied(ResourceType.CLUSTER, "kafka-cluster"),
                allowed(ResourceType.GROUP, "app-", PatternType.PREFIXED, AclOperation.DESCRIBE),
                // Once any ACL covers a group, it is no longer open to everyone.
                allowed(ResourceType.GROUP, "*", PatternType.LITERAL, AclOperation.DESCRIBE_CONFIGS));
        awaitList(
                admin,
                ".*",
                list -> list.hidden().equals(List.of(".*")) && list.groups().size() == 4);
        awaitList(admin, "app-.*", GroupList::isComplete);

        cluster.brokers().get(1).stop();
        awaitList(
                admin,
                "app-.*",
                list -> hasProblem(list, "does not respond") && list.groups().size() == 2);
        acls.take(topic);
        awaitList(
                admin,
                "app-.*",
                list -> hasProblem(list, "have no leader") && list.groups().size() == 2);
    }

    private static void readersAreNamed(Places places) {
        try (KafkaConsumer<byte[], byte[]> member = places.consumer("member", "auto.offset.reset", "earliest")) {
            member.subscribe(List.of("t"));
            assertThat(Poll.until(
                            SOON,
                            () -> member.poll(Duration.ofMillis(100)).isEmpty()
                                    && !member.assignment().isEmpty()))
                    .isTrue();
            places.commit("other", PARTITION, 6);
            TruncatedReaders found = TruncatedReaders.find(
                    List.of(groups(places.admin(), GroupType.CONSUMER), groups(places.admin(), GroupType.SHARE)),
                    Map.of(PARTITION, 5L));
            assertThat(found.readers())
                    .containsExactly(
                            new Reader("member", PARTITION, -1, true), new Reader("other", PARTITION, 6, false));
            assertThat(found.unknown()).isEmpty();
        }
    }

    private static boolean hasProblem(GroupList list, String text) {
        return list.problems().stream().anyMatch(problem -> problem.contains(text));
    }

    private static void awaitList(Admin admin, String include, Predicate<GroupList> expected) {
        assertThat(Poll.until(SOON, () -> expected.test(list(admin, include))))
                .as(() -> list(admin, include).toString())
                .isTrue();
    }

    private static GroupList list(Admin admin, String include) {
        return groups(admin, GroupType.CONSUMER)
                .list(new GroupScope(new GroupSettings(List.of(include), List.of(), 1_000, true)));
    }

    private static AdminGroups groups(Admin admin, GroupType type) {
        return new AdminGroups(type, Role.DAEMON, () -> new Cluster(admin, Duration.ofMinutes(1), Calls::failure));
    }

    private static AclBinding denied(ResourceType type, String name) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:ANONYMOUS", "*", AclOperation.DESCRIBE, AclPermissionType.DENY));
    }

    private static AclBinding allowed(ResourceType type, String name, PatternType pattern, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(type, name, pattern),
                new AccessControlEntry("User:ANONYMOUS", "*", operation, AclPermissionType.ALLOW));
    }
}
