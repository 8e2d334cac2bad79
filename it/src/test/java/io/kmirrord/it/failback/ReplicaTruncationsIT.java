// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failback;

import static io.kmirrord.it.failback.UnevenSites.COMPACTED;
import static io.kmirrord.it.failback.UnevenSites.awaitEnd;
import static io.kmirrord.it.failback.UnevenSites.eventually;
import static io.kmirrord.it.failback.UnevenSites.offsets;
import static io.kmirrord.it.failback.UnevenSites.producer;
import static io.kmirrord.it.failback.UnevenSites.record;
import static io.kmirrord.it.failback.UnevenSites.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.LogBytes;
import io.kmirrord.it.fixture.Metrics;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.TopicChanges;
import io.kmirrord.testkit.junit.Clusters;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Truncations on three replicas whose cleaners differ, or that are being reassigned. */
@Tag("failback")
final class ReplicaTruncationsIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static UnevenSites sites;

    @BeforeAll
    static void start() throws Exception {
        sites = UnevenSites.start(CLUSTERS);
        // Only broker 2 compacts.
        for (int broker : List.of(1, 3)) {
            configure(broker, "log.cleaner.min.compaction.lag.ms", "86400000");
        }
    }

    private static void configure(int broker, String key, String value) throws Exception {
        sites.west()
                .offsets()
                .admin()
                .incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(broker)),
                        List.of(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET))))
                .all()
                .get();
    }

    private static void failOverAt(TopicPartition partition, long end) {
        sites.run(
                ExitCode.OK,
                "east create " + partition.topic()
                        + " --source west --set replication.factor=1 --set failover.offset.gap=0");
        sites.run(ExitCode.OK, "east start " + partition.topic() + " --topics " + partition.topic());
        awaitEnd(sites.east(), partition, end);
        sites.run(ExitCode.OK, "east failover " + partition.topic() + " --yes");
    }

    /** Returns the name of the reverse mirror. */
    private static String failBack(int exitCode, TopicPartition partition, int loss) {
        Matcher created = Pattern.compile("created mirror (\\S+)")
                .matcher(sites.run(
                        exitCode,
                        "east failback " + partition.topic() + " --yes --active east --confirm-loss " + loss));
        assertThat(created.find()).isTrue();
        return created.group(1);
    }

    @Test
    void aChangelogOf200MegabytesThatLostATransactionCostsOnlyTheDifference() throws Exception {
        // Minute 60 is now, so the transaction marker does not roll the segment.
        TopicPartition log =
                sites.create("changelog", Map.of("cleanup.policy", "compact", "segment.ms", "1800000"), 1, 2, 3);
        write(sites.west(), log, 0, "old", "old");
        write(sites.west(), log, 60, "rolls the segment");
        eventually(() -> assertThat(offsets(sites.west(), 2, log)).containsExactly(1L, 2L));
        try (KafkaProducer<String, String> producer = producer(sites.west(), "all")) {
            String value = "x".repeat(500_000);
            for (int key = 0; key < 400; key++) {
                producer.send(record(log, 60, "key-" + key, value)).get();
            }
        }
        failOverAt(log, 403);
        Map<String, Object> configs = new HashMap<>(sites.west().cluster().client());
        configs.put("transactional.id", "application");
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(configs, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            for (int key = 0; key < 100; key++) {
                producer.send(record(log, 60, "key-" + key, "lost")).get();
            }
            producer.commitTransaction();
        }
        awaitEnd(sites.west(), log, 504);
        write(
                sites.east(),
                log,
                60,
                IntStream.range(0, 50).mapToObj(key -> "key-" + key).toArray(String[]::new));

        assertThat(sites.run(ExitCode.OK, "east plan failback changelog")).doesNotContain("scratch", "not checked");
        String reverse = failBack(ExitCode.OK, log, 101);
        // A repeated command finds the truncation in the partition's state.
        assertThat(sites.run(ExitCode.OK, "east failback changelog --yes"))
                .contains("Compacted topics were truncated. Run `mirrorctl --cluster west verify " + reverse + "`");
        awaitEnd(sites.west(), log, 453);
        long difference = LogBytes.batches(sites.east().cluster().node(1), log).stream()
                .filter(batch -> batch.header().baseOffset() >= 403)
                .mapToLong(batch -> batch.bytes().remaining())
                .sum();
        double fetched = Metrics.sum(
                sites.west().daemons().byNode().values(), "kmirrord_fetched_bytes_total{mirror=\"" + reverse + "\"}");
        System.out.println("fetched " + fetched + " bytes for a difference of " + difference);
        assertThat(fetched).isBetween(1.0 * difference, 2.0 * difference);
        sites.run(ExitCode.OK, "west verify " + reverse);
    }

    @Test
    void aFollowersCleanerAloneRequiresAReplicationFromScratchAndThePlanSaysSo() throws Exception {
        TopicPartition table = sites.create("table", COMPACTED, 1, 2, 3);
        write(sites.west(), table, 0, "a", "b");
        failOverAt(table, 2);
        write(sites.east(), table, 0, "c");
        write(sites.west(), table, 0, "a");
        write(sites.west(), table, 2, "rolls the segment");
        eventually(() -> assertThat(sites.run(ExitCode.OK, "east plan failback table"))
                .contains("replicate from scratch: table-0 (the log cleaner of broker 2 has reached offset 3"));
        assertThat(offsets(sites.west(), 2, table)).containsExactly(1L, 2L, 3L);

        String failback = "east failback table --yes --active east --confirm-loss 2";
        assertThat(sites.run(ExitCode.REFUSED, failback)).contains("--overwrite-local");
        assertThat(offsets(sites.west(), 1, table)).containsExactly(0L, 1L, 2L, 3L);
        sites.run(ExitCode.OK, failback + " --overwrite-local");
        sites.awaitEqual(table, 1, 2, 3);
    }

    @Test
    void aDrillEndsDuringAThrottledReassignment() throws Exception {
        TopicPartition orders = sites.create("orders", Map.of(), 1, 2);
        for (int batch = 0; batch < 5; batch++) {
            Records.write(sites.west().cluster(), orders, 1, 700_000);
        }
        failOverAt(orders, 5);
        write(sites.east(), orders, 0, "on east");
        String reverse = failBack(ExitCode.OK, orders, 0);
        sites.awaitEqual(orders, 1, 2);
        sites.run(ExitCode.OK, "west failover " + reverse + " --drill --yes");
        write(sites.west(), orders, 0, "1", "2", "3", "4", "5");
        write(sites.east(), orders, 0, "during the drill");
        Admin admin = sites.west().offsets().admin();
        configure(3, "follower.replication.throttled.rate", "1");
        new TopicChanges(admin).set("orders", Map.of("follower.replication.throttled.replicas", "0:3"));
        admin.alterPartitionReassignments(Map.of(orders, Optional.of(new NewPartitionReassignment(List.of(1, 2, 3)))))
                .all()
                .get();
        eventually(() -> assertThat(offsets(sites.west(), 3, orders)).isNotEmpty());

        assertThat(sites.run(ExitCode.OK, "west end-drill " + reverse + " --yes"))
                .contains("records cut: 5 (");
        assertThat(admin.listPartitionReassignments().reassignments().get()).containsKey(orders);
        configure(3, "follower.replication.throttled.rate", "1000000000");
        sites.awaitEqual(orders, 1, 2, 3);
        assertThat(Files.readAllLines(sites.west().cluster().node(3).logFile()))
                .as("the reassignment keeps its progress")
                .noneMatch(line -> line.contains("orders-0: this replica is joining"));
    }
}
