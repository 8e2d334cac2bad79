// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.permissions;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.model.permission.Role;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.security.SiteAcls;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The permissions of operators and viewers: {@code mirrorctl} names a missing permission, with its resource and the principal. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("security")
class CommandPermissionsIT {
    private static final String TOPIC = "orders-1";

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static KafkaCluster source;
    private static SecuredDestination here;

    @BeforeAll
    static void start() {
        source = CLUSTERS.start("source", KafkaCluster.builder());
        here = SecuredDestination.start(CLUSTERS, Map.of());
        Records.create(source, TOPIC, 1, 1);
        Records.write(source, TOPIC, 1, 100);
    }

    static Stream<AclBinding> rightsToCreate() {
        return rightsOfPeople().filter(right -> right.entry().operation() == AclOperation.CREATE);
    }

    static Stream<AclBinding> otherRights() {
        return rightsOfPeople().filter(right -> right.entry().operation() != AclOperation.CREATE);
    }

    private static Stream<AclBinding> rightsOfPeople() {
        return Stream.concat(
                        SiteAcls.ORDERS.of(SecuredDestination.OPERATOR, Role.OPERATOR).stream(),
                        SiteAcls.ORDERS.of(SecuredDestination.VIEWER, Role.VIEWER).stream())
                // The others serve the plans, and only check names them.
                .filter(right -> right.pattern().name().startsWith("__")
                        || (right.pattern().resourceType() == ResourceType.TOPIC
                                && right.entry().operation() == AclOperation.DESCRIBE));
    }

    @ParameterizedTest
    @MethodSource("rightsToCreate")
    @Order(1)
    void theFirstCommandNamesThePermissionToCreateItsTopics(AclBinding right) {
        without(right, () -> {
            Console refused = create("west");
            assertThat(refused.exitCode()).as(refused.toString()).isNotEqualTo(ExitCode.OK);
            isNamed(right, refused.err());
        });
    }

    @ParameterizedTest
    @MethodSource("otherRights")
    @Order(2)
    void aMissingPermissionIsNamed(AclBinding right) {
        create("west");
        here.as(SecuredDestination.OPERATOR, "start", "west", "--topics", TOPIC);
        String user = right.entry().principal().substring("User:".length());
        without(right, () -> {
            Console seen = here.as(user, "describe", "west");
            Console changed = create("east");
            isNamed(right, seen.out() + seen.err() + changed.err());
        });
    }

    /** Kafka omits from a listing the groups that a principal may not describe, and reports no error. */
    @Test
    @Order(3)
    void theEndOfADrillWithoutTheSourceNeverOverlooksAConsumerSilently() {
        create("west");
        here.as(SecuredDestination.OPERATOR, "start", "west", "--topics", TOPIC);
        Map<String, Object> client = here.client(SecuredDestination.APPLICATION);
        client.putAll(Map.of("group.id", "readers", "auto.offset.reset", "earliest"));
        try (KafkaConsumer<byte[], byte[]> consumer =
                new KafkaConsumer<>(client, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.subscribe(List.of(TOPIC));
            assertThat(consumer.poll(Duration.ofMinutes(2))).isNotEmpty();
            here.acls().take(toDescribe(ResourceType.CLUSTER, "kafka-cluster"), toDescribe(ResourceType.GROUP, "*"));
            operate(ExitCode.OK, "failover west --drill --yes");
            source.node(1).kill();

            assertThat(operate(ExitCode.OK, "end-drill west --dry-run").out())
                    .contains("the active groups cannot be listed");

            here.acls().put(toDescribe(ResourceType.CLUSTER, "kafka-cluster"));
            assertThat(operate(ExitCode.OK, "end-drill west --dry-run").out())
                    .contains("the active groups cannot be listed");

            here.acls().put(toDescribe(ResourceType.GROUP, "*"));
            assertThat(operate(ExitCode.REFUSED, "end-drill west --yes").err())
                    .contains("readers", "--confirm-consumers");
        }
        assertThat(operate(ExitCode.OK, "end-drill west --yes").out()).doesNotContain("cannot be listed");
        operate(ExitCode.OK, "failover west --yes");
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(
                here.client(SecuredDestination.APPLICATION), new ByteArraySerializer(), new ByteArraySerializer())) {
            assertThat(producer.send(new ProducerRecord<>(TOPIC, new byte[1]))).succeedsWithin(Duration.ofMinutes(2));
        }
    }

    private static Console operate(int exitCode, String line) {
        Console result = here.as(SecuredDestination.OPERATOR, line.split(" ", -1));
        assertThat(result.exitCode()).as(result.toString()).isEqualTo(exitCode);
        return result;
    }

    private static AclBinding toDescribe(ResourceType type, String name) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry(
                        "User:" + SecuredDestination.OPERATOR, "*", AclOperation.DESCRIBE, AclPermissionType.ALLOW));
    }

    private static Console create(String mirror) {
        return here.as(
                SecuredDestination.OPERATOR,
                "create",
                mirror,
                "--source",
                source.bootstrapServers(),
                "--set",
                "replication.factor=1",
                "--timeout",
                "10s");
    }

    private static void without(AclBinding right, Runnable commands) {
        AclBinding denied = new AclBinding(
                right.pattern(),
                new AccessControlEntry(
                        right.entry().principal(), "*", right.entry().operation(), AclPermissionType.DENY));
        here.acls().put(denied);
        try {
            commands.run();
        } finally {
            here.acls().take(denied);
        }
    }

    private static void isNamed(AclBinding right, String output) {
        assertThat(output.lines())
                .as(right + "\n" + output)
                .anySatisfy(line -> assertThat(line)
                        .contains(
                                right.entry().principal() + " needs "
                                        + right.entry().operation(),
                                right.pattern().name()));
    }
}
