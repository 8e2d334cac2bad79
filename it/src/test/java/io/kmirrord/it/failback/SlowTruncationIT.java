// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failback;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.operation.ChangeMode;
import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.junit.Clusters;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Kafka's scan of a segment outlasts every default timeout. West's third broker is down. */
@Tag("failback")
final class SlowTruncationIT {
    private static final Duration SCAN = ChangeMode.DEFAULT.timeout().plusSeconds(10);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static UnevenSites sites;

    @BeforeAll
    static void start() throws Exception {
        sites = UnevenSites.start(
                CLUSTERS,
                UnevenSites.cluster().jvmOption(Breakpoint.JVM_OPTION),
                UnevenSites.cluster().jvmOption(Breakpoint.JVM_OPTION));
        for (String topic : List.of("orders", "users", "other")) {
            TopicPartition log = sites.create(topic, Map.of(), 2, 1, 3);
            try (Producer<String, String> producer =
                    Clients.idempotent(sites.west().cluster().bootstrapServers())) {
                for (int batch = 0; batch < 3; batch++) {
                    producer.send(UnevenSites.record(log, 60, "common", "x".repeat(700_000)))
                            .get();
                }
            }
            sites.run(ExitCode.OK, "east create " + topic + " --source west --set replication.factor=1");
            sites.run(ExitCode.OK, "east start " + topic + " --topics " + topic);
            UnevenSites.awaitEnd(sites.east(), log, 3);
        }
        sites.west().cluster().node(3).stop();
    }

    private static Breakpoint scanOf(KafkaNode leader) throws Exception {
        return Breakpoint.in(
                leader, "org.apache.kafka.storage.internals.log.ProducerStateManager", "truncateAndReload");
    }

    @Test
    void aFailbackWaitsForTheScan() throws Exception {
        TopicPartition log = new TopicPartition("orders", 0);
        sites.run(ExitCode.OK, "east failover orders --yes");
        UnevenSites.write(sites.west(), log, 1, "unreplicated");
        UnevenSites.write(sites.east(), log, 2, "moved");
        CompletableFuture<String> failback;
        try (Breakpoint scan = scanOf(sites.west().cluster().node(2))) {
            failback = CompletableFuture.supplyAsync(
                    () -> sites.run(ExitCode.OK, "east failback orders --yes --active east --confirm-loss 1"));
            scan.awaitHit();
            assertThatThrownBy(() -> failback.get(SCAN.toSeconds(), TimeUnit.SECONDS))
                    .isInstanceOf(TimeoutException.class);
            assertThat(sites.west().offsets().require(log).highWatermark())
                    .as("the leader still responds")
                    .isEqualTo(4);
            sites.awaitInSync(log, 1, 2);
        }

        assertThat(failback.get()).contains("Kafka is truncating 1", "in 1 truncation");
        assertThat(Files.readAllLines(sites.west().cluster().node(2).logFile()))
                .anyMatch(line -> line.contains("Loading producer state from snapshot")
                        && line.contains("orders-0/%020d.snapshot".formatted(3)));
        UnevenSites.write(sites.east(), log, 3, "later");
        sites.awaitEqual(log, 1, 2);
        assertThat(Tables.of(sites.west(), log)).containsOnlyKeys("common", "moved", "later");
    }

    @Test
    void theOperatorsOwnTimeoutEndsOnlyTheWait() throws Exception {
        TopicPartition log = new TopicPartition("users", 0);
        sites.run(ExitCode.OK, "east failover users --drill --yes");
        Records.write(
                sites.east().cluster(), List.of(new ProducerRecord<>("users", Utils.utf8("test"), Utils.utf8("x"))));
        // A restart removes the snapshot of the stop.
        sites.east().cluster().node(1).stop();
        sites.east().cluster().node(1).start();
        UnevenSites.eventually(() -> sites.run(ExitCode.OK, "east end-drill users --dry-run"));
        try (Breakpoint scan = scanOf(sites.east().cluster().node(1))) {
            sites.run(ExitCode.TIMEOUT, "east end-drill users --yes --timeout 15s");
            scan.awaitHit();
            assertThat(sites.run(ExitCode.TIMEOUT, "east end-drill users --yes --timeout 1s"))
                    .contains("groups may keep their offsets");
            assertThat(sites.run(ExitCode.OK, "east failover users --dry-run")).contains("end-drill has not finished");
            assertThat(sites.run(ExitCode.OK, "east failover --source west --dry-run"))
                    .contains("--cluster east end-drill users");
            sites.run(ExitCode.OK, "east failover other --yes");
            UnevenSites.write(sites.east(), new TopicPartition("other", 0), 1, "moved");
        }

        UnevenSites.write(sites.west(), log, 2, "later");
        sites.awaitEqual(log, 1, 2);
        assertThat(Tables.of(sites.east(), log)).containsOnlyKeys("common", "later");
    }
}
