// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failback;

import static io.kmirrord.it.failback.UnevenSites.awaitEnd;
import static io.kmirrord.it.failback.UnevenSites.eventually;
import static io.kmirrord.it.failback.UnevenSites.write;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.statemachine.decision.EpochBlocks;
import io.kmirrord.testkit.junit.Clusters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An acknowledged record that only a salvage has is replayed once, and not pruned before (I9, I17). The last test stops a broker. */
@Tag("failback")
@Timeout(600)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class OnlyCopyIT {
    private static final String REPLAY = "west salvage replay east --peer east";
    private static final String[] BEFORE = keys("before", 5);
    private static final String[] AFTER = keys("after", 7);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static UnevenSites sites;

    @BeforeAll
    static void start() throws IOException {
        sites = UnevenSites.start(CLUSTERS);
    }

    private static String[] keys(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(number -> prefix + number).toArray(String[]::new);
    }

    private static List<String> recovered(Site site, String topic) {
        List<String> keys = new ArrayList<>();
        Tables.read(site, new TopicPartition(topic + ".recovered", 0), record -> keys.add(record.key()));
        return keys;
    }

    private static JsonNode json(String line) throws IOException {
        return new ObjectMapper().readTree(sites.run(ExitCode.OK, line + " -o json"));
    }

    /** Waits until the inventory has the newest of a topic's salvages. */
    private static JsonNode salvage(String clusterAndMirror, String topic, int count) throws IOException {
        String list = clusterAndMirror.replace(" ", " salvage list ") + " --topics " + topic;
        eventually(() -> assertThat(json(list).path("salvages")).hasSize(count));
        return json(list).path("salvages").path(count - 1);
    }

    private static String pruned(String clusterAndMirror) {
        return sites.run(ExitCode.OK, clusterAndMirror.replace(" ", " salvage prune ") + " --older-than 1ms");
    }

    /** West takes 5 records after the failover, and 7 after it has cancelled the failback. */
    private static void failBackAfterACancellation(String... topics) throws Exception {
        List<TopicPartition> partitions = Stream.of(topics)
                .map(topic -> sites.create(topic, Map.of(), 1, 2, 3))
                .toList();
        sites.run(
                ExitCode.OK,
                "east create west --source west --set replication.factor=1 --set max.cut.records=3 --set failover.offset.gap=0 --topics "
                        + String.join(",", topics));
        sites.run(ExitCode.OK, "east start west");
        for (TopicPartition partition : partitions) {
            write(sites.west(), partition, 0, "common");
            awaitEnd(sites.east(), partition, 1);
        }
        sites.run(ExitCode.OK, "east failover west --yes");
        for (TopicPartition partition : partitions) {
            write(sites.west(), partition, 0, BEFORE);
            write(sites.east(), partition, 0, keys("moved", 20));
        }
        // A file in the place of the mirror's directory fails the salvages, so nothing is truncated.
        Path inTheWay =
                Files.createFile(Files.createDirectories(sites.west().salvage()).resolve("east"));
        sites.run(ExitCode.OK, "east failback west --yes --active east --no-wait --confirm-loss " + 5 * topics.length);
        eventually(() -> assertThat(sites.output("west describe east --failed")).contains("SALVAGE_FAILED"));
        sites.run(ExitCode.OK, "west stop east --yes");
        Files.delete(inTheWay);
        for (TopicPartition partition : partitions) {
            write(sites.west(), partition, 0, AFTER);
        }
        sites.run(ExitCode.OK, "west start east --confirm-cut --confirm-loss " + 12 * topics.length);
    }

    @Test
    @Order(1)
    void recordsThatFollowACancelledFailbackAreReplayed() throws Exception {
        failBackAfterACancellation("orders", "upgraded");
        JsonNode orders = salvage("west east", "orders", 1);
        JsonNode upgraded = salvage("west east", "upgraded", 1);
        assertThat(List.of(
                        orders.path("leaderEpoch"),
                        json("east describe west --all").findValue("stopEpoch")))
                .as("both stops chose the same block of epochs")
                .allMatch(epoch -> epoch.asInt() / EpochBlocks.BLOCK == 1);
        String id = orders.path("id").asText();

        assertThat(sites.run(ExitCode.OK, "west salvage replay east " + id + " --peer east --from-offset 12"))
                .contains("replayed 1 record");
        assertThat(pruned("west east")).contains("nothing to do", id);
        deleteOn(sites.east(), "orders.recovered");
        replayAnotherRecordAt(orders, 7);
        JsonNode report = json(REPLAY + " --topics orders");
        assertThat(report.path("replayed").asInt()).isEqualTo(12);
        assertThat(report.at("/salvages/0/mirrored").asInt()).isZero();
        assertThat(json(REPLAY + " --topics orders").path("replayed").asInt()).isZero();
        assertThat(recovered(sites.east(), "orders"))
                .containsExactlyElementsOf(Stream.of(keys("other", 1), BEFORE, AFTER)
                        .flatMap(Stream::of)
                        .toList());

        // The receipt of 0.7.0, whose run skipped the 7. The owner has deleted its target since.
        Files.writeString(Path.of(upgraded.path("path").asText() + ".replayed"), """
                {"crc32c":%d,"toOriginal":false,"range":{"from":1,"lme":0,"stopEpoch":%d},\
                "stop":{"firstOffsets":{},"complete":true},"records":5,"cluster":"east","target":"upgraded.recovered",\
                "targetId":"AAAAAAAAAAAAAAAAAAAAAg","targetOffset":0,"done":true,"chosen":false}
                """.formatted(
                        upgraded.path("crc32c").asLong(), EpochBlocks.BLOCK));
        assertThat(sites.run(ExitCode.OK, REPLAY)).contains("replayed 7 records");
        assertThat(recovered(sites.east(), "upgraded")).containsExactly(AFTER);
        assertThat(pruned("west east")).contains("DELETED 2");
    }

    /** The other cluster's record at the same offset and leader epoch has the same headers. */
    private static void replayAnotherRecordAt(JsonNode salvage, long offset) {
        UUID id = UUID.fromString(salvage.path("topicId").asText());
        ProducerRecord<byte[], byte[]> record =
                new ProducerRecord<>("orders.recovered", 0, Utils.utf8("other0"), Utils.utf8(""));
        Map.of(
                        "topic.id",
                        new Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits()),
                        "partition",
                        0,
                        "epoch",
                        EpochBlocks.BLOCK,
                        "offset",
                        offset)
                .forEach(
                        (name, value) -> record.headers().add("kmirrord.origin." + name, Utils.utf8(value.toString())));
        Records.create(sites.east().cluster(), record.topic(), 1, 1);
        Records.write(sites.east().cluster(), List.of(record));
    }

    private static void deleteOn(Site site, String topic) throws Exception {
        site.offsets().admin().deleteTopics(List.of(topic)).all().get();
        eventually(() ->
                assertThat(site.offsets().admin().listTopics().names().get()).doesNotContain(topic));
    }

    private static void commit(String key) throws Exception {
        try (Producer<String, String> producer =
                Clients.transactional(sites.east().cluster().bootstrapServers(), "bank")) {
            producer.beginTransaction();
            for (String topic : List.of("one", "two", "credits")) {
                producer.send(new ProducerRecord<>(topic, key, "")).get();
            }
            producer.commitTransaction();
        }
    }

    /** A rewind removes the marker of a transfer that is replicated in part, and the record after it. */
    private static void tearATransfer(String key, long end) throws Exception {
        Instant now = Instant.now();
        eventually(() -> {
            String plan = sites.run(ExitCode.OK, "west plan failover bank --consistent");
            Matcher point = Pattern.compile("recovery point: (\\S+Z)").matcher(plan);
            assertThat(point.find() && Instant.parse(point.group(1)).isAfter(now))
                    .as(plan)
                    .isTrue();
        });
        sites.run(ExitCode.OK, "west pause bank --topics credits");
        commit("torn");
        for (String topic : List.of("one", "two")) {
            TopicPartition partition = new TopicPartition(topic, 0);
            awaitEnd(sites.west(), partition, end - 1);
            write(sites.east(), partition, 60, key);
            awaitEnd(sites.west(), partition, end);
        }
    }

    @Test
    @Order(2)
    void aRewindIsReplayedOnceFromEitherClusterUnlessItIsADrills() throws Exception {
        Stream.of("one", "two", "credits")
                .forEach(topic -> Records.create(sites.east().cluster(), topic, 1, 1));
        commit("first");
        sites.run(
                ExitCode.OK,
                "west create bank --source east --topics one,two,credits --set replication.factor=3 --set consistent.failover=true");
        sites.run(ExitCode.OK, "west start bank");
        tearATransfer("drilled", 5);
        sites.run(ExitCode.OK, "west failover bank --consistent --drill --yes");
        JsonNode drill = salvage("west bank", "one", 1);
        assertThat(drill.path("command").asText()).isEqualTo("failover --drill");
        assertThat(drill.path("replayable").asInt()).isZero();
        assertThat(sites.run(
                        ExitCode.PARTIAL,
                        "west salvage replay bank --peer east "
                                + drill.path("id").asText()))
                .contains("the rewind of a drill");
        sites.run(ExitCode.OK, "west end-drill bank --yes");
        awaitEnd(sites.west(), new TopicPartition("credits", 0), 4);

        sites.west().cluster().node(3).stop();
        tearATransfer("fee", 8);
        sites.run(ExitCode.OK, "west failover bank --consistent --yes");
        String one = salvage("west bank", "one", 3).path("id").asText();
        String two = salvage("west bank", "two", 3).path("id").asText();
        assertThat(pruned("west bank"))
                .contains("skipped " + one + ", " + two, "`mirrorctl --cluster west salvage replay bank`");
        assertThat(sites.output("west describe bank")).containsIgnoringWhitespaces("up to 4 records in 2 salvages");
        assertThat(sites.run(ExitCode.OK, "west salvage replay bank --topics one"))
                .contains("replayed 1 record");
        assertThat(recovered(sites.west(), "one")).containsExactly("fee");
        deleteOn(sites.west(), "one.recovered");

        write(sites.east(), new TopicPartition("one", 0), 60, "late");
        write(sites.east(), new TopicPartition("two", 0), 60, "late");
        Matcher replay = Pattern.compile("`mirrorctl --cluster (east salvage replay [^`]*)`")
                .matcher(sites.run(ExitCode.OK, "west failback bank --yes --active west --confirm-loss 8"));
        assertThat(replay.find()).isTrue();
        assertThat(sites.run(ExitCode.OK, replay.group(1))).contains("replayed 4 records");
        assertThat(recovered(sites.west(), "one")).containsExactly("late");
        assertThat(recovered(sites.west(), "two")).containsExactly("fee", "late");
        deleteOn(sites.west(), "two.recovered");
        assertThat(sites.run(ExitCode.OK, "west salvage replay bank --topics two"))
                .contains("replayed 0 records");
        assertThat(pruned("west bank")).contains("DELETED 2").doesNotContain("skipped");
    }
}
