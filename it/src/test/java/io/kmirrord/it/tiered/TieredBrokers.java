// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.tiered;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.testkit.cluster.KafkaClassPath;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaClusterBuilder;
import io.kmirrord.testkit.cluster.KafkaVersion;
import io.kmirrord.testkit.cluster.Versions;
import io.kmirrord.testkit.process.Poll;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/** Brokers with the tiered storage plugin of Kafka's own tests. */
public final class TieredBrokers {
    /** The newest version for which Kafka has published the storage plugin of its tests. */
    private static final KafkaVersion VERSION = Versions.of("4.3");

    private TieredBrokers() {}

    public static KafkaClusterBuilder of(Path remote) {
        return KafkaCluster.builder()
                .version(VERSION)
                .brokers(1)
                .property("remote.log.storage.system.enable", "true")
                .property(
                        "remote.log.storage.manager.class.name",
                        "org.apache.kafka.server.log.remote.storage.LocalTieredStorage")
                .property(
                        "remote.log.storage.manager.class.path",
                        KafkaClassPath.localTieredStorage(VERSION).toString())
                .property("rsm.config.dir", remote.toString())
                .property("remote.log.metadata.manager.listener.name", "PLAINTEXT")
                .property("rlmm.config.remote.log.metadata.topic.replication.factor", "1")
                .property("rlmm.config.remote.log.metadata.topic.num.partitions", "3")
                .property("remote.log.manager.task.interval.ms", "500")
                .property("log.retention.check.interval.ms", "500")
                .property("log.initial.task.delay.ms", "500");
    }

    static long offset(Admin admin, TopicPartition partition, OffsetSpec spec) {
        return admin.listOffsets(Map.of(partition, spec))
                .partitionResult(partition)
                .toCompletionStage()
                .toCompletableFuture()
                .join()
                .offset();
    }

    /** Waits until an offset is at least the given one. */
    public static void await(Admin admin, TopicPartition partition, OffsetSpec spec, long offset) {
        assertThat(Poll.until(Duration.ofMinutes(2), () -> offset(admin, partition, spec) >= offset))
                .as("%s of %s reaches %d", spec, partition, offset)
                .isTrue();
    }
}
