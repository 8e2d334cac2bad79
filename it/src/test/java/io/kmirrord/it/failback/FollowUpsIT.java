// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failback;

import static io.kmirrord.it.failback.UnevenSites.awaitEnd;
import static io.kmirrord.it.failback.UnevenSites.eventually;
import static io.kmirrord.it.failback.UnevenSites.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.it.fixture.TopicChanges;
import io.kmirrord.testkit.junit.Clusters;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An operator does not replay the first failback's salvages, and extends its deadline. The tests build on each other. */
@Tag("failback")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class FollowUpsIT {
    private static final String REPLAY = "west salvage replay east --peer east";
    private static final List<String> DESCRIBES = List.of("east describe west", "west describe east");

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static UnevenSites sites;
    private static TopicPartition orders;

    @BeforeAll
    static void tearATransactionAndFailBack() throws Exception {
        sites = UnevenSites.start(CLUSTERS);
        orders = sites.create("t-orders", Map.of(), 1, 2);
        TopicPartition stock = sites.create("t-stock", Map.of(), 2, 3);
        sites.create("t-payments", Map.of(), 3, 1);
        TopicPartition table =
                sites.create("t-table", Map.of("cleanup.policy", "compact", "max.compaction.lag.ms", "3600000"), 1, 2);
        write(sites.west(), table, 59, "key");
        sites.run(
                ExitCode.OK,
                "east create west --source west --topics t-[a-z]+ --set replication.factor=1 --set consistent.failover=false");
        sites.run(ExitCode.OK, "east start west");
        try (Producer<String, String> producer =
                Clients.transactional(sites.west().cluster().bootstrapServers(), "shop")) {
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("t-orders", "torn", "")).get();
            producer.send(new ProducerRecord<>("t-stock", "torn", "")).get();
            List.of(orders, stock, table).forEach(partition -> awaitEnd(sites.east(), partition, 1));
            sites.run(ExitCode.OK, "east pause west");
            producer.send(new ProducerRecord<>("t-payments", "torn", "")).get();
            producer.commitTransaction();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("t-payments", "whole", "")).get();
            producer.commitTransaction();
        }
        awaitEnd(sites.west(), new TopicPartition("t-payments", 0), 4);
        sites.run(ExitCode.OK, "east failover west --yes");
        new TopicChanges(sites.east().offsets().admin())
                .set(
                        "t-table",
                        Map.of(
                                "delete.retention.ms",
                                "691200000",
                                "min.cleanable.dirty.ratio",
                                "1",
                                "max.compaction.lag.ms",
                                Long.toString(Long.MAX_VALUE)));

        sites.run(ExitCode.OK, "east failback west --yes --active east --confirm-loss 6");
    }

    private static String text(String line) {
        return sites.output(line).replaceAll("\\s+", " ");
    }

    private static void awaitRestored(Site active) {
        ConfigResource table = new ConfigResource(ConfigResource.Type.TOPIC, "t-table");
        eventually(() -> assertThat(active.offsets()
                        .admin()
                        .describeConfigs(List.of(table))
                        .all()
                        .get()
                        .values())
                .flatExtracting(Config::entries)
                .extracting(entry -> entry.name() + "=" + entry.value())
                .contains("max.compaction.lag.ms=3600000", "delete.retention.ms=86400000")
                .doesNotContain("min.cleanable.dirty.ratio=1.0"));
    }

    private static List<String> keys(String topic) {
        List<String> keys = new ArrayList<>();
        Tables.read(sites.east(), new TopicPartition(topic, 0), record -> keys.add(record.key()));
        return keys;
    }

    @Test
    @Order(1)
    void bothClustersShowTheSalvages() {
        for (String describe : DESCRIBES) {
            eventually(() -> assertThat(text(describe))
                    .contains("up to 6 records in 3 salvages", "`mirrorctl --cluster " + REPLAY + "`"));
        }
        assertThat(sites.run(ExitCode.OK, "west salvage prune east --older-than 1ms"))
                .contains("skipped t-orders-0/");
        assertThat(sites.run(ExitCode.OK, "west salvage list east")).containsPattern("t-orders-0/\\S+ +FAILBACK");
    }

    @Test
    @Order(2)
    void theSwitchBackTakesNoRaisedConfigIntoProduction() {
        sites.run(ExitCode.OK, "west switchover east --yes");
        awaitRestored(sites.west());
    }

    @Test
    @Order(3)
    void aReplayAfterTheSecondFailbackLeadsToTheFirstOnesRecords() throws Exception {
        sites.run(ExitCode.OK, "east pause west");
        write(sites.west(), orders, 59, "second");
        sites.run(ExitCode.OK, "east failover west --yes");
        sites.run(ExitCode.OK, "east failback west --yes --active east --confirm-loss 1");

        String report = sites.run(ExitCode.OK, REPLAY);
        assertThat(report).contains("replayed 1 record").doesNotContain("drills or other");
        Matcher earlier = Pattern.compile("`mirrorctl --cluster (west salvage replay [^`]*)`")
                .matcher(report);
        assertThat(earlier.find()).as(report).isTrue();
        String first = sites.run(ExitCode.OK, earlier.group(1));
        System.out.println(report + first);
        assertThat(first)
                .containsPattern("TORN +t-orders-0")
                .containsPattern("TORN +t-stock-0")
                .containsPattern("OTHER_PART +t-payments-0 +\\d+ +0 +0 +1\\R")
                .contains("may also have written to t-table-0");
        assertThat(keys("t-payments.recovered")).containsExactly("torn", "whole");
        DESCRIBES.forEach(describe -> assertThat(text(describe)).doesNotContain("salvage replay"));
    }

    @Test
    @Order(4)
    void aReplaySaysThatItsTargetWasDeletedAndHowToRepeatIt() throws Exception {
        sites.east()
                .offsets()
                .admin()
                .deleteTopics(List.of("t-orders.recovered"))
                .all()
                .get();
        eventually(() -> assertThat(sites.run(ExitCode.OK, REPLAY))
                .contains("TARGET_DELETED", "t-orders.recovered on east has been deleted"));
        Matcher receipt = Pattern.compile("delete (\\S+\\.replayed) and repeat").matcher(sites.output(REPLAY));
        assertThat(receipt.find()).isTrue();
        Files.delete(Path.of(receipt.group(1)));
        sites.run(ExitCode.OK, REPLAY);
        assertThat(keys("t-orders.recovered")).containsExactly("second");

        new TopicChanges(sites.east().offsets().admin()).deleteBefore(new TopicPartition("t-orders.recovered", 0), 1);
        assertThat(sites.run(ExitCode.OK, REPLAY)).contains("TARGET_DELETED", "has deleted replayed records");
        sites.run(ExitCode.OK, "west salvage prune east --older-than 1ms");
        assertThat(sites.run(ExitCode.OK, "west salvage list east")).contains("no salvages");
    }

    @Test
    @Order(5)
    void theConfigsOfTheFirstFailoverAreRestoredAfterTheSecondToo() {
        awaitRestored(sites.east());
        sites.run(ExitCode.OK, "west sync east");
        System.out.println(sites.output("west describe east --all"));
        sites.run(ExitCode.OK, "west plan switchover east");
    }
}
