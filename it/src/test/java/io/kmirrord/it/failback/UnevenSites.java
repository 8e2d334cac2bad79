// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failback;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.LogBytes;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaClusterBuilder;
import io.kmirrord.testkit.compare.Offsets;
import io.kmirrord.testkit.junit.Clusters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.jspecify.annotations.Nullable;

/** West has three brokers and a minimum ISR of 2. East has one broker by default. Not thread-safe. */
record UnevenSites(Site west, Site east, Path clustersFile) {
    static final Duration SOON = Duration.ofSeconds(90);

    /** A record's minute, see {@link #record}, ends a segment that started two minutes earlier. */
    static final Map<String, String> COMPACTED =
            Map.of("cleanup.policy", "compact", "segment.ms", "60000", "min.cleanable.dirty.ratio", "0");

    private static final long HOUR_AGO =
            System.currentTimeMillis() - Duration.ofHours(1).toMillis();

    static UnevenSites start(Clusters clusters) throws IOException {
        return start(clusters, cluster(), cluster());
    }

    static UnevenSites start(Clusters clusters, KafkaClusterBuilder ofWest, KafkaClusterBuilder ofEast)
            throws IOException {
        return of(clusters, () -> Site.start(clusters, "west", threeBrokers(ofWest)), ofEast);
    }

    /** West has no state topic, like a cluster that has only ever been a source. */
    static UnevenSites beforeFirstFailback(Clusters clusters) throws IOException {
        return of(clusters, () -> Site.withoutStateTopic(clusters, "west", threeBrokers(cluster())), cluster());
    }

    private static KafkaClusterBuilder threeBrokers(KafkaClusterBuilder builder) {
        return builder.brokers(3).property("min.insync.replicas", "2");
    }

    private static UnevenSites of(Clusters clusters, Supplier<Site> ofWest, KafkaClusterBuilder ofEast)
            throws IOException {
        UnevenSites sites = clusters.both(
                () -> clusters.manage(ofWest.get()),
                () -> clusters.manage(Site.start(clusters, "east", ofEast)),
                (west, east) -> new UnevenSites(west, east, clusters.dir().resolve("clusters.properties")));
        String west = sites.west.cluster().bootstrapServers();
        String east = sites.east.cluster().bootstrapServers();
        sites.east.daemons().profiles().write("west", Map.of("bootstrap.servers", west));
        sites.west.daemons().profiles().write("east", Map.of("bootstrap.servers", east));
        Files.writeString(
                sites.clustersFile, "west.bootstrap.servers=" + west + "\neast.bootstrap.servers=" + east + "\n");

        return sites;
    }

    static KafkaClusterBuilder cluster() {
        return KafkaCluster.builder().property("log.cleaner.backoff.ms", "500");
    }

    /** Runs {@code mirrorctl --cluster} with the rest of a line, and returns its output. */
    String run(int exitCode, String line) {
        Console run = console(line);
        assertThat(run.exitCode())
                .as(() -> line + "\n" + run.out() + run.err() + logs(line.startsWith("west") ? west : east))
                .isEqualTo(exitCode);
        return run.out() + run.err();
    }

    /** The report of a CI run is all that remains of it. */
    private static String logs(Site site) {
        return site.daemons().byNode().values().stream()
                .flatMap(daemon -> {
                    List<String> events = daemon.logTail(500)
                            .lines()
                            .filter(line -> !line.contains(" Reporter: "))
                            .toList();
                    return Stream.concat(
                            Stream.of(daemon.name() + ":"), events.stream().skip(Math.max(0, events.size() - 10)));
                })
                .collect(Collectors.joining("\n"));
    }

    /** Like {@link #run}, whatever the exit code. */
    String output(String line) {
        Console run = console(line);
        return run.out() + run.err();
    }

    private Console console(String line) {
        return Console.in(Map.of("MIRRORCTL_CLUSTERS", clustersFile.toString()), ("--cluster " + line).split(" ", -1));
    }

    /** Creates a topic of one partition on west. The first replica leads. */
    TopicPartition create(String topic, Map<String, String> configs, Integer... replicas) {
        Records.create(west.cluster(), new NewTopic(topic, Map.of(0, List.of(replicas))).configs(configs));
        return new TopicPartition(topic, 0);
    }

    /** Not idempotent, because the cleaner would keep an empty batch of each producer. */
    static KafkaProducer<String, String> producer(Site site, String acks) {
        Map<String, Object> configs = new HashMap<>(site.cluster().client());
        configs.putAll(Map.of("acks", acks, "enable.idempotence", false));
        return new KafkaProducer<>(configs, new StringSerializer(), new StringSerializer());
    }

    static ProducerRecord<String, String> record(
            TopicPartition partition, int minute, String key, @Nullable String value) {
        return new ProducerRecord<>(partition.topic(), 0, HOUR_AGO + minute * 60_000L, key, value);
    }

    /** Writes one batch for each key. */
    static void write(Site site, TopicPartition partition, int minute, String... keys) throws Exception {
        try (KafkaProducer<String, String> producer = producer(site, "all")) {
            for (String key : keys) {
                producer.send(record(partition, minute, key, "minute " + minute))
                        .get();
            }
        }
    }

    static List<Long> offsets(Site site, int node, TopicPartition partition) {
        return LogBytes.batches(site.cluster().node(node), partition).stream()
                .map(batch -> batch.header().baseOffset())
                .toList();
    }

    static void awaitEnd(Site site, TopicPartition partition, long end) {
        eventually(
                () -> assertThat(site.offsets().of(List.of(partition.topic())).values())
                        .as("%s", partition)
                        .extracting(Offsets::highWatermark)
                        .containsExactly(end));
    }

    void awaitInSync(TopicPartition partition, Integer... brokers) {
        eventually(() -> assertThat(west.offsets()
                        .admin()
                        .describeTopics(List.of(partition.topic()))
                        .allTopicNames()
                        .get()
                        .values()
                        .iterator()
                        .next()
                        .partitions()
                        .get(0)
                        .isr())
                .as("the ISR of %s", partition)
                .extracting(Node::id)
                .containsExactlyInAnyOrder(brokers));
    }

    /** Waits until exactly these brokers of west are in sync, and each has the bytes that east has. */
    void awaitEqual(TopicPartition partition, Integer... brokers) {
        awaitInSync(partition, brokers);
        for (int broker : brokers) {
            eventually(() -> {
                assertThat(offsets(west, broker, partition))
                        .as("%s on broker %d", partition, broker)
                        .isEqualTo(offsets(east, 1, partition));
                assertThat(LogBytes.join(LogBytes.batches(west.cluster().node(broker), partition)))
                        .isEqualTo(LogBytes.join(LogBytes.batches(east.cluster().node(1), partition)));
            });
        }
    }

    /** A topic may not exist yet, and the cleaner replaces segments while they are read. */
    static void eventually(ThrowingRunnable assertion) {
        Awaitility.await().atMost(SOON).ignoreExceptions().untilAsserted(assertion);
    }
}
