// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failback;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Metrics;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.testkit.cluster.KafkaClusterBuilder;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.junit.Extent;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A failback after the tombstones' original retention, with three replicas of a changelog and a plain topic of 2 GB each. */
@Tag("scale")
final class NextDayIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static final int KEYS = Extent.current().choose(200_000, 5_000_000);
    private static final int PARTITIONS = 4;
    private static final long RETENTION_MS = 20_000;
    private static final Duration PATIENCE = Duration.ofMinutes(15);
    private static final List<String> TOPICS = List.of("changelog", "plain");
    private static final long SEGMENT_MS = 1_800_000;

    private static KafkaClusterBuilder cluster() {
        return UnevenSites.cluster().brokers(3).heapMb(768).property("log.cleaner.dedupe.buffer.size", "134217728");
    }

    /** A timestamp in the next period closes the changelog's segments. */
    private static void write(Site site, String topic, int period, IntStream keys, @Nullable String value) {
        Map<String, Object> configs = new HashMap<>(site.cluster().client());
        configs.putAll(Map.of("batch.size", 262_144, "linger.ms", 50));
        Queue<Exception> errors = new ConcurrentLinkedQueue<>();
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(configs, new StringSerializer(), new StringSerializer())) {
            keys.forEach(key -> {
                var _ = producer.send(
                        new ProducerRecord<>(
                                topic,
                                key % PARTITIONS,
                                System.currentTimeMillis() + period * SEGMENT_MS,
                                Integer.toString(key),
                                value),
                        (sent, error) -> Optional.ofNullable(error).ifPresent(errors::add));
            });
        }
        assertThat(errors).isEmpty();
    }

    private static List<TopicPartition> logs(String topic) {
        return IntStream.range(0, PARTITIONS)
                .mapToObj(number -> new TopicPartition(topic, number))
                .toList();
    }

    private static void await(ThrowingRunnable assertion) {
        Awaitility.await()
                .atMost(PATIENCE)
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptions()
                .untilAsserted(assertion);
    }

    private static void awaitCaughtUp(UnevenSites sites) {
        await(() -> assertThat(sites.west().offsets().of(TOPICS))
                .isEqualTo(sites.east().offsets().of(TOPICS)));
    }

    /** Closes the segments with one more record each, and waits until every replica's cleaner has passed them. */
    private static void clean(Site site, int period) {
        List<String> checkpoints = logs("changelog").stream()
                .map(log -> "changelog " + log.partition() + " "
                        + site.offsets().require(log).highWatermark())
                .toList();
        write(site, "changelog", period, IntStream.range(0, PARTITIONS), "closes");
        for (KafkaNode broker : site.cluster().brokers()) {
            await(() -> assertThat(Files.readAllLines(broker.logDirs().get(0).resolve("cleaner-offset-checkpoint")))
                    .containsAll(checkpoints));
        }
    }

    /** Returns the hash of each key's value, and 0 for a deleted key. */
    private static int[] table(Site site) {
        int[] table = new int[KEYS];
        logs("changelog")
                .forEach(log -> Tables.read(
                        site, log, record -> table[Integer.parseInt(record.key())] = Objects.hashCode(record.value())));
        return table;
    }

    private static double fetched(Site site, String mirror) {
        return Metrics.sum(site.daemons().byNode().values(), "kmirrord_fetched_bytes_total{mirror=\"" + mirror + "\"}");
    }

    @Test
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    void followingThePrintedAdviceFetchesOnlyTheDifference() throws Exception {
        UnevenSites sites = UnevenSites.start(CLUSTERS, cluster(), cluster());
        Map<String, String> compacted = new HashMap<>(UnevenSites.COMPACTED);
        compacted.put("segment.ms", Long.toString(SEGMENT_MS));
        compacted.put("delete.retention.ms", Long.toString(RETENTION_MS));
        Records.create(sites.west().cluster(), new NewTopic("changelog", PARTITIONS, (short) 3).configs(compacted));
        Records.create(sites.west().cluster(), "plain", PARTITIONS, 3);
        write(sites.west(), "changelog", 0, IntStream.range(0, KEYS), "o".repeat(385));
        write(sites.west(), "plain", 0, IntStream.range(0, KEYS / 10), "o".repeat(3_985));
        sites.run(ExitCode.OK, "east create west --source west");
        sites.run(ExitCode.OK, "east start west --topics changelog,plain");
        awaitCaughtUp(sites);
        double initial = fetched(sites.east(), "west");

        Tables.followAdvice(sites.east(), "west", sites.run(ExitCode.OK, "east failover west --yes"));
        // The newest keys, so that the last mirrored batches disappear. A tenth of them is then deleted.
        write(sites.east(), "changelog", 0, IntStream.range(KEYS - KEYS / 100, KEYS), "n".repeat(385));
        write(sites.east(), "changelog", 0, IntStream.range(KEYS - KEYS / 1_000, KEYS), null);
        write(sites.east(), "plain", 0, IntStream.range(0, KEYS / 1_000), "n".repeat(3_985));
        double difference = (KEYS / 100.0 - KEYS / 1_000.0) * 385 + KEYS / 1_000.0 * 3_985;
        clean(sites.east(), 1);
        long expiredMs = System.currentTimeMillis() + RETENTION_MS;
        clean(sites.west(), 1);
        await(() -> assertThat(System.currentTimeMillis()).isGreaterThan(expiredMs));
        // Only a further round removes expired tombstones.
        clean(sites.east(), 2);

        Matcher options = Pattern.compile("run failback with (.*) for the same topics")
                .matcher(sites.run(ExitCode.OK, "east plan failback west").replaceAll("\\s+", " "));
        assertThat(options.find()).isTrue();
        assertThat(options.group(1)).doesNotContain("--overwrite-local", "--accept");
        sites.run(ExitCode.OK, "east failback west --yes " + options.group(1));
        awaitCaughtUp(sites);
        sites.run(ExitCode.OK, "west switchover east --yes");
        write(sites.west(), "changelog", 2, IntStream.range(0, PARTITIONS), "back on west");
        awaitCaughtUp(sites);

        double fetched = fetched(sites.west(), "east") + fetched(sites.east(), "west") - initial;
        System.out.printf(
                "logs of %.0f bytes: fetched %.0f bytes for %.0f bytes of new values%n", initial, fetched, difference);
        assertThat(fetched).isBetween(difference, 1.5 * difference);
        assertThat(sites.west().mirrors().<Map<?, ?>>read(view -> view.verifications("east")))
                .isEmpty();
        assertThat(sites.east().mirrors().<Map<?, ?>>read(view -> view.verifications("west")))
                .isEmpty();
        int[] table = table(sites.west());
        assertThat(Arrays.mismatch(table, table(sites.east())))
                .as("the first key that differs")
                .isEqualTo(-1);
        assertThat(IntStream.of(table).filter(hash -> hash == 0).count()).isEqualTo(KEYS / 1_000);
    }
}
