// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failover;

import static io.kmirrord.it.fixture.AdminAnswers.answer;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Compares the loss that {@code plan failover} reports with the records that were actually lost when the source died under load. */
@Tag("invariant")
class PlannedLossIT {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final String MIRROR = MirrorFixture.MIRROR;
    /** Records that are known to be missing when the source dies. */
    private static final long KNOWN = 5_000;
    /** Makes {@link #KNOWN} records larger than the burst of about 500 KB that the quota allows. */
    private static final String PADDING = " ".repeat(150);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @Test
    void thePlanReportsTheLossAsFarAsTheDestinationKnowsIt() throws Exception {
        MirrorFixture fixture = MirrorFixture.start(
                CLUSTERS,
                KafkaCluster.builder().brokers(1),
                KafkaCluster.builder().brokers(1),
                List.of(),
                Map.of());
        KafkaCluster source = fixture.source();
        KafkaCluster here = fixture.destination();
        Records.create(source, ORDERS.topic(), 1, 1);
        fixture.startTopics(List.of(ORDERS.topic()));
        fixture.awaitMirrored(List.of(ORDERS.topic()));

        // Replication is slower than the producers, as on a congested link, so that some records are lost.
        answer(source.admin()
                .alterClientQuotas(List.of(new ClientQuotaAlteration(
                        new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, "kmirrord-" + MIRROR)),
                        List.of(new ClientQuotaAlteration.Op("consumer_byte_rate", 50_000.0)))))
                .all());
        AtomicBoolean writing = new AtomicBoolean(true);
        Thread load = new Thread(() -> write(source, writing), "load");
        load.start();
        // Twice as many, because a burst can arrive between the report and the kill.
        assertThat(Poll.until(SOON, () -> missing(here, "lag", MIRROR) > 2 * KNOWN))
                .as(() -> Console.at(here, "lag", MIRROR) + fixture.daemonLogs())
                .isTrue();
        source.node(1).kill();
        writing.set(false);
        load.join();

        assertThat(Poll.until(SOON, () -> Console.at(here, "list").out().contains("no response from the source since")))
                .isTrue();
        long planned = missing(here, "plan", "failover", MIRROR);
        Console failover = Console.at(here, "failover", MIRROR);
        assertThat(failover.exitCode()).as(failover.err()).isZero();

        source.node(1).start();
        Set<String> lost = new HashSet<>(values(source));
        lost.removeAll(values(here));
        System.out.printf(
                "plan failover: %d records missing as last known; really lost, counted one by one: %d%n%s%n",
                planned,
                lost.size(),
                Console.at(here, "history", MIRROR, "--last", "1").out());
        assertThat(planned)
                .as("the destination cannot count what the source accepted after its last response")
                .isBetween(KNOWN, (long) lost.size());
    }

    private static long missing(KafkaCluster cluster, String... command) {
        try {
            return Console.at(
                            cluster,
                            Stream.concat(Stream.of("-o", "json"), Stream.of(command))
                                    .toArray(String[]::new))
                    .json()
                    .at("/total/records")
                    .asLong();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void write(KafkaCluster source, AtomicBoolean writing) {
        try (Producer<String, String> producer = Clients.producer(
                source.bootstrapServers(),
                "max.block.ms",
                "1000",
                "delivery.timeout.ms",
                "2000",
                "request.timeout.ms",
                "1000")) {
            for (int number = 0; writing.get(); number++) {
                var _ = producer.send(new ProducerRecord<>(ORDERS.topic(), 0, null, "order " + number + PADDING));
                if (number % 100 == 0) {
                    producer.flush();
                }
            }
        }
    }

    private static List<String> values(KafkaCluster cluster) {
        List<String> values = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", cluster.bootstrapServers()),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(List.of(ORDERS));
            consumer.seekToBeginning(List.of(ORDERS));
            long end =
                    Objects.requireNonNull(consumer.endOffsets(List.of(ORDERS)).get(ORDERS));
            while (consumer.position(ORDERS) < end) {
                consumer.poll(Duration.ofMillis(200)).forEach(record -> values.add(record.value()));
            }
        }
        return values;
    }
}
