// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.permissions;

import static io.kmirrord.it.permissions.PrintedAdvice.printed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.security.AclCommands;
import io.kmirrord.testkit.security.ClusterSecurity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Two secured clusters that were set up differently. The operator does only what {@code check} prints, and the source's applications then
 * work on the destination. The second test makes the destination allow everyone, so it runs last.
 */
@Tag("security")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class InheritedSitesIT {
    private static final String ALLOW_EVERYONE = "allow.everyone.if.no.acl.found";
    private static final String SUPER_USERS = "User:" + ClusterSecurity.SUPER_USER + ";User:etl";
    private static final String APP = SecuredDestination.APPLICATION;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static SecuredDestination west;
    private static SecuredDestination east;

    @BeforeAll
    static void install() {
        List<SecuredDestination> sites = CLUSTERS.both(
                () -> SecuredDestination.start(
                        CLUSTERS,
                        "west",
                        Map.of(),
                        builder -> builder.property(ALLOW_EVERYONE, "true")
                                .property("transaction.max.timeout.ms", "3600000")
                                .property("offset.metadata.max.bytes", "65536")
                                .property("super.users", SUPER_USERS)
                                .property("num.partitions", "6")),
                () -> SecuredDestination.start(CLUSTERS, "east", Map.of("discovery.interval.ms", "5000")),
                List::of);
        west = sites.get(0);
        east = sites.get(1);
        west.daemon().close();
        west.serveAsSourceOf(east);
    }

    @Test
    @Order(1)
    void producersOfAMigratedMirrorCanWriteAfterTheFailover() throws Exception {
        List<String> users = List.of("shop", "billing", "batch", "loader", "retired");
        List<AclBinding> acls = AclCommands.parse("""
                acl --allow-principal User:shop --operation Write --topic orders-m-shop
                acl --allow-principal User:billing --operation All --resource-pattern-type prefixed --topic orders-m-bill
                acl --allow-principal User:batch --operation Write --resource-pattern-type prefixed --topic orders-m-
                acl --allow-principal User:loader --operation Write --topic '*'
                """);
        west.security().admit(west.cluster(), users, acls);
        east.security().admit(east.cluster(), users, List.of());
        Records.create(west.cluster(), "orders-m-shop", 1, 1);
        Records.create(west.cluster(), "orders-m-bills", 1, 1);
        Records.create(east.cluster(), "orders-m-local", 1, 1);
        String definition = migrate();

        String earlier = definition.replace(
                "acls.write.scope: mirrored", "acls.exclude: \"topic;*;WRITE;ALLOW;*,topic;*;ALL;ALLOW;*\"");
        assertThat(earlier).isNotEqualTo(definition);
        apply(earlier);
        run("start west");
        String report = check("west");
        assertThat(report)
                .contains(
                        "acls: producers could not write",
                        "ALLOW WRITE on topic * for User:loader",
                        "ALLOW WRITE on topic orders-m- (prefixed) for User:batch");
        assertThat(console("diff west --only acls").out())
                .contains("hidden by the acls.exclude of an earlier migrate-mm2");

        for (String command : printed(report, "on the destination: (kafka-acls.sh .* User:(?:batch|loader) .*)")) {
            PrintedAdvice.tool(east, command);
        }
        run(printed(report, "(?m)^  mirrorctl (config .*)").get(0));
        awaitReady("west", "acls");
        apply(definition);
        west.acls()
                .put(AclCommands.parse("acl --allow-principal User:retired --operation Write --topic orders-m-shop")
                        .toArray(AclBinding[]::new));
        run("config west --set 'acls.exclude=*;*;*;*;User:retired'");
        assertThat(awaitReady("west", "acls"))
                .contains("Intended by acls.exclude: ALLOW WRITE on topic orders-m-shop for User:retired");
        assertThat(run("describe west --all")).contains("WRITES_OTHER_TOPICS");
        assertThatThrownBy(() -> write("shop", "orders-m-shop")).as("fenced").isInstanceOf(ExecutionException.class);

        run("failover west --yes");
        write("shop", "orders-m-shop");
        write("billing", "orders-m-bills");
        for (String user : List.of("batch", "loader")) {
            write(user, "orders-m-shop");
            write(user, "orders-m-bills");
            assertThatThrownBy(() -> write(user, "orders-m-local"))
                    .hasCauseInstanceOf(TopicAuthorizationException.class);
        }
        west.acls().take(acls.toArray(AclBinding[]::new));
    }

    /** Returns the definition, and adds the generated rules to the source profile. */
    private static String migrate() throws Exception {
        Path properties = Files.writeString(CLUSTERS.dir().resolve("mm2.properties"), """
                clusters=west,east
                west.bootstrap.servers=%s
                west->east.enabled=true
                topics=orders-m-.*
                replication.factor=1
                sync.topic.acls.interval.seconds=1
                """.formatted(
                        west.cluster().bootstrapServers()));
        Console migrated = Console.run("migrate-mm2", properties.toString());
        String profile = Files.readString(east.profiles().dir().resolve("west.properties"));
        east.profiles()
                .file(
                        "west.properties",
                        profile
                                + printed(migrated.err(), "(?m)^(acls.allowed=.*)")
                                        .get(0) + "\n");
        return migrated.out();
    }

    private static void apply(String definition) throws Exception {
        run("apply -f " + Files.writeString(CLUSTERS.dir().resolve("mirrors.yaml"), definition));
    }

    @Test
    @Order(2)
    void applicationsThatRelyOnTheSourcesBrokerSettingsWorkAfterThePromotion() throws Exception {
        try (Admin admin = east.cluster().admin()) {
            FeatureUpdate off = new FeatureUpdate((short) 0, FeatureUpdate.UpgradeType.SAFE_DOWNGRADE);
            admin.updateFeatures(Map.of("group.version", off), new UpdateFeaturesOptions())
                    .all()
                    .get();
            AlterConfigOp zstd =
                    new AlterConfigOp(new ConfigEntry("compression.type", "zstd"), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, ""), List.of(zstd)))
                    .all()
                    .get();
        }
        Records.create(west.cluster(), "orders-in", 1, 1);
        Records.create(west.cluster(), "scratch", 1, 1);
        Records.create(east.cluster(), "scratch", 1, 1);
        west.security().admit(west.cluster(), List.of("etl"), List.of());
        east.security().admit(east.cluster(), List.of("etl"), List.of());
        Records.create(east.cluster(), "orders-out", 1, 1);
        run("create apps --source west --topics orders-in");
        run("start apps");
        assertThat(check("apps")).contains("transaction.max.timeout.ms").doesNotContain("group.version");

        process(west, "first");
        assertThatThrownBy(() -> process(east, "too early")).hasStackTraceContaining("transaction.max.timeout.ms");
        assertThatThrownBy(() -> write(APP, "scratch")).hasCauseInstanceOf(TopicAuthorizationException.class);
        assertThatThrownBy(() -> write("etl", "orders-out")).hasCauseInstanceOf(TopicAuthorizationException.class);
        String report = check("apps");
        assertThat(report)
                .contains(
                        "(" + ALLOW_EVERYONE
                                + ", compression.type, group.version, num.partitions, offset.metadata.max.bytes, transaction.max.timeout.ms)",
                        "Not checked: hidden broker settings (sasl.jaas.config, super.users), ");
        assertThat(run("plan promote apps")).doesNotContain("transaction.max.timeout.ms");

        run(printed(report, "To accept a risk: mirrorctl (.*)")
                .get(0)
                .replace("ITEM", "broker-settings:num.partitions"));
        follow(check("apps"));
        assertThat(awaitReady("apps", "broker-settings")).contains("Dismissed: broker-settings:num.partitions");

        run("promote apps --yes --timeout 3m");
        process(east, "second");
        write("etl", "orders-out");
    }

    private static void follow(String report) throws Exception {
        for (String command :
                printed(report, "on the destination: (kafka-features.sh .*|kafka-configs.sh .* brokers .*)")) {
            PrintedAdvice.tool(east, command);
        }
        Map<String, String> settings = new HashMap<>();
        for (String setting : printed(report, "what to do: set (\\S+) in server.properties of broker 1")) {
            String[] parts = setting.split("=", 2);
            settings.put(parts[0], parts[1]);
        }
        assertThat(settings).as(report).containsOnlyKeys("offset.metadata.max.bytes", "transaction.max.timeout.ms");
        // No step opens the destination. This operator decides to, instead of granting the ACLs.
        assertThat(report).contains(ALLOW_EVERYONE + " is not set on broker 1", "applications need their own ACLs");
        settings.put(ALLOW_EVERYONE, "true");
        // The operator compares the two files for a key that is not checked.
        printed(report, "Not checked: .*(super[.]users)").forEach(key -> settings.put(key, SUPER_USERS));
        east.cluster()
                .brokers()
                .forEach(broker -> broker.reconfigure(options -> settings.forEach(options::property))
                        .restart());
    }

    /**
     * Writes with Flink's transaction timeout, also to a topic without ACLs. Then reads the record with the consumer protocol, from the
     * group's offset, and commits large metadata.
     */
    private static void process(SecuredDestination site, String value) {
        Map<String, Object> transactional = site.client(APP);
        transactional.putAll(Map.of("transactional.id", "orders-job", "transaction.timeout.ms", 3_600_000));
        try (var producer = new KafkaProducer<>(transactional, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            var _ = producer.send(new ProducerRecord<>("orders-in", value));
            var _ = producer.send(new ProducerRecord<>("scratch", value));
            producer.commitTransaction();
        }
        Map<String, Object> member = site.client(APP);
        member.putAll(Map.of(
                "group.id", "orders-job",
                "group.protocol", "consumer",
                "auto.offset.reset", "earliest",
                "enable.auto.commit", false,
                "isolation.level", "read_committed"));
        try (var consumer = new KafkaConsumer<>(member, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("orders-in"));
            ConsumerRecords<String, String> records = soon().pollInSameThread()
                    .pollInterval(Duration.ofMillis(1))
                    .until(() -> consumer.poll(Duration.ofSeconds(1)), read -> !read.isEmpty());
            assertThat(records).extracting(ConsumerRecord::value).containsExactly(value);
            long next = records.iterator().next().offset() + 1;
            consumer.commitSync(
                    Map.of(new TopicPartition("orders-in", 0), new OffsetAndMetadata(next, "m".repeat(5_000))));
        }
    }

    private static void write(String user, String topic) throws Exception {
        Map<String, Object> configs = east.client(user);
        configs.putAll(Map.of("retries", 0, "enable.idempotence", false));
        try (var producer = new KafkaProducer<>(configs, new StringSerializer(), new StringSerializer())) {
            assertThat(producer.send(new ProducerRecord<>(topic, user)).get().offset())
                    .isNotNegative();
        }
    }

    /** Returns a report for which the coordinator could read both clusters. */
    private static String check(String mirror) {
        AtomicReference<String> report = new AtomicReference<>("");
        soon().untilAsserted(() -> {
            report.set(console("check " + mirror + " --all").out());
            assertThat(report.get())
                    .containsPattern("(?m)^  drill: ")
                    .doesNotContainPattern("(acls|broker-settings).*[(]unknown[)]");
        });
        return Objects.requireNonNull(report.get());
    }

    private static String awaitReady(String mirror, String item) {
        AtomicReference<String> report = new AtomicReference<>("");
        soon().untilAsserted(() -> {
            report.set(console("check " + mirror + " --all").out());
            assertThat(report.get()).containsPattern("(?m)^Ready: .*\\b" + item + "\\b");
        });
        return Objects.requireNonNull(report.get());
    }

    private static Console console(String command) throws Exception {
        Console console = east.as(
                SecuredDestination.OPERATOR, PrintedAdvice.words(command).toArray(String[]::new));
        Files.writeString(
                CLUSTERS.dir().resolveSibling("inherited-sites-transcript.txt"),
                "$ mirrorctl " + command + "\n" + console.err() + console.out(),
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
        return console;
    }

    private static String run(String command) throws Exception {
        Console console = console(command);
        assertThat(console.exitCode()).as("%s: %s", command, console).isZero();
        return console.out() + console.err();
    }

    private static ConditionFactory soon() {
        return await().atMost(Duration.ofSeconds(150)).pollDelay(Duration.ZERO).pollInterval(Duration.ofSeconds(2));
    }
}
