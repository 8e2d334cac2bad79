// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.sourceprofiles;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Places;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.it.fixture.TopicSettings;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongPredicate;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigSource;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Mirrors from a broker whose responses are rewritten to what Redpanda's source code produces. */
@Tag("sync")
final class OtherImplementationsIT {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final Map<String, String> OWN_CONFIGS = Map.of(
            "cleanup.policy",
            "none",
            "compression.type",
            "none",
            "segment.ms",
            "-1",
            "segment.bytes",
            "8589934592",
            "max.message.bytes",
            "4294967295",
            "min.cleanable.dirty.ratio",
            "-1",
            "redpanda.remote.write",
            "true");
    /** By topic id, the base offsets of the batches that the source does not return. */
    private static final Map<Uuid, LongPredicate> HIDDEN = new ConcurrentHashMap<>();

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static KafkaCluster west;
    private static Site east;
    private static Places places;

    @BeforeAll
    static void start() throws IOException {
        west = CLUSTERS.start("west", KafkaCluster.builder());
        east = CLUSTERS.manage(Site.start(CLUSTERS, "east", KafkaCluster.builder()));
        places = CLUSTERS.manage(new Places(west));
        String broker = west.brokers().get(0).address();
        RewritingProxy proxy = CLUSTERS.manage(new RewritingProxy(
                Integer.parseInt(broker.substring(broker.lastIndexOf(':') + 1)), OtherImplementationsIT::rewrite));
        east.daemons()
                .profiles()
                .write(
                        "west",
                        Map.of("bootstrap.servers", proxy.address(), "address.map", broker + "=" + proxy.address()));
    }

    private static void rewrite(ApiMessage response) {
        if (response instanceof DescribeConfigsResponseData described) {
            described.results().forEach(resource -> {
                resource.configs().stream()
                        .filter(config -> config.name().equals("delete.retention.ms"))
                        .forEach(config -> config.setValue("-1"));
                if (resource.resourceName().equals("configured")) {
                    resource.configs().removeIf(config -> OWN_CONFIGS.containsKey(config.name()));
                    OWN_CONFIGS.forEach((key, value) -> resource.configs()
                            .add(new DescribeConfigsResponseData.DescribeConfigsResourceResult()
                                    .setName(key)
                                    .setValue(value)
                                    .setConfigSource(ConfigSource.TOPIC_CONFIG.id())));
                }
            });
        } else if (response instanceof FetchResponseData fetched) {
            fetched.responses()
                    .forEach(topic -> topic.partitions()
                            .forEach(partition ->
                                    hide(partition, HIDDEN.getOrDefault(topic.topicId(), offset -> false))));
        }
    }

    private static void hide(FetchResponseData.PartitionData partition, LongPredicate hidden) {
        if (partition.records() instanceof MemoryRecords records && records.sizeInBytes() > 0) {
            ByteBuffer kept = ByteBuffer.allocate(records.sizeInBytes());
            records.batches().forEach(batch -> {
                if (!hidden.test(batch.baseOffset())) {
                    batch.writeTo(kept);
                }
            });
            if (kept.position() == 0) {
                // A broker waits for records before it returns none.
                LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
            }
            partition.setRecords(MemoryRecords.readableRecords(kept.flip()));
        }
    }

    /** Creates a topic with four batches of one record. */
    private static Uuid create(String topic, String policy) throws Exception {
        Records.create(west, new NewTopic(topic, 1, (short) 1).configs(Map.of("cleanup.policy", policy)));
        for (int n = 0; n < 4; n++) {
            write(topic);
        }
        return places.admin()
                .describeTopics(List.of(topic))
                .topicNameValues()
                .values()
                .iterator()
                .next()
                .get()
                .topicId();
    }

    private static void write(String topic) {
        Records.write(west, List.of(new ProducerRecord<>(topic, 0, Utils.utf8("key"), Utils.utf8("value"))));
    }

    private static Console run(String line) {
        return Console.at(east.cluster(), line.split(" ", -1));
    }

    private static void succeed(String line) {
        Console run = run(line);
        assertThat(run.exitCode()).as(line + "\n" + run.out() + run.err()).isEqualTo(ExitCode.OK);
    }

    private static void awaitEnd(String topic, long end) {
        await().atMost(SOON)
                .ignoreExceptions()
                .until(() ->
                        east.offsets().require(new TopicPartition(topic, 0)).highWatermark() == end);
    }

    @Test
    void valuesThatKafkaRejectsAreTranslated() throws Exception {
        create("table", "compact");
        create("configured", "delete");
        succeed("create configs --source west --topics table,configured");
        succeed("start configs");
        succeed("sync configs");
        try (TopicSettings settings = new TopicSettings(east.cluster())) {
            assertThat(settings.own("table")).containsEntry("delete.retention.ms", "3153600000000");
            assertThat(settings.own("configured"))
                    .containsEntry("cleanup.policy", "")
                    .containsEntry("compression.type", "uncompressed")
                    .containsEntry("segment.bytes", "2147483647")
                    .doesNotContainKey("redpanda.remote.write");
        }
        succeed("diff configs");
        succeed("promote configs --yes");
        Records.write(east.cluster(), new TopicPartition("configured", 0), 1, "after");
    }

    @Test
    void onlyAConfirmedGapAtTheEndOfACompactedLogIsNoLag() throws Exception {
        Uuid gap = create("gap", "compact");
        Uuid withheld = create("withheld", "compact");
        Uuid plain = create("plain", "delete");
        HIDDEN.put(gap, offset -> offset == 2 || offset == 3 || offset == 5);
        HIDDEN.put(plain, offset -> offset >= 2);
        places.commit("reader", new TopicPartition("gap", 0), 4);
        succeed("create gaps --source west --topics gap,withheld,plain");
        succeed("start gaps");
        awaitEnd("withheld", 4);
        HIDDEN.put(withheld, offset -> true);
        write("withheld");
        awaitEnd("gap", 2);
        awaitPromotable("gap");

        // Replication continues after the gap, and stops at the next one.
        write("gap");
        write("gap");
        places.commit("reader", new TopicPartition("gap", 0), 6);
        awaitEnd("gap", 5);
        awaitPromotable("gap");
        succeed("verify gaps --topics gap");
        succeed("promote gaps --topics gap --yes");

        for (String topic : List.of("withheld", "plain")) {
            Console plan = run("plan promote gaps --topics " + topic);
            assertThat(plan.out() + plan.err()).containsPattern("Not replicated: [12] record");
        }
        HIDDEN.clear();
        awaitEnd("withheld", 5);
        awaitEnd("plain", 4);
    }

    private static void awaitPromotable(String topic) {
        await().atMost(SOON).pollInterval(Duration.ofSeconds(2)).untilAsserted(() -> {
            Console plan = run("plan promote gaps --topics " + topic);
            assertThat(plan.exitCode()).as(plan.out() + plan.err()).isEqualTo(ExitCode.OK);
            assertThat(plan.out()).doesNotContain("blocked").containsPattern("Not replicated: (0|no|nothing)\\b");
        });
    }
}
