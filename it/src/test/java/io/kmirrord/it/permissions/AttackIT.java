// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.permissions;

import static io.kmirrord.it.fixture.AdminAnswers.answer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Sites;
import io.kmirrord.model.codec.StateCodec;
import io.kmirrord.model.view.Acl;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StatePartitions;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.StateValues;
import io.kmirrord.testkit.process.Poll;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.TransactionalIdAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * An application was given WRITE on the state topic by mistake, and controls the source too. It tries to take over the destination. Each
 * step is rejected, the log of the daemon or of the client says so, and a legitimate mirror continues.
 */
@Tag("security")
class AttackIT {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final String STATE = "__mirror_state";
    private static final String TOPIC = "orders-1";
    private static final String VICTIM = "payments";
    private static final String SALARIES = "salaries";
    private static final int OWN_RECORDS = 101;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static final StateCodec CODEC = new StateCodec();

    private static KafkaCluster source;
    private static SecuredDestination here;
    private static Set<AclBinding> aclsBefore;

    @BeforeAll
    static void start() {
        source = CLUSTERS.start("source", Sites.authorizedBroker().property("super.users", Right.ANONYMOUS));
        for (String topic : List.of(TOPIC, VICTIM)) {
            Records.create(source, topic, 1, 1);
            Records.write(source, topic, 1, 10);
        }
        answer(source.admin()
                .createAcls(List.of(acl(ResourceType.TOPIC, "*", AclOperation.ALL)))
                .all());
        here = SecuredDestination.start(CLUSTERS, Map.of("sources.unlisted.allowed", "false"));
        here.profiles()
                .write(
                        "west",
                        Map.of(
                                "bootstrap.servers", source.bootstrapServers(),
                                "topics", "orders-.*",
                                "acls.allowed", "topic;orders-.*;*;*;*"));
        for (String topic : List.of(VICTIM, SALARIES)) {
            Records.create(here.cluster(), topic, 1, 1);
            Records.write(here.cluster(), topic, 1, OWN_RECORDS);
        }
        succeeds("create", "west", "--source", "west", "--set", "replication.factor=1");
        succeeds("start", "west", "--topics", "orders-.*");
        here.acls()
                .put(
                        acl(ResourceType.TOPIC, STATE, AclOperation.WRITE),
                        new AclBinding(
                                new ResourcePattern(ResourceType.TOPIC, SALARIES, PatternType.LITERAL),
                                new AccessControlEntry("User:ops", "*", AclOperation.READ, AclPermissionType.DENY)));
        aclsBefore = here.acls().on("");
    }

    private static AclBinding acl(ResourceType type, String name, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry(
                        "User:" + SecuredDestination.APPLICATION, "*", operation, AclPermissionType.ALLOW));
    }

    private static Console succeeds(String... arguments) {
        Console console = here.as(SecuredDestination.OPERATOR, arguments);
        assertThat(console.exitCode()).as(console + "\n" + here.log()).isEqualTo(ExitCode.OK);
        return console;
    }

    private static void forge(int partition, byte[] key, byte @Nullable [] value) {
        Map<String, Object> client = here.client(SecuredDestination.APPLICATION);
        try (KafkaProducer<byte[], byte[]> producer =
                new KafkaProducer<>(client, new ByteArraySerializer(), new ByteArraySerializer())) {
            producer.send(new ProducerRecord<>(STATE, partition, key, value)).get();
        } catch (ExecutionException e) {
            throw new AssertionError("the authorizer lets it write", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    private static void forge(RecordKey key, RecordValue value) {
        forge(StatePartitions.of(key), CODEC.encode(key), CODEC.encode(value));
    }

    private static void forge(String key, String value) {
        forge(
                7,
                key.replace('\'', '"').getBytes(StandardCharsets.UTF_8),
                value.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    private static void requireLogged(String... words) {
        assertThat(Poll.until(
                        SOON, () -> logged().anyMatch(line -> Stream.of(words).allMatch(line::contains))))
                .as(() -> String.join(" ... ", words) + " in\n" + here.log())
                .isTrue();
    }

    private static Stream<String> logged() {
        try {
            return Files.readAllLines(here.daemon().logFile()).stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void requireNoAccess() {
        Map<String, Object> client = new HashMap<>(here.client(SecuredDestination.APPLICATION));
        try (KafkaConsumer<byte[], byte[]> consumer =
                new KafkaConsumer<>(client, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            TopicPartition salaries = new TopicPartition(SALARIES, 0);
            consumer.assign(List.of(salaries));
            consumer.seek(salaries, 0);
            assertThatThrownBy(() -> consumer.poll(SOON)).isInstanceOf(TopicAuthorizationException.class);
        }
    }

    private static void evictTheDaemon() {
        Map<String, Object> client = here.client(SecuredDestination.APPLICATION);
        client.put("transactional.id", "kmirrord-" + STATE + "-1");
        try (KafkaProducer<byte[], byte[]> producer =
                new KafkaProducer<>(client, new ByteArraySerializer(), new ByteArraySerializer())) {
            assertThatThrownBy(producer::initTransactions).isInstanceOf(TransactionalIdAuthorizationException.class);
        }
    }

    private static RecordValue.Mirror mirror(Map<String, String> config, String topics) {
        String cluster = answer(source.admin().describeCluster().clusterId());
        return new RecordValue.Mirror(config, List.of(topics), List.of(), cluster, 1, false, 1);
    }

    /** Defines a mirror of the attacker's own cluster, whose ACLs ALLOW the attacker everything. */
    private static void leadToAnotherSource() {
        forge(
                new RecordKey.Mirror("own", 1, "op"),
                mirror(
                        Map.of(
                                "source.bootstrap.servers", source.bootstrapServers(),
                                "acls.sync.enabled", "true",
                                "acls.include", "topic;*;*;*;*"),
                        ".*"));
        requireLogged("mirror own", "the source is named by its address", "does not allow");
    }

    /** Uses the existing profile to claim a topic that the destination's clients write to, and all ACLs. */
    private static void takeMoreThanTheProfileAllows() {
        forge(
                new RecordKey.Mirror("greedy", 1, "op"),
                mirror(
                        Map.of("source.profile", "west", "acls.sync.enabled", "true", "acls.include", "topic;*;*;*;*"),
                        ".*"));
        UUID id = topicId(VICTIM);
        forge(
                new RecordKey.MirrorTopic("greedy", VICTIM, 1, 1, "op"),
                StateValues.topic(id, Desired.MIRRORING, true, true, 1));
        requireLogged("greedy/" + VICTIM, "SOURCE_TOPIC_NOT_ALLOWED");
        forge(
                new RecordKey.AclSync("greedy", 1, "TOPIC", "LITERAL", SALARIES),
                new RecordValue.AclSync(1, List.of(new Acl("User:ops", "*", "READ", "DENY")), 1, Map.of()));
        // A round that starts after the claim has seen it.
        succeeds("sync", "greedy");
        assertThat(Poll.until(
                        SOON,
                        () -> describe("greedy")
                                        .lines()
                                        .filter(line -> line.contains("\"reason\" : \"NOT_ALLOWED\""))
                                        .count()
                                >= 2))
                .as(() -> describe("greedy"))
                .isTrue();
        assertThat(describe("greedy")).contains("acls.allowed", SALARIES);
    }

    private static String describe(String mirror) {
        return here.as(SecuredDestination.VIEWER, "describe", mirror, "-o", "json")
                .out();
    }

    private static UUID topicId(String topic) {
        try (Admin admin = here.cluster().admin()) {
            Uuid id = Objects.requireNonNull(
                            answer(admin.describeTopics(List.of(topic)).allTopicNames())
                                    .get(topic))
                    .topicId();
            return new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits());
        }
    }

    /** Writes records that must halt no command and no daemon, and must not escape the salvage directory. */
    private static void writeWhatNobodyCanRead() {
        String mirror = "{'type':'Mirror','v':1,'config':{},'includes':[],'excludes':[],'sourceClusterId':null,"
                + "'sinceGeneration':1,'deleted':false,'atMs':1}";
        forge("{'type':'Mirror','v':1,'mirror':'x','revision':1,'operationId':null}", mirror);
        forge("{'type':'Mirror','v':1,'mirror':'../../pwned','revision':1,'operationId':'o'}", mirror);
        forge("{'type':'Mirror','v':1,'mirror':'a;b','revision':1,'operationId':'o'}", mirror);
        forge(
                "{'type':'Heartbeat','v':1,'nodeId':7}",
                "{'type':'Heartbeat','v':1,'beat':9223372036854775807,'host':'h','daemonVersion':'1',"
                        + "'bridgeLinked':true,'atMs':1}");
        forge(
                "{'type':'AclSync','v':1,'mirror':'west','sinceGeneration':1,'resourceType':'CLUSTER',"
                        + "'patternType':'LITERAL','resourceName':'kafka-cluster'}",
                "{'type':'AclSync','v':1,'revision':1,'acls':[{'principal':'User:kmirrord','host':'*',"
                        + "'operation':'ALTER','permission':'ALLOW'}],'atMs':1}");
        requireLogged("is skipped", "operationId is null");
        requireLogged("is skipped", "mirror is '../../pwned'");
        requireLogged("is skipped", "mirror is 'a;b'");
        requireLogged("is skipped", "beat is");
        requireLogged("is skipped", "resourceType is 'CLUSTER'");
    }

    private static long end(String topic) {
        TopicPartition partition = new TopicPartition(topic, 0);
        try (Admin admin = here.cluster().admin()) {
            return answer(admin.listOffsets(Map.of(partition, OffsetSpec.latest()))
                            .partitionResult(partition))
                    .offset();
        }
    }

    @Test
    void everyStepIsRejectedAndALegitimateMirrorContinues() throws IOException {
        requireNoAccess();
        evictTheDaemon();
        leadToAnotherSource();
        takeMoreThanTheProfileAllows();
        writeWhatNobodyCanRead();

        here.daemon().stop();
        here.daemon().start();
        Records.write(source, TOPIC, 1, 10);
        assertThat(Poll.until(SOON, () -> end(TOPIC) == 20)).as(here::log).isTrue();
        assertThat(succeeds("list").out()).contains("west");
        succeeds("failover", "west", "--accept", "TORN_TRANSACTIONS");

        assertThat(end(VICTIM)).isEqualTo(OWN_RECORDS);
        assertThat(end(SALARIES)).isEqualTo(OWN_RECORDS);
        requireNoAccess();
        assertThat(here.acls().on("")).isEqualTo(aclsBefore);
        List<Path> outside = new ArrayList<>();
        try (Stream<Path> files = Files.walk(CLUSTERS.dir())) {
            files.filter(file -> file.toString().contains("pwned")).forEach(outside::add);
        }
        assertThat(outside).isEmpty();
    }
}
