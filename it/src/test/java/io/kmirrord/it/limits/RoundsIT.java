// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.limits;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Counts the requests that rounds cause, in the request logs of one source broker and three destination brokers. */
@Tag("speed")
class RoundsIT {
    private static final String TOPIC = "orders";
    private static final List<String> TOPICS = List.of(TOPIC);
    private static final String COMPLETED = "Completed request:";
    private static final int PARTITIONS = 30;
    private static final int DAEMONS = 3;
    private static final int FOLLOWERS = 2;
    private static final int SECONDS = 20;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private record Period(LocalDateTime from, LocalDateTime to) {}

    @Test
    void aRoundTakesOneFetchPerDaemonAndFewPerFollower() throws Exception {
        MirrorFixture mirror = MirrorFixture.start(
                CLUSTERS,
                KafkaCluster.builder(),
                KafkaCluster.builder().brokers(DAEMONS),
                List.of(),
                Map.of("fetch.interval.ms", "1000"));
        Records.create(mirror.source(), new NewTopic(TOPIC, PARTITIONS, (short) 1));
        mirror.startTopics(TOPICS);
        produce(mirror, 1);
        logRequests(mirror.source());
        logRequests(mirror.destination());
        produce(mirror, 8);

        Period inRounds = produce(mirror, SECONDS);
        List<JsonNode> fetches = fetches(mirror.source(), inRounds);
        double wakeUps = wakeUpsPerSecond(mirror, inRounds);

        mirror.define(Map.of("fetch.interval.ms", "0"));
        Period immediate = produce(mirror, SECONDS);
        List<JsonNode> immediateFetches = fetches(mirror.source(), immediate);
        double immediateWakeUps = wakeUpsPerSecond(mirror, immediate);

        mirror.define(Map.of("fetch.interval.ms", "100"));
        mirror.destination().brokers().get(DAEMONS - 1).stop();
        produce(mirror, 3);

        assertThat(fetches).hasSizeBetween(DAEMONS, DAEMONS * (SECONDS + 1));
        assertThat(sessions(fetches)).isEqualTo(DAEMONS);
        assertThat(removals(fetches)).isZero();
        // One on an idle machine. A busy one divides a round whose appends take more than 5 ms.
        assertThat(wakeUps)
                .as("per follower and round of 10 partitions")
                .isPositive()
                .isLessThan(2.5)
                .isLessThan(immediateWakeUps);
        assertThat(immediateFetches).hasSizeGreaterThan(2 * fetches.size());
    }

    /** Writes about 50 records per second to the partitions in turn, and waits until they are replicated. */
    private static Period produce(MirrorFixture mirror, int seconds) {
        LocalDateTime from;
        try (var producer =
                new KafkaProducer<>(mirror.source().client(), new ByteArraySerializer(), new ByteArraySerializer())) {
            producer.partitionsFor(TOPIC);
            AtomicInteger sent = new AtomicInteger();
            from = LocalDateTime.now(ZoneId.systemDefault()).plusSeconds(2);
            Poll.until(Duration.ofSeconds(seconds + 2L), Duration.ofMillis(20), () -> {
                var _ = producer.send(
                        new ProducerRecord<>(TOPIC, sent.getAndIncrement() % PARTITIONS, null, new byte[500]));
                return false;
            });
        }
        mirror.awaitMirrored(TOPICS);
        return new Period(from, from.plusSeconds(seconds));
    }

    private static void logRequests(KafkaCluster cluster) throws Exception {
        var debug = new AlterConfigOp(new ConfigEntry("kafka.request.logger", "DEBUG"), AlterConfigOp.OpType.SET);
        try (Admin admin = cluster.admin()) {
            for (KafkaNode broker : cluster.brokers()) {
                var logger = new ConfigResource(ConfigResource.Type.BROKER_LOGGER, Integer.toString(broker.id()));
                admin.incrementalAlterConfigs(Map.of(logger, List.of(debug)))
                        .all()
                        .get();
            }
        }
    }

    /** Returns the fetch requests that a cluster completed, and prints the number of requests of each type. */
    private static List<JsonNode> fetches(KafkaCluster cluster, Period period) throws IOException {
        ObjectMapper json = new ObjectMapper();
        Map<String, Integer> counts = new TreeMap<>();
        List<JsonNode> fetches = new ArrayList<>();
        for (KafkaNode broker : cluster.brokers()) {
            for (String line : Files.readAllLines(broker.logFile())) {
                if (line.contains(COMPLETED) && line.endsWith("(kafka.request.logger)") && isIn(period, line)) {
                    JsonNode entry = json.readTree(line.substring(line.indexOf(COMPLETED) + COMPLETED.length()));
                    String type = entry.at("/requestHeader/requestApiKeyName").asText();
                    counts.merge(type, 1, Integer::sum);
                    if (type.equals("FETCH")) {
                        fetches.add(entry.path("request"));
                    }
                }
            }
        }
        System.out.printf(
                "%s in %d s: %s, %d sessions, %d removals%n",
                cluster.name(), SECONDS, counts, sessions(fetches), removals(fetches));
        return fetches;
    }

    private static boolean isIn(Period period, String line) {
        LocalDateTime time = LocalDateTime.parse(
                line.substring(1, line.indexOf(']')).replace(' ', 'T').replace(',', '.'));
        return time.isAfter(period.from()) && time.isBefore(period.to());
    }

    private static long sessions(List<JsonNode> fetches) {
        return fetches.stream().map(fetch -> fetch.path("sessionId")).distinct().count();
    }

    private static int removals(List<JsonNode> fetches) {
        return fetches.stream()
                .mapToInt(fetch -> fetch.path("forgottenTopicsData").size())
                .sum();
    }

    /** Counts per leader and follower. An incremental fetch names the topic only if the previous response had records of it. */
    private static double wakeUpsPerSecond(MirrorFixture mirror, Period period) throws Exception {
        String id;
        try (Admin admin = mirror.destination().admin()) {
            id = admin.describeTopics(TOPICS)
                    .allTopicNames()
                    .get()
                    .values()
                    .iterator()
                    .next()
                    .topicId()
                    .toString();
        }
        long count = fetches(mirror.destination(), period).stream()
                .filter(fetch -> fetch.findValuesAsText("topicId").contains(id))
                .count();
        double rate = (double) count / (DAEMONS * FOLLOWERS * SECONDS);
        System.out.printf("%.2f fetches with mirrored records per follower and second%n", rate);
        return rate;
    }
}
