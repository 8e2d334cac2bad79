// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.bridge.hooks;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.hold.Hold;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.it.fixture.BridgeCluster;
import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.Committed;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.TwoSites;
import io.kmirrord.testkit.cluster.ClientListener;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.cluster.Versions;
import io.kmirrord.testkit.fault.Direction;
import io.kmirrord.testkit.fault.FaultLink;
import io.kmirrord.testkit.junit.Clusters;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Idempotent producers retry batches whose acknowledgements were lost just before a switchover. */
@Tag("switchover")
final class LostAcknowledgementsIT {
    private static final long PRODUCER = 7_000_001;
    private static final RawProducer.Answer RETRY = new RawProducer.Answer(Errors.NOT_ENOUGH_REPLICAS, -1);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private final long timestampMs = System.currentTimeMillis();

    @Test
    void aClosedSourceAcknowledgesOnlyWhatIsReplicated() throws Exception {
        BridgeCluster cluster = BridgeCluster.start(
                CLUSTERS,
                "held",
                KafkaCluster.builder()
                        .version(Versions.of("4.3"))
                        .brokers(2)
                        .dedicatedControllers(1)
                        .property("replica.lag.time.max.ms", "300000")
                        .property("broker.session.timeout.ms", "300000"));
        KafkaNode leader = cluster.kafka().brokers().get(0);
        KafkaNode follower = cluster.kafka().brokers().get(1);
        Uuid id = cluster.admin()
                .createTopics(List.of(new NewTopic("held", Map.of(0, List.of(leader.id(), follower.id())))))
                .topicId("held")
                .get();
        BridgeCluster.until("the first batch", () -> send(leader, "held", 0).equals(stored(0)));
        follower.pause();
        assertThat(send(leader, "held", 3).error()).isEqualTo(Errors.REQUEST_TIMED_OUT);

        List<UUID> topics = List.of(new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits()));
        for (Hold.Step step : List.of(Hold.Step.DRAINING, Hold.Step.CLOSED)) {
            Request put =
                    new Request.PutHold(topics, new Hold(1, step, Long.MAX_VALUE, "west", "east"), List.of(), false);
            cluster.awaitView(
                    leader.id(),
                    cluster.call(leader.id(), put, Response.Written.class).metadataOffset());
        }
        assertThat(send(leader, "held", 0)).isEqualTo(stored(0));
        assertThat(send(leader, "held", 3))
                .as("stored, but above the high watermark")
                .isEqualTo(RETRY);
        follower.resume();
        BridgeCluster.until("the second batch", () -> send(leader, "held", 3).equals(stored(3)));
        assertThat(send(leader, "held", 6)).as("a new batch").isEqualTo(RETRY);
        assertThat(Committed.records(cluster.kafka(), "held")).hasSize(6);
        cluster.close();
        cluster.kafka().close();
    }

    @Test
    void aRetryAfterTheSwitchoverIsStoredOnce() throws Exception {
        TwoSites sites =
                TwoSites.start(CLUSTERS, KafkaCluster.builder().version(Versions.of("4.1")), KafkaCluster.builder());
        KafkaNode west = sites.cluster("west").node(1);
        KafkaNode east = sites.cluster("east").node(1);
        FaultLink link = advertiseThroughLink(sites, west);
        Records.create(sites.cluster("west"), "app-java", 1, 1);
        Records.create(sites.cluster("west"), "app-raw", 1, 1);
        sites.mirror("app-.*");
        assertThat(send(west, "app-raw", 0)).isEqualTo(stored(0));

        Producer<String, String> producer = Clients.producer(
                sites.bootstrapName(), "request.timeout.ms", 300_000, "delivery.timeout.ms", 600_000, "linger.ms", 0);
        try {
            Clients.send(producer, "app-java", 0, "0");
            link.halfOpen(Set.of(Direction.TO_CLIENT));
            List<Future<RecordMetadata>> sends = new ArrayList<>();
            for (int i = 1; i <= 8; i++) {
                sends.add(producer.send(new ProducerRecord<>("app-java", 0, null, Integer.toString(i))));
                int stored = Math.min(i, 5) + 1;
                BridgeCluster.until(
                        "the batches in flight are stored",
                        () -> Committed.records(sites.cluster("west"), "app-java")
                                        .size()
                                == stored);
            }
            sites.moveTo("east");
            assertThat(sends).noneMatch(Future::isDone);
            link.reset();
            link.heal();
            List<Long> offsets = new ArrayList<>();
            for (Future<RecordMetadata> send : sends) {
                offsets.add(send.get(2, TimeUnit.MINUTES).offset());
            }
            assertThat(offsets).as("the mark has offset 6").containsExactly(1L, 2L, 3L, 4L, 5L, 7L, 8L, 9L);
        } finally {
            producer.close(Duration.ZERO);
        }
        assertThat(Committed.records(sites.cluster("east"), "app-java"))
                .extracting(record -> record.value())
                .containsExactly("0", "1", "2", "3", "4", "5", "6", "7", "8");

        assertThat(send(west, "app-raw", 0)).as("a client that was not moved").isEqualTo(stored(0));
        assertThat(send(west, "app-raw", 3).error()).isIn(Errors.POLICY_VIOLATION, Errors.NOT_ENOUGH_REPLICAS);
        assertThat(send(east, "app-raw", 0)).isEqualTo(stored(0));
        assertThat(send(east, "app-raw", 3)).isEqualTo(stored(4));
    }

    private static FaultLink advertiseThroughLink(TwoSites sites, KafkaNode broker) throws Exception {
        FaultLink link;
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", sites.bootstrapName()))) {
            Node listener = admin.describeCluster().nodes().get().iterator().next();
            link = CLUSTERS.manage(FaultLink.open(new InetSocketAddress(listener.host(), listener.port())));
        }
        broker.reconfigure(options -> options.property(
                        "advertised.listeners",
                        "PLAINTEXT://" + broker.address() + "," + ClientListener.NAME + "://127.0.0.1:"
                                + link.address().getPort()))
                .restart();
        return link;
    }

    private RawProducer.Answer send(KafkaNode broker, String topic, int sequence) throws Exception {
        try (RawProducer producer = new RawProducer(broker.address(), timestampMs)) {
            return producer.send(topic, 0, PRODUCER, (short) 0, sequence);
        }
    }

    private static RawProducer.Answer stored(long offset) {
        return new RawProducer.Answer(Errors.NONE, offset);
    }
}
