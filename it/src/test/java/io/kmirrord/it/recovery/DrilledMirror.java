// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kmirrord.it.fixture.Committed;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.testkit.cluster.KafkaCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** A compacted topic that an earlier release opened for a drill. The drill wrote a record and moved a group. */
record DrilledMirror(KafkaCluster source, UpgradedSite site) {
    private static final String NAME = "warehouse";
    private static final String GROUP = "packing";
    private static final TopicPartition STOCK = new TopicPartition("stock", 0);

    static DrilledMirror create(KafkaCluster source, UpgradedSite site) throws IOException {
        DrilledMirror mirror = new DrilledMirror(source, site);
        Records.create(source, new NewTopic(STOCK.topic(), 1, (short) 1).configs(Map.of("cleanup.policy", "compact")));
        List.of("a", "b", "c").forEach(key -> write(source, key));
        commit(source, 2);
        site.formerMirrorctl("create", NAME, "--source", "west", "--topics", STOCK.topic());
        site.formerMirrorctl("start", NAME);
        mirror.awaitKeys("a", "b", "c");
        site.formerMirrorctl("sync", NAME);
        mirror.awaitOffset(2);
        site.formerMirrorctl("failover", NAME, "--topics", STOCK.topic(), "--drill", "--yes");
        write(site.cluster(), "test");
        commit(site.cluster(), 5);
        return mirror;
    }

    /** Requires that this build removes the test record, restores the group and replicates again. */
    void end() {
        Console end = Console.at(site.cluster(), "end-drill", NAME, "--yes", "--timeout", "180s");
        assertThat(end.exitCode()).as("%s", end).isZero();
        write(source, "d");
        awaitKeys("a", "b", "c", "d");
        awaitOffset(2);
    }

    private static void write(KafkaCluster cluster, String key) {
        byte[] bytes = key.getBytes(StandardCharsets.UTF_8);
        Records.write(cluster, List.of(new ProducerRecord<>(STOCK.topic(), STOCK.partition(), bytes, bytes)));
    }

    private static void commit(KafkaCluster cluster, long offset) {
        try (Admin admin = cluster.admin()) {
            admin.alterConsumerGroupOffsets(GROUP, Map.of(STOCK, new OffsetAndMetadata(offset)))
                    .all()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
        }
    }

    private void awaitKeys(String... keys) {
        await().atMost(UpgradedSite.PATIENCE)
                .untilAsserted(() -> assertThat(
                                Committed.read(site.cluster(), STOCK.topic()).values())
                        .containsExactlyInAnyOrder(keys));
    }

    private void awaitOffset(long offset) {
        try (Admin admin = site.cluster().admin()) {
            await().atMost(UpgradedSite.PATIENCE)
                    .untilAsserted(() -> assertThat(admin.listConsumerGroupOffsets(GROUP)
                                    .partitionsToOffsetAndMetadata()
                                    .get())
                            .extractingByKey(STOCK)
                            .isNotNull()
                            .returns(offset, OffsetAndMetadata::offset));
        }
    }
}
