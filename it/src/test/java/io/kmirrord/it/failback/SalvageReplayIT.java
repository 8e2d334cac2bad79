// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failback;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Committed;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.it.fixture.TopicSettings;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.JavaCommand;
import io.kmirrord.testkit.process.SupervisedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** {@code mirrorctl salvage replay} after one failback of a mirror with a prefix. The last test reverses the roles. */
@Tag("failback")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class SalvageReplayIT {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final String REPLAY = "--cluster west salvage replay east --peer east";
    private static final int BULK = 12_000;
    private static final int LARGE = 1_000;
    private static final long OLD_MS =
            System.currentTimeMillis() - Duration.ofDays(30).toMillis();

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static KafkaCluster west;
    private static KafkaCluster east;
    private static Map<String, String> environment;

    @BeforeAll
    static void loseRecordsAndFailBack() throws Exception {
        List<Site> sites = CLUSTERS.both(
                () -> CLUSTERS.manage(Site.start(CLUSTERS, "west", KafkaCluster.builder())),
                () -> CLUSTERS.manage(Site.start(CLUSTERS, "east", KafkaCluster.builder())),
                List::of);
        west = sites.get(0).cluster();
        east = sites.get(1).cluster();
        sites.get(0).daemons().profiles().write("east", Map.of("bootstrap.servers", east.bootstrapServers()));
        sites.get(1).daemons().profiles().write("west", Map.of("bootstrap.servers", west.bootstrapServers()));
        environment = Map.of(
                "MIRRORCTL_CLUSTERS",
                Files.writeString(
                                CLUSTERS.dir().resolve("clusters.properties"),
                                "west.bootstrap.servers=" + west.bootstrapServers() + "\neast.bootstrap.servers="
                                        + east.bootstrapServers() + "\n")
                        .toString());
        List<String> topics = List.of("old", "bulk", "table", "whole", "plain", "late", "txn", "large");
        for (String topic : topics) {
            Records.create(
                    west,
                    new NewTopic(topic, topic.equals("large") ? 2 : 1, (short) 1)
                            .configs(Map.of("cleanup.policy", topic.equals("table") ? "compact" : "delete")));
            write(west, topic, "common", 2);
        }
        Records.write(west, new TopicPartition("large", 1), 1, "common");
        run(
                ExitCode.OK,
                "--cluster east create west --source west --set topic.prefix=w- --topics w-"
                        + String.join(",w-", topics)
                        + " --set consistent.failover=false --set failover.offset.gap=0 --check");
        run(ExitCode.OK, "--cluster east start west");
        topics.forEach(topic -> awaitEnd("w-" + topic, 2));
        UnevenSites.eventually(
                () -> assertThat(Committed.records(east, "w-large")).hasSize(3));
        run(ExitCode.OK, "--cluster east failover west --topics w-plain --drill --yes");
        write(east, "w-plain", "test", 1);
        run(ExitCode.OK, "--cluster east end-drill west --yes");
        pauseWithinTransactions();
        List.of("table", "whole", "plain", "late").forEach(topic -> write(west, topic, "lost", 2));
        Records.write(west, first("bulk"), BULK, 1_000);
        Records.write(west, new TopicPartition("large", 1), LARGE, 100_000);
        Records.write(
                west,
                List.of(new ProducerRecord<byte[], byte[]>(
                        "old",
                        0,
                        OLD_MS,
                        Utils.utf8("key"),
                        null,
                        List.of(new RecordHeader("trace", Utils.utf8("7"))))));
        run(ExitCode.OK, "--cluster east failover west --yes");
        write(east, "w-whole", "after", 30);
        expire("w-whole", 20);
        String loss = run(ExitCode.OK, "--cluster east plan failback west -o json")
                .json()
                .at("/details/records to truncate")
                .asText();
        assertThat(run(
                                ExitCode.OK,
                                "--cluster east failback west --yes --active east --overwrite-local --confirm-loss "
                                        + loss)
                        .out())
                .contains("`mirrorctl " + REPLAY + "`");
    }

    private static void pauseWithinTransactions() throws Exception {
        try (Producer<String, String> torn = transactional("torn");
                Producer<String, String> marker = transactional("marker")) {
            begin(torn, "torn at 2");
            begin(marker, "marker at 3");
            awaitEnd("w-txn", 4);
            run(ExitCode.OK, "--cluster east pause west");
            torn.send(new ProducerRecord<>("txn", "torn at 4")).get();
            torn.commitTransaction();
            marker.commitTransaction();
            begin(marker, "aborted");
            marker.abortTransaction();
            begin(torn, "committed");
            torn.commitTransaction();
            await().atMost(SOON).until(() -> end(west, "txn") == 11);
        }
    }

    private static Producer<String, String> transactional(String id) {
        Producer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", west.bootstrapServers(), "transactional.id", id),
                new StringSerializer(),
                new StringSerializer());
        producer.initTransactions();
        return producer;
    }

    private static void begin(Producer<String, String> producer, String value) throws Exception {
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("txn", value)).get();
    }

    @Test
    void tornTransactionsAreReportedAndOnlyWholeOnesReplayed() throws IOException {
        assertThat(replay(ExitCode.OK, "txn --dry-run").path("replayed").asLong())
                .isOne();
        assertThat(end(east, "w-txn.recovered")).isNegative();

        JsonNode report = replay(ExitCode.OK, "txn");

        assertThat(values(east, "w-txn.recovered")).containsExactly("committed");
        assertThat(report.at("/salvages/0/aborted").asLong()).isOne();
        assertThat(report.path("transactions"))
                .map(one -> one.path("kind").asText() + " " + one.path("firstOffset") + " " + one.path("lastOffset"))
                .containsExactlyInAnyOrder("TORN 2 4", "TORN 3 3");
        assertThat(replay(ExitCode.OK, "txn").path("transactions")).isEqualTo(report.path("transactions"));
    }

    @Test
    void anOldTombstoneIsKeptAsItWasButNotSentWhereItWouldExpire() throws IOException {
        assertThat(replay(ExitCode.PARTIAL, "old --to-original").toString()).contains("retention.ms=");
        replay(ExitCode.OK, "old");
        try (TopicSettings settings = new TopicSettings(east)) {
            assertThat(settings.own("w-old.recovered"))
                    .containsEntry("retention.ms", "-1")
                    .containsEntry("message.timestamp.before.max.ms", Long.toString(Long.MAX_VALUE));
        }

        assertThat(read(east, "w-old.recovered")).singleElement().satisfies(record -> {
            assertThat(record.key()).isEqualTo("key");
            assertThat(record.value()).isNull();
            assertThat(record.timestamp()).isEqualTo(OLD_MS);
            assertThat(record.headers())
                    .map(header -> header.key() + "=" + Utils.utf8(header.value()))
                    .startsWith("trace=7")
                    .contains("kmirrord.origin.topic=old", "kmirrord.origin.offset=2");
        });
    }

    @Test
    void theOriginalTopicGetsItsRecordsOnceUnlessItIsCompacted() throws Exception {
        assertThat(replay(ExitCode.PARTIAL, "plain,table --to-original").toString())
                .contains("w-table is compacted");
        assertThat(values(east, "w-table")).containsExactly("common0", "common1");
        assertThat(values(east, "w-plain")).containsExactly("common0", "common1", "lost0", "lost1");

        await().atMost(SOON).until(() -> end(west, "plain") == end(east, "w-plain"));
        expire("w-plain", end(east, "w-plain"));
        assertThat(replay(ExitCode.OK, "plain --to-original")
                        .at("/salvages/0/alreadyReplayed")
                        .asLong())
                .isEqualTo(2);
        assertThat(values(east, "w-plain")).isEmpty();
    }

    @Test
    void aWholeLogIsReplayedFromLmoWhileADamagedFileIsNamed() throws IOException {
        assertThat(run(ExitCode.OK, "--cluster west salvage list east --topics whole")
                        .out())
                .contains("FULL_COPY");
        Path file = Path.of(run(ExitCode.OK, "--cluster west salvage list east --topics table -o json")
                .json()
                .at("/salvages/0/path")
                .asText());
        byte[] intact = Files.readAllBytes(file);
        byte[] damaged = intact.clone();
        damaged[damaged.length - 2] ^= 1;
        Files.write(file, damaged);
        try {
            assertThat(replay(ExitCode.PARTIAL, "table,whole").toString()).contains(file + " is damaged");
        } finally {
            Files.write(file, intact);
        }
        assertThat(end(east, "w-table.recovered")).isNegative();
        assertThat(values(east, "w-whole.recovered")).containsExactly("lost0", "lost1");

        String prune = "--cluster west salvage prune east --older-than 1ms --dry-run";
        assertThat(run(ExitCode.OK, prune).out()).containsPattern("skipped .*whole-0/");
        Matcher rest = Pattern.compile("has 2 records before its LMO[^`]*`mirrorctl ([^`]*)`")
                .matcher(run(ExitCode.OK, REPLAY + " --topics whole").out());
        assertThat(rest.find()).isTrue();
        run(ExitCode.OK, rest.group(1));
        assertThat(values(east, "w-whole.recovered")).containsExactly("lost0", "lost1", "common0", "common1");
        assertThat(run(ExitCode.OK, prune).out()).containsPattern("whole-0/.*WOULD_DELETE");
    }

    @Test
    void aSalvageOfTwiceTheHeapReturnsToItsPartitionWithProgress() throws Exception {
        // A pipe gets one line of progress in five seconds.
        limitReplays(5_000_000.0);
        Path log = CLUSTERS.dir().resolve("large.log");
        JavaCommand command = new JavaCommand("large", "io.kmirrord.cli.Mirrorctl", JavaCommand.ownClassPath())
                .jvmOptions(List.of("-Xmx48m", "-XX:+UseSerialGC"))
                .environment(environment)
                .arguments(List.of((REPLAY + " --topics large --to-original").split(" ", -1)));
        try (SupervisedProcess process = SupervisedProcess.start(command.build(CLUSTERS.dir(), log))) {
            assertThat(process.awaitExit(SOON)).isTrue();
            assertThat(process.exitCode()).as(Files.readString(log)).hasValue(0);
        } finally {
            limitReplays(null);
        }

        assertThat(log).content().containsPattern("\\(1 of 1\\): .*[0-9]+%");
        assertThat(Committed.records(east, "w-large").stream()
                        .collect(Collectors.groupingBy(ConsumerRecord::partition, Collectors.counting())))
                .isEqualTo(Map.of(0, 2L, 1, 1L + LARGE));
    }

    @Test
    void aConcurrentRunIsRejectedAndAKilledOneContinued() throws Exception {
        limitReplays(20_000.0);
        JavaCommand command = new JavaCommand("replay", "io.kmirrord.cli.Mirrorctl", JavaCommand.ownClassPath())
                .environment(environment)
                .arguments(List.of((REPLAY + " --topics bulk").split(" ", -1)));
        try (SupervisedProcess process = SupervisedProcess.start(
                command.build(CLUSTERS.dir(), CLUSTERS.dir().resolve("replay.log")))) {
            await().atMost(SOON).pollInterval(Duration.ofMillis(500)).until(() -> end(east, "w-bulk.recovered") > 0);
            assertThat(replay(ExitCode.PARTIAL, "bulk").toString()).contains("another run");
            process.kill();
        } finally {
            limitReplays(null);
        }

        assertThat(replay(ExitCode.OK, "bulk").path("replayed").asLong()).isStrictlyBetween(0L, (long) BULK);

        assertThat(read(east, "w-bulk.recovered").stream()
                        .map(record -> Long.valueOf(Utils.utf8(record.headers()
                                .lastHeader("kmirrord.origin.offset")
                                .value())))
                        .toList())
                .isEqualTo(LongStream.range(2, 2 + BULK).boxed().toList());
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void afterSwitchingBackRecordsAreReplayedLocallyButNotThoseOfADrill() throws IOException {
        run(ExitCode.OK, "--cluster west failover east --topics late --yes");
        run(ExitCode.OK, "--cluster west failback east --topics late --yes --active west");

        assertThat(run(ExitCode.OK, REPLAY + " --topics late").out())
                .contains("replayed 2 records", "late.recovered on west");
        assertThat(values(west, "late.recovered")).containsExactly("lost0", "lost1");
        assertThat(run(ExitCode.OK, "--cluster east salvage replay west --peer west")
                        .out())
                .contains("found no salvage of a failback", "left out 1 salvage");

        String table = run(ExitCode.OK, "--cluster west salvage list east --topics table -o json")
                .json()
                .at("/salvages/0/id")
                .asText();
        assertThat(run(ExitCode.OK, "--cluster west salvage prune east --older-than 1ms")
                        .out())
                .containsPattern("skipped .*" + table);
        run(ExitCode.OK, "--cluster west salvage prune east " + table);
        assertThat(replay(ExitCode.PARTIAL, "late,table").path("unlistedPartitions"))
                .map(JsonNode::asText)
                .containsExactly("table-0");
    }

    private static Console run(int exitCode, String line) {
        Console run = Console.in(environment, line.split(" ", -1));
        assertThat(run.exitCode()).as(line + "\n" + run.out() + run.err()).isEqualTo(exitCode);
        return run;
    }

    private static JsonNode replay(int exitCode, String topics) throws IOException {
        return run(exitCode, REPLAY + " -o json --topics " + topics).json();
    }

    private static TopicPartition first(String topic) {
        return new TopicPartition(topic, 0);
    }

    private static void write(KafkaCluster cluster, String topic, String text, int count) {
        Records.write(
                cluster,
                IntStream.range(0, count)
                        .mapToObj(number ->
                                new ProducerRecord<>(topic, 0, Utils.utf8(text + number), Utils.utf8(text + number)))
                        .toList());
    }

    private static void expire(String topic, long below) throws Exception {
        try (Admin admin = east.admin()) {
            admin.deleteRecords(Map.of(first(topic), RecordsToDelete.beforeOffset(below)))
                    .all()
                    .get();
        }
    }

    private static void limitReplays(@Nullable Double bytesPerSecond) throws Exception {
        try (Admin admin = east.admin()) {
            admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
                            new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, "kmirrord-replay")),
                            List.of(new ClientQuotaAlteration.Op("producer_byte_rate", bytesPerSecond)))))
                    .all()
                    .get();
        }
    }

    private static KafkaConsumer<String, String> consumer(KafkaCluster cluster) {
        return new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        cluster.bootstrapServers(),
                        "allow.auto.create.topics",
                        false,
                        "auto.offset.reset",
                        "earliest"),
                new StringDeserializer(),
                new StringDeserializer());
    }

    /** Returns -1 for a missing topic. */
    private static long end(KafkaCluster cluster, String topic) {
        try (KafkaConsumer<String, String> consumer = consumer(cluster)) {
            return consumer.partitionsFor(topic).isEmpty()
                    ? -1
                    : consumer.endOffsets(List.of(first(topic))).getOrDefault(first(topic), -1L);
        }
    }

    private static void awaitEnd(String topic, long offset) {
        await().atMost(SOON).until(() -> end(east, topic) == offset);
    }

    private static List<ConsumerRecord<String, String>> read(KafkaCluster cluster, String topic) {
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        long end = end(cluster, topic);
        try (KafkaConsumer<String, String> consumer = consumer(cluster)) {
            consumer.assign(List.of(first(topic)));
            await().atMost(SOON).until(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(records::add);
                return consumer.position(first(topic)) >= end;
            });
        }
        return records;
    }

    private static List<String> values(KafkaCluster cluster, String topic) {
        return read(cluster, topic).stream().map(ConsumerRecord::value).toList();
    }
}
