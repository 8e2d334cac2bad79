// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failback;

import static io.kmirrord.it.failback.UnevenSites.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.Places;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.TopicChanges;
import io.kmirrord.testkit.junit.Clusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** East is lost under load while one of its three mirrors is in a drill. The standby, west, then lacks one of its three brokers. */
@Tag("failback")
final class DisasterDuringDrillIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static final List<String> TOPICS = List.of("orders", "payments", "table");
    private static final TopicPartition TABLE = new TopicPartition("table", 0);

    private static UnevenSites sites;
    /** By value, the records that were acknowledged, and committed if they are transactional. */
    private final Map<String, RecordMetadata> owed = new ConcurrentHashMap<>();

    private final AtomicBoolean lost = new AtomicBoolean();

    @BeforeAll
    static void start() throws Exception {
        sites = UnevenSites.start(CLUSTERS);
        for (String topic : TOPICS) {
            Records.create(
                    sites.east().cluster(),
                    new NewTopic(topic, 1, (short) 1)
                            .configs(topic.equals("table") ? UnevenSites.COMPACTED : Map.of()));
        }
        // East's cleaner must not pass the records that its failback truncates.
        new TopicChanges(sites.east().offsets().admin()).set("table", Map.of("segment.ms", "1200000"));
        for (String topic : TOPICS) {
            sites.run(
                    ExitCode.OK,
                    "west create " + topic
                            + " --source east --set replication.factor=3 --set topic.config.segment.ms=60000 --set groups.sync.interval.ms=1000"
                            + " --set consistent.failover=false");
            sites.run(ExitCode.OK, "west start " + topic + " --topics " + topic);
        }
    }

    private static Map<String, RecordMetadata> send(
            Producer<String, String> producer, String prefix, List<String> topics) throws Exception {
        Map<String, RecordMetadata> sent = new HashMap<>();
        for (String topic : topics) {
            sent.put(
                    prefix + topic,
                    producer.send(new ProducerRecord<>(topic, prefix, prefix + topic))
                            .get());
        }
        return sent;
    }

    /** Writes until east is lost. Every third transaction is aborted. */
    private void load(Producer<String, String> producer, boolean transactional) {
        try {
            for (int round = 0; !lost.get(); round++) {
                if (!transactional) {
                    owed.putAll(send(producer, "plain" + round, TOPICS));
                    continue;
                }
                producer.beginTransaction();
                Map<String, RecordMetadata> sent =
                        send(producer, (round % 3 == 2 ? "aborted" : "committed") + round, TOPICS);
                if (round % 3 == 2) {
                    producer.abortTransaction();
                } else {
                    producer.commitTransaction();
                    owed.putAll(sent);
                }
            }
        } catch (Exception e) {
            if (!lost.get()) {
                throw new AssertionError("the load failed before the disaster", e);
            }
        }
    }

    private void drill(Places groups) throws Exception {
        sites.run(ExitCode.OK, "west failover table --drill --yes");
        try (Producer<String, String> test =
                Clients.idempotent(sites.west().cluster().bootstrapServers())) {
            test.send(new ProducerRecord<>("table", 0, "first0", "test overwrites"))
                    .get();
            test.send(new ProducerRecord<>(
                            "table", 0, System.currentTimeMillis() + 120_000, "test", "test closes the segment"))
                    .get();
        }
        groups.commit("reader", TABLE, sites.west().offsets().require(TABLE).highWatermark());
        groups.commit("newcomer", TABLE, 7);
        for (List<Integer> replicas : List.of(List.of(2, 3), List.of(1, 2, 3))) {
            groups.admin()
                    .alterPartitionReassignments(Map.of(TABLE, Optional.of(new NewPartitionReassignment(replicas))))
                    .all()
                    .get();
            sites.awaitInSync(TABLE, replicas.toArray(Integer[]::new));
        }
        sites.west().cluster().node(3).stop();
    }

    private void loseEastDuringADrill(Places groups) throws Exception {
        String east = sites.east().cluster().bootstrapServers();
        Producer<String, String> plain = Clients.producer(east, "linger.ms", 100);
        Producer<String, String> transactional = Clients.producer(east, "linger.ms", 100, "transactional.id", "load");
        ExecutorService threads = Executors.newFixedThreadPool(2);
        try (Places source = new Places(sites.east().cluster());
                Producer<String, String> torn = Clients.transactional(east, "torn", 600_000)) {
            transactional.initTransactions();
            for (int round = 0; round < 10; round++) {
                owed.putAll(send(plain, "first" + round, TOPICS));
            }
            torn.beginTransaction();
            Map<String, RecordMetadata> open = send(torn, "torn", List.of("table"));
            source.commit("reader", TABLE, new OffsetAndMetadata(4, "line\nbreak"));
            UnevenSites.awaitEnd(sites.west(), TABLE, 11);
            eventually(() -> assertThat(groups.offset("reader", TABLE)).isEqualTo(4));
            List<Future<?>> loads =
                    List.of(threads.submit(() -> load(plain, false)), threads.submit(() -> load(transactional, true)));
            drill(groups);
            torn.commitTransaction();
            owed.putAll(open);
            lost.set(true);
            sites.east().cluster().node(1).kill();
            threads.shutdownNow();
            for (Future<?> load : loads) {
                load.get();
            }
        } finally {
            threads.shutdownNow();
            plain.close(Duration.ZERO);
            transactional.close(Duration.ZERO);
        }
    }

    /** Returns the printed commands with a verb, without {@code mirrorctl --cluster}. */
    private static List<String> printed(String output, String verb) {
        return Pattern.compile("mirrorctl --cluster (\\w+ " + verb + " [^`\\n]*)")
                .matcher(output)
                .results()
                .map(command -> command.group(1))
                .distinct()
                .toList();
    }

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void thePrintedCommandsAccountForEveryRecord() throws Exception {
        String failover;
        try (Places groups = new Places(sites.west().cluster())) {
            loseEastDuringADrill(groups);
            List<String> ends = printed(sites.run(ExitCode.OK, "west plan failover --source east"), "end-drill");
            assertThat(ends).containsExactly("west end-drill table");
            String ended = sites.run(ExitCode.OK, ends.get(0) + " --yes");
            failover = sites.run(ExitCode.OK, "west failover --source east --yes");
            System.out.println(ended + failover);
            assertThat(ended).doesNotContain("groups may keep");
            assertThat(groups.all("newcomer")).isEmpty();
            assertThat(groups.of("reader", TABLE)).isEqualTo(new OffsetAndMetadata(4, "line\nbreak"));
        }
        try (Producer<String, String> moved =
                Clients.idempotent(sites.west().cluster().bootstrapServers())) {
            owed.putAll(send(moved, "moved", TOPICS));
        }
        sites.east().cluster().node(1).start();
        List<JsonNode> named = new ArrayList<>();
        assertThat(printed(failover, "plan failback")).hasSize(3);
        // Its abort markers would otherwise change the number of records between a plan and its failback.
        Clients.transactional(sites.east().cluster().bootstrapServers(), "load").close();
        for (String plan : printed(failover, "plan failback")) {
            Matcher options = Pattern.compile("run failback with( .*) for the same topics")
                    .matcher(sites.run(ExitCode.OK, plan).replaceAll("\\s+", " "));
            String failback = sites.run(
                    ExitCode.OK, plan.replace("plan ", "") + " --yes" + (options.find() ? options.group(1) : ""));
            for (String replay : printed(failback, "salvage replay")) {
                new ObjectMapper()
                        .readTree(sites.run(ExitCode.OK, replay + " -o json"))
                        .path("transactions")
                        .forEach(named::add);
            }
        }
        requireAccounted(named);
    }

    private void requireAccounted(List<JsonNode> named) throws Exception {
        Set<String> existing =
                sites.west().offsets().admin().listTopics().names().get();
        assertThat(existing).contains("table.recovered");
        List<String> values = new ArrayList<>();
        TOPICS.stream()
                .flatMap(topic -> Stream.of(topic, topic + ".recovered"))
                .filter(existing::contains)
                .forEach(topic ->
                        Tables.read(sites.west(), new TopicPartition(topic, 0), record -> values.add(record.value())));
        assertThat(values)
                .doesNotHaveDuplicates()
                .contains("first0table")
                .noneMatch(value -> value.startsWith("test") || value.startsWith("aborted"));
        System.out.println(owed.size() + " records were owed, " + values.size()
                + " were read, and these transactions were named: " + named);
        values.forEach(owed::remove);
        assertThat(owed)
                .containsKey("torntable")
                .allSatisfy((value, record) -> assertThat(named)
                        .as(value)
                        .anyMatch(one -> one.path("topic").asText().equals(record.topic())
                                && one.path("firstOffset").asLong() <= record.offset()
                                && record.offset() <= one.path("lastOffset").asLong()));
        assertThat(owed.keySet()).noneMatch(value -> value.startsWith("plain"));
        eventually(() -> assertThat(Tables.of(sites.east(), TABLE)).isEqualTo(Tables.of(sites.west(), TABLE)));
    }
}
