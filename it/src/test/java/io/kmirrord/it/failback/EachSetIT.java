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
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.junit.Clusters;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A failover without options or settings decides for each set of topics (I29). One of the destination's three brokers is down. */
@Tag("consistent")
@Timeout(600)
final class EachSetIT {
    private static final TopicPartition CLICKS = new TopicPartition("clicks", 0);
    private static final TopicPartition DEBITS = new TopicPartition("debits", 0);
    private static final TopicPartition CREDITS = new TopicPartition("credits", 0);
    private static final TopicPartition STOCK = new TopicPartition("stock", 0);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @Test
    void eachSetOpensOnItsOwnOrWaitsForConsent() throws Exception {
        UnevenSites sites = UnevenSites.start(CLUSTERS);
        Site source = sites.east();
        Site standby = sites.west();
        Stream.of(CLICKS, DEBITS, CREDITS, STOCK)
                .forEach(partition -> Records.create(source.cluster(), partition.topic(), 1, 1));
        write(source, CLICKS, 60, "one", "two");
        commit(source, "bank", "first", DEBITS, CREDITS);
        commit(source, "shop", "first", STOCK);
        commitOffset(source, "forwarder", CLICKS, 1);
        commitOffset(source, "auditor", STOCK, 1);
        commitOffset(source, "restocker", STOCK, 0);
        sites.run(
                ExitCode.OK,
                "west create east --source east --topics clicks,debits,credits,stock --set replication.factor=3");
        sites.run(ExitCode.OK, "west start east");
        standby.cluster().node(3).stop();
        awaitRecoveryPoint(sites, "east", Instant.now());
        // Transactions that the journal has recorded show which topics belong together.
        commit(source, "bank", "second", DEBITS, CREDITS);
        awaitRecoveryPoint(sites, "east", Instant.now());

        sites.run(ExitCode.OK, "west pause east --topics credits");
        commit(source, "bank", "torn", DEBITS, CREDITS);
        write(source, DEBITS, 60, "forwarded two");
        commitOffset(source, "forwarder", CLICKS, 2);
        commitOffset(source, "restocker", STOCK, 1);
        awaitEnd(standby, DEBITS, 7);
        eventually(() -> assertThat(offset(standby, "forwarder", CLICKS)).isEqualTo(2));
        eventually(() -> assertThat(offset(standby, "restocker", STOCK)).isEqualTo(1));
        source.cluster().nodes().forEach(KafkaNode::kill);

        try (KafkaConsumer<String, String> auditor = consumer(standby, Map.of("group.id", "auditor"))) {
            auditor.subscribe(List.of(STOCK.topic()));
            eventually(() -> {
                auditor.poll(Duration.ofMillis(200));
                assertThat(auditor.assignment()).isNotEmpty();
            });
            assertThat(sites.run(ExitCode.OK, "west plan failover east"))
                    .containsIgnoringWhitespaces("would stay read-only: stock");
            assertThat(sites.run(ExitCode.PARTIAL, "west failover east --yes"))
                    .containsIgnoringWhitespaces(
                            "still read-only: stock",
                            "active members on the destination: auditor",
                            "salvaged and truncated",
                            "`mirrorctl --cluster west failover east --yes --accept TORN_TRANSACTIONS`");
        }
        assertThat(offset(standby, "forwarder", CLICKS))
                .as("its output after the recovery point was truncated")
                .isEqualTo(1);
        for (TopicPartition partition : List.of(DEBITS, CREDITS)) {
            write(standby, partition, 60, "new");
            assertThat(committedUpTo(standby, partition, "new")).containsExactly("first", "second", "new");
        }
        write(standby, CLICKS, 60, "new");
        assertThat(sites.output("west describe east --topics stock -o json")).doesNotContain("STOPPED");

        sites.run(ExitCode.OK, "west failover east --yes --accept TORN_TRANSACTIONS");
        assertThat(offset(standby, "restocker", STOCK))
                .as("a set that opens later has no newer offset either")
                .isZero();
        write(standby, STOCK, 60, "new");
        assertThat(committedUpTo(standby, STOCK, "new")).containsExactly("first", "new");
    }

    static void awaitRecoveryPoint(UnevenSites sites, String mirror, Instant after) {
        eventually(() -> {
            JsonNode plan =
                    new ObjectMapper().readTree(sites.run(ExitCode.OK, "west plan failover " + mirror + " -o json"));
            assertThat(plan.hasNonNull("left")).as("%s", plan).isFalse();
            assertThat(plan.at("/recoveryPoint/atMs").asLong()).as("%s", plan).isGreaterThan(after.toEpochMilli());
        });
    }

    static void commit(Site site, String transactionalId, String key, TopicPartition... partitions) throws Exception {
        try (Producer<String, String> producer =
                Clients.transactional(site.cluster().bootstrapServers(), transactionalId)) {
            producer.beginTransaction();
            for (TopicPartition partition : partitions) {
                producer.send(new ProducerRecord<>(partition.topic(), key, "")).get();
            }
            producer.commitTransaction();
        }
        for (TopicPartition partition : partitions) {
            eventually(() -> assertThat(site.offsets().require(partition))
                    .matches(offsets -> offsets.lastStable() == offsets.highWatermark()));
        }
    }

    static void commitOffset(Site site, String group, TopicPartition partition, long offset) throws Exception {
        site.offsets()
                .admin()
                .alterConsumerGroupOffsets(group, Map.of(partition, new OffsetAndMetadata(offset)))
                .all()
                .get();
    }

    static long offset(Site site, String group, TopicPartition partition) throws Exception {
        OffsetAndMetadata found = site.offsets()
                .admin()
                .listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get()
                .get(partition);
        return found == null ? -1 : found.offset();
    }

    static KafkaConsumer<String, String> consumer(Site site, Map<String, Object> settings) {
        Map<String, Object> configs = new HashMap<>(site.cluster().client());
        configs.putAll(settings);
        configs.putAll(Map.of(
                "enable.auto.commit", false, "auto.offset.reset", "earliest", "isolation.level", "read_committed"));
        return new KafkaConsumer<>(configs, new StringDeserializer(), new StringDeserializer());
    }

    static List<String> committedUpTo(Site site, TopicPartition partition, String lastKey) {
        List<String> keys = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = consumer(site, Map.of())) {
            consumer.assign(List.of(partition));
            eventually(() -> {
                for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(200))) {
                    keys.add(record.key());
                }
                assertThat(keys).contains(lastKey);
            });
        }
        return keys;
    }
}
