// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.consistent;

import static io.kmirrord.it.fixture.AdminAnswers.answer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.it.fixture.AclTable;
import io.kmirrord.it.fixture.AfterStop;
import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.Committed;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Metrics;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Places;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.it.fixture.Sites;
import io.kmirrord.model.assessment.FindingCode;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaClusterBuilder;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.compare.Offsets;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.security.AclCommands;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The journal and the rejections of a consistent failover, mostly with a source of two brokers that stays alive. Both clusters restrict the
 * topics of the guide to the permissions that it lists.
 */
@Tag("consistent")
final class JournalIT {
    private static final String WINDOW_MS = "6000";
    private static final String LONG_WINDOW_MS = "600000";

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static KafkaCluster source;
    private static Site site;
    private static Places destination;

    @BeforeAll
    static void start() throws IOException {
        MirrorFixture both = MirrorFixture.start(
                CLUSTERS, authorized(Sites.source()), authorized(Sites.oneBroker()), List.of(), Map.of());
        source = both.source();
        site = both.site();
        destination = CLUSTERS.manage(new Places(site.cluster()));
        String guide = Files.readString(Path.of("../docs/protect/consistent-failover.md"))
                .replaceAll("User:[a-z-]+", "User:ANONYMOUS");
        AclBinding[] topics = AclCommands.parse(guide).stream()
                .filter(acl -> acl.pattern().resourceType() == ResourceType.TOPIC)
                .toArray(AclBinding[]::new);
        assertThat(topics).isNotEmpty();
        CLUSTERS.manage(new AclTable(source)).put(topics);
        CLUSTERS.manage(new AclTable(site.cluster())).put(topics);
    }

    private static KafkaClusterBuilder authorized(KafkaClusterBuilder builder) {
        return AclTable.authorized(builder).property("allow.everyone.if.no.acl.found", "true");
    }

    /** A {@link Copier} and a mirror of its topics. */
    private static final class Application implements AutoCloseable {
        final String name;
        final String prefix;
        final MirrorFixture mirror;
        private final Copier copier;

        Application(String name, String prefix) {
            this(name, prefix, source);
        }

        Application(String name, String prefix, KafkaCluster source) {
            this.name = name;
            this.prefix = prefix;
            copier = new Copier(source, name);
            Map<String, String> settings = new HashMap<>(Map.of(
                    "consistent.failover", "true", "consistent.failover.window.ms", WINDOW_MS, "groups.include", name));
            if (!prefix.isEmpty()) {
                settings.put("topic.prefix", prefix);
            }
            mirror = MirrorFixture.between(CLUSTERS, name, source, site, settings);
            succeeds("start", name, "--topics", prefix + name + "-.*");
            copy(3);
        }

        TopicPartition local(String suffix) {
            return new TopicPartition(prefix + name + "-" + suffix, 0);
        }

        void copy(int count) {
            copier.copy(count);
        }

        int committed(String suffix) {
            return Committed.records(site.cluster(), local(suffix).topic()).size();
        }

        Console plan() {
            return Console.at(site.cluster(), "plan", "failover", name, "--consistent");
        }

        /** Waits until a failover would keep everything. */
        void awaitRecoveryPoint() {
            Await.until(
                    "all is replicated",
                    () -> committed("left") == copier.copied() && committed("right") == copier.copied());
            Await.until("a recovery point that truncates nothing", () -> {
                Console plan = Console.at(site.cluster(), "plan", "failover", name, "--consistent", "-o", "json");
                return plan.exitCode() == 0 && plan.out().contains("\"truncatedOffsets\" : 0");
            });
        }

        void setWindow(String ms) {
            succeeds("config", name, "--set", "consistent.failover.window.ms=" + ms);
        }

        /** Waits until the plan, the findings and the metric all show a rejection. */
        void awaitRefusal(String reason) {
            Await.until("the plan reports that " + reason, () -> plan().err().contains(reason));
            assertThat(plan().exitCode()).isEqualTo(Mode.REFUSED);
            Await.until(
                    "the finding", () -> Metrics.findings(mirror, FindingCode.NO_RECOVERY_POINT, "SEARCH_FAILED") > 0);
            Await.until("the metric is 0", () -> metric() == 0);
        }

        double metric() {
            return Metrics.sum(
                    site.daemons().byNode().values(),
                    "kmirrord_mirror_consistent_recovery_point{mirror=\"" + name + "\"}");
        }

        TopicPartition journal() {
            return new TopicPartition("__mirror_journal." + name, 0);
        }

        @Override
        public void close() {
            copier.close();
        }
    }

    private static Console succeeds(String... arguments) {
        Console console = Console.at(site.cluster(), arguments);
        assertThat(console.exitCode()).as("%s: %s", List.of(arguments), console).isZero();
        return console;
    }

    private static boolean exists(TopicPartition journal) {
        return answer(destination.admin().listTopics().names()).contains(journal.topic());
    }

    @Test
    void aTornTransactionIsShownUndoneAndSalvagedAndTheMirrorResumesIncrementally() {
        try (Application app = new Application("drill", "west.")) {
            app.awaitRecoveryPoint();
            app.setWindow(LONG_WINDOW_MS);
            succeeds("pause", app.name, "--topics", app.local("right").topic());
            app.copy(2);
            Await.until("one side is ahead", () -> app.committed("left") == 5);
            succeeds("sync", app.name);
            Await.until(
                    "the plan names the torn transactions",
                    () -> app.plan().out().contains("tear at least 2 transactions"));

            succeeds("failover", app.name, "--consistent", "--yes");
            assertThat(List.of(app.committed("left"), app.committed("right"))).containsOnly(3);
            assertThat(destination.offset(app.name, app.local("in")))
                    .isEqualTo(AfterStop.offset(app.mirror, app.local("in"), 3));
            assertThat(succeeds("salvage", "list", app.name).out())
                    .contains(app.local("left").toString());
            succeeds("failover", app.name, "--consistent", "--yes");
            Await.until("the journal is deleted", () -> !exists(app.journal()));

            // Without --overwrite-local, this fails for a partition that would be replicated from scratch.
            succeeds("start", app.name);
            app.copy(1);
            app.awaitRecoveryPoint();
            succeeds("verify", app.name);
        }
    }

    @Test
    void aRejectionChangesNothingAndLeavesTheOtherChoices() {
        try (Application app = new Application("late", "")) {
            app.awaitRecoveryPoint();
            try (KafkaConsumer<byte[], byte[]> early =
                    destination.consumer(app.name, "auto.offset.reset", "earliest")) {
                early.subscribe(List.of(app.local("in").topic()));
                Await.until(
                        "the group has a member",
                        () -> early.poll(Duration.ofMillis(50)).count() >= 0
                                && !early.assignment().isEmpty());
                assertThat(app.plan().err()).contains("groups have active members on the destination: late");
            }
            succeeds("pause", app.name, "--topics", app.local("right").topic());
            app.copy(2);
            Await.until(
                    "describe reports it",
                    () -> Console.at(site.cluster(), "describe", app.name)
                            .out()
                            .contains("partition late-right-0 ends at offset"));
            List<String> topics = Stream.of("in", "left", "right")
                    .map(suffix -> app.local(suffix).topic())
                    .toList();
            Map<TopicPartition, Offsets> before = site.offsets().of(topics);

            Console refused = Console.at(site.cluster(), "failover", app.name, "--consistent", "--yes");
            assertThat(refused.exitCode()).as(refused.toString()).isEqualTo(Mode.REFUSED);
            assertThat(refused.err()).contains("partition late-right-0 ends at offset", "--confirm-loss");
            assertThat(site.offsets().of(topics)).isEqualTo(before);

            app.copy(1);
            Await.until(
                    "the other topics have a recovery point after it",
                    () -> app.committed("left") == 6
                            && Console.at(
                                            site.cluster(),
                                            "plan",
                                            "failover",
                                            app.name,
                                            "--consistent",
                                            "--topics",
                                            "late-in,late-left")
                                    .out()
                                    .contains("no committed transaction"));
            assertThat(succeeds("failover", app.name, "--consistent", "--yes", "--topics", "late-in,late-left")
                            .out())
                    .contains("output topic late-right");
            succeeds("failover", app.name, "--yes", "--accept", "TORN_TRANSACTIONS");
            assertThat(List.of(app.committed("left"), app.committed("right"))).containsExactly(6, 3);
        }
    }

    /** Has a source of its own, which it kills. */
    @Test
    void anUnknownRecordVersionIsRejectedUntilItLeavesTheWindow() {
        KafkaCluster newer = CLUSTERS.start("newer", Sites.oneBroker());
        try (Application app = new Application("unknown", "", newer)) {
            app.awaitRecoveryPoint();
            app.setWindow(LONG_WINDOW_MS);
            writeVersion99(newer, "__consumer_offsets", key(1, "unsynced", "unknown-in"));
            writeVersion99(newer, "__consumer_offsets", key(2, app.name));
            app.copy(1);
            app.awaitRecoveryPoint();
            Await.until("the metric is 1", () -> app.metric() == 1);

            app.awaitRefusal(writeVersion99(newer, "__consumer_offsets", key(1, app.name, "unknown-in")));
            app.copy(1);
            app.setWindow(WINDOW_MS);
            app.awaitRecoveryPoint();
            Await.until("the metric is 1 again", () -> app.metric() == 1);

            app.setWindow(LONG_WINDOW_MS);
            String reason = writeVersion99(newer, "__transaction_state", key(0, "any"));
            app.awaitRefusal(reason);
            Await.until(
                    "a later recording is in the journal",
                    () -> Committed.records(site.cluster(), app.journal().topic()).stream()
                            .dropWhile(entry -> !entry.value().contains(reason))
                            .anyMatch(entry -> entry.key().contains("/round-2/")));
            newer.nodes().forEach(KafkaNode::kill);
            site.daemons().byNode().values().forEach(daemon -> {
                daemon.kill();
                daemon.start();
            });
            app.awaitRefusal(reason);

            List<String> topics = List.of("unknown-in", "unknown-left", "unknown-right");
            Map<TopicPartition, Offsets> before = site.offsets().of(topics);
            Console refused = Console.at(site.cluster(), "failover", app.name, "--consistent", "--yes");
            assertThat(refused.exitCode()).as(refused.toString()).isEqualTo(Mode.REFUSED);
            assertThat(refused.err()).contains(reason, "Upgrade kmirrord");
            assertThat(site.offsets().of(topics)).isEqualTo(before);

            succeeds("failover", app.name, "--yes", "--accept", "TORN_TRANSACTIONS");
            assertThat(List.of(app.committed("left"), app.committed("right"))).containsOnly(5);
        }
    }

    @Test
    @SuppressWarnings("removal") // A group without members has no other way to send offsets to a transaction.
    void theJournalNamesNoUnrelatedApplicationAndMalformedEntriesChangeNothing() {
        try (Application app = new Application("guarded", "");
                Producer<String, String> payroll = Clients.transactional(source.bootstrapServers(), "payroll-app")) {
            app.setWindow(LONG_WINDOW_MS);
            app.awaitRecoveryPoint();
            Records.create(source, "payroll", 1, 2);
            payroll.beginTransaction();
            answer(payroll.send(new ProducerRecord<>("payroll", "k", "v")));
            payroll.sendOffsetsToTransaction(
                    Map.of(new TopicPartition("payroll", 0), new OffsetAndMetadata(1)),
                    new ConsumerGroupMetadata("payroll-group"));
            payroll.commitTransaction();
            app.copy(1);
            app.awaitRecoveryPoint();
            assertThat(Committed.records(site.cluster(), app.journal().topic()))
                    .anyMatch(entry -> entry.value().contains("\"name\":\"guarded\""))
                    .noneMatch(entry -> entry.value().contains("payroll"));

            Map<String, Object> settings = new HashMap<>(site.cluster().client());
            settings.put("client.id", "kmirrord-journal-test");
            try (Producer<byte[], byte[]> writer =
                    new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
                for (String kind : List.of("base", "decision")) {
                    byte[] key = ("1/" + kind + "/" + UUID.randomUUID() + "/0/0/1").getBytes(StandardCharsets.UTF_8);
                    answer(writer.send(new ProducerRecord<>(app.journal().topic(), key, new byte[] {'{', '}'})));
                }
            }
            succeeds("failover", app.name, "--consistent", "--yes");
            assertThat(destination.offset(app.name, app.local("in")))
                    .isEqualTo(AfterStop.offset(app.mirror, app.local("in"), 4));
            assertThat(app.mirror.daemonLogs()).contains("that no daemon wrote");
        }
    }

    /** Returns a key of an internal topic. The zeros at its end are the partition of an offset's key. */
    private static byte[] key(int version, String... names) {
        ByteBuffer key = ByteBuffer.allocate(64).putShort((short) version);
        for (String name : names) {
            key.putShort((short) name.length()).put(name.getBytes(StandardCharsets.US_ASCII));
        }
        return key.array();
    }

    /** Writes a record as a later Kafka version might, and returns the text with which a rejection describes it. */
    private static String writeVersion99(KafkaCluster cluster, String topic, byte[] key) {
        Map<String, Object> settings = new HashMap<>(cluster.client());
        // Brokers accept writes to internal topics only from this client id.
        settings.putAll(Map.of("client.id", "__admin_client", "enable.idempotence", false));
        try (Producer<byte[], byte[]> producer =
                new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            long offset = answer(producer.send(new ProducerRecord<>(topic, 0, key, new byte[] {0, 99})))
                    .offset();
            return "offset " + offset + " of partition " + topic + "-0 cannot be decoded: it has value version 99";
        }
    }

    @Test
    void theJournalIsBoundedClosedAndFollowsTheSourceUntilItIsDisabled() {
        try (Application app = new Application("kept", "");
                Producer<String, String> stranger = Clients.plain(site.cluster().bootstrapServers(), "all")) {
            app.awaitRecoveryPoint();
            Await.until(
                    "the journal is trimmed",
                    () -> site.offsets().require(app.journal()).logStart() > 0);
            assertThatThrownBy(() -> Clients.send(stranger, app.journal().topic(), 0, "stray"))
                    .hasMessageContaining("journal");

            // Moves the leaders of the internal topics, too.
            source.brokers().get(0).restart();
            answer(app.mirror
                    .sourceOffsets()
                    .admin()
                    .createPartitions(Map.of("kept-in", NewPartitions.increaseTo(2)))
                    .all());
            Records.create(source, "kept-new", 1, 2);
            Await.until(
                    "the new partitions are mirrored",
                    () -> site.offsets().of(List.of("kept-in", "kept-new")).size() == 3);
            app.copy(2);
            app.awaitRecoveryPoint();

            succeeds("config", app.name, "--set", "consistent.failover=false");
            Await.until("the journal is deleted", () -> !exists(app.journal()));
            assertThat(app.plan().exitCode()).isEqualTo(Mode.REFUSED);
        }
    }
}
