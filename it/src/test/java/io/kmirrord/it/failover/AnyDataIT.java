// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Shared;
import io.kmirrord.it.fixture.TopicChanges;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A stop succeeds regardless of the mirrored records and their topic's configs, and leaves nothing that blocks the next start. */
@Tag("push")
final class AnyDataIT {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final String MIRROR = MirrorFixture.MIRROR;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static KafkaCluster source;
    private static MirrorFixture fixture;

    @BeforeAll
    static void start() {
        fixture = CLUSTERS.share(Shared.ONE_TO_ONE);
        fixture.define(Map.of());
        source = fixture.source();
    }

    /** Every source before Kafka 4.0 accepts such records; the destination would reject them from a client. */
    @Test
    void aRecordWithAFarFutureTimestampDoesNotBlockAStop() throws Exception {
        String topic = "ahead";
        Records.create(
                source,
                new NewTopic(topic, 1, (short) 1)
                        .configs(Map.of("message.timestamp.after.max.ms", Long.toString(Long.MAX_VALUE))));
        long tomorrow = System.currentTimeMillis() + Duration.ofDays(1).toMillis();
        try (Producer<String, String> producer = Clients.idempotent(source.bootstrapServers())) {
            producer.send(new ProducerRecord<>(topic, 0, tomorrow, "k", "v")).get();
        }
        mirror(topic);
        stop(topic);
    }

    /** Operators close a topic to writers in this way; the config is synced to the destination with the others. */
    @Test
    void aLimitBelowTheSizeOfAMarkerDoesNotBlockAStop() throws Exception {
        String topic = "closed";
        Records.create(source, topic, 1, 1);
        try (Producer<String, String> producer = Clients.transactional(source.bootstrapServers(), topic)) {
            producer.beginTransaction();
            Clients.send(producer, topic, 0, "of a transaction that is open");
            mirror(topic);
            new TopicChanges(fixture.destinationOffsets().admin()).set(topic, Map.of("max.message.bytes", "1"));
            stop(topic);
        }
        assertThat(fixture.destinationOffsets()
                        .require(new TopicPartition(topic, 0))
                        .lastStable())
                .as("record, ABORT and mark")
                .isEqualTo(3);
    }

    @Test
    void aPartitionThatWasNeverWrittenToIsMirroredAgainAfterADrill() {
        String topic = "drill";
        Records.create(source, topic, 2, 1);
        Records.write(source, topic, 1, 5);
        mirror(topic);
        for (int drill = 0; drill < 2; drill++) {
            stop(topic);
            fixture.startTopics(List.of(topic));
            fixture.mirrors().awaitState(MIRROR, topic, 2, StateName.MIRRORING, SOON);
        }
        Records.write(source, topic, 2, 5);
        fixture.awaitMirrored(List.of(topic));
    }

    private static void mirror(String topic) {
        fixture.startTopics(List.of(topic));
        fixture.awaitMirrored(List.of(topic));
    }

    private static void stop(String topic) {
        fixture.mirrors().request(MIRROR, List.of(topic), Desired.STOPPED);
        int partitions = fixture.mirrors().states(MIRROR, topic).size();
        fixture.mirrors().awaitState(MIRROR, topic, partitions, StateName.STOPPED, SOON);
    }
}
