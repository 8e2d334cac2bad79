// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.sourceprofiles;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Equality;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.fault.FaultLink;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Replicates from a source with a round-trip time of 100 ms, where fetches do not wait for each other. {@code bench/run} measures the
 * throughput.
 */
@Tag("speed")
class DistanceIT {
    private static final int RECORDS = 300_000;
    private static final Duration ONE_WAY = Duration.ofMillis(50);
    private static final Duration READ_AHEAD = Duration.ofMinutes(1);
    /** Ordinary fetches and all other clients of a daemon use seven connections in total. */
    private static final int CONNECTIONS = 12;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static void write(KafkaCluster source, String topic, int partitions) {
        Records.create(source, topic, partitions, 1);
        byte[] value = new byte[1_000];
        new Random(1).nextBytes(value);
        try (var producer =
                new KafkaProducer<>(source.client(), new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int i = 0; i < RECORDS; i++) {
                var _ = producer.send(new ProducerRecord<>(topic, i % partitions, null, value));
            }
        }
    }

    @Test
    void replicationWithReadAheadKeepsEveryByte() {
        KafkaCluster source = CLUSTERS.start("source", KafkaCluster.builder());
        write(source, "one", 1);
        write(source, "four", 4);
        String advertised = source.bootstrapServers();
        URI broker = URI.create("kafka://" + advertised);
        FaultLink line = CLUSTERS.manage(FaultLink.open(new InetSocketAddress(broker.getHost(), broker.getPort())));
        line.change(good -> good.withDelay(ONE_WAY));
        String there = "127.0.0.1:" + line.address().getPort();
        MirrorFixture mirror = MirrorFixture.start(
                CLUSTERS,
                "destination",
                source,
                KafkaCluster.builder(),
                List.of(),
                Map.of("source.bootstrap.servers", there, "source.address.map", advertised + "=" + there));
        List<String> topics = List.of("one", "four");
        mirror.startTopics(topics);
        assertThat(Poll.until(READ_AHEAD, () -> line.connections().size() >= CONNECTIONS))
                .as("reads ahead have connections of their own")
                .isTrue();
        mirror.awaitMirrored(topics);
        new Equality(mirror).requireEqualReplicas(topics);
    }
}
