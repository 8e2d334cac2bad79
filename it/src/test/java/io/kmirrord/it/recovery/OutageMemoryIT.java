// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Sites;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.cluster.NewTopics;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.junit.Extent;
import io.kmirrord.testkit.mirror.DaemonProcess;
import io.kmirrord.testkit.process.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Measures a daemon's live heap during outages of its peers (I32). Half of the partitions are empty. Replication must continue after each
 * of {@code outage.kinds}; then the source is killed, and the mirror must fail over. {@code outage.partitions} and {@code outage.seconds}
 * set the size and the length of each outage, and {@code outage.last.seconds} that of the last one. The class histograms are kept
 * beside the destination's logs.
 */
@Tag("scale")
class OutageMemoryIT {
    private static final int PARTITIONS_PER_TOPIC = 10;
    private static final int TOPICS = Integer.getInteger("outage.partitions", 1_000) / PARTITIONS_PER_TOPIC;
    private static final int PARTITIONS = TOPICS * PARTITIONS_PER_TOPIC;
    private static final Duration LENGTH = Duration.ofSeconds(
            Integer.getInteger("outage.seconds", Extent.current().choose(45, 120)));
    private static final Duration LAST_LENGTH =
            Duration.ofSeconds(Long.getLong("outage.last.seconds", LENGTH.toSeconds()));
    private static final int SAMPLES = 4;
    private static final Duration PATIENCE = Duration.ofMinutes(15);

    /** For classes that an outage loads, and for the lookup and the error message of each partition. */
    private static final long ALLOWANCE_BYTES = (6L << 20) + 4_096L * PARTITIONS;

    private static final List<String> NAMES =
            IntStream.range(0, TOPICS).mapToObj(number -> "topic-" + number).toList();

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    /** A killed peer refuses connections, and a frozen one does not respond. */
    private enum Outage {
        SOURCE_KILLED,
        SOURCE_FROZEN,
        CONTROLLER_KILLED,
        CONTROLLER_FROZEN,
        BROKER_KILLED,
        BROKER_FROZEN;

        static List<Outage> selected() {
            Pattern wanted = Pattern.compile(
                    System.getProperty("outage.kinds", Extent.current().choose("SOURCE_FROZEN", ".*")));
            return Stream.of(values())
                    .filter(outage -> wanted.matcher(outage.name()).matches())
                    .toList();
        }

        KafkaNode peer(MirrorFixture fixture) {
            return switch (this) {
                case SOURCE_KILLED, SOURCE_FROZEN -> fixture.source().brokers().getFirst();
                case CONTROLLER_KILLED, CONTROLLER_FROZEN ->
                    fixture.destination().controllers().getFirst();
                case BROKER_KILLED, BROKER_FROZEN ->
                    fixture.destination().brokers().getFirst();
            };
        }

        boolean kills() {
            return this == SOURCE_KILLED || this == CONTROLLER_KILLED || this == BROKER_KILLED;
        }
    }

    /** The live objects of the daemon, as {@code jcmd} lists them. */
    private record Histogram(String text) {
        /** A full GC leaves some dead space in place, which it fills with arrays. */
        long bytes() {
            return sum("(?m)^Total +\\d+ +(\\d+)")
                    - sum("(?m)^ *\\d+: +\\d+ +(\\d+) +\\S*jdk\\.internal\\.vm\\.Filler");
        }

        long instances(String simpleName) {
            return sum("(?m)^ *\\d+: +(\\d+) +\\d+ +io\\.kmirrord\\.\\S+\\." + simpleName + "$");
        }

        private long sum(String figure) {
            return Pattern.compile(figure)
                    .matcher(text)
                    .results()
                    .mapToLong(match -> Long.parseLong(match.group(1)))
                    .sum();
        }
    }

    @Test
    void theHeapStaysLevelAndTheMirrorContinuesOrFailsOver() throws Exception {
        int heapMb = 512 + PARTITIONS / 5;
        MirrorFixture fixture = MirrorFixture.start(
                CLUSTERS,
                Sites.oneBroker().heapMb(heapMb),
                KafkaCluster.builder().brokers(1).dedicatedControllers(1).heapMb(heapMb),
                List.of(),
                Map.of());
        try (Admin admin = fixture.source().admin()) {
            NewTopics.create(
                    admin,
                    PATIENCE,
                    NAMES.stream()
                            .map(name -> new NewTopic(name, PARTITIONS_PER_TOPIC, (short) 1))
                            .toArray(NewTopic[]::new));
        }
        fixture.startTopics(List.of("topic-.*"));
        awaitState(fixture, StateName.MIRRORING);
        replicate(fixture);
        Histogram normal = sample(fixture, "normal");
        assertThat(normal.instances("CopyRunner")).as("replicating partitions").isEqualTo(PARTITIONS);

        for (Outage outage : Outage.selected()) {
            KafkaNode peer = outage.peer(fixture);
            if (outage.kills()) {
                peer.kill();
                observe(fixture, outage.name(), LENGTH, normal);
                peer.start();
            } else {
                peer.pause();
                observe(fixture, outage.name(), LENGTH, normal);
                peer.resume();
            }
            replicate(fixture);
            sample(fixture, "after-" + outage);
        }

        Outage.SOURCE_KILLED.peer(fixture).kill();
        observe(fixture, "SOURCE_LOST", LAST_LENGTH, normal);
        Console failover = Console.at(fixture.destination(), "failover", fixture.mirror(), "--yes", "--timeout", "15m");
        assertThat(failover.exitCode()).as(failover.out() + failover.err()).isZero();
        awaitState(fixture, StateName.STOPPED);
        sample(fixture, "after-failover");
    }

    private static void awaitState(MirrorFixture fixture, StateName state) {
        NAMES.forEach(
                name -> fixture.mirrors().awaitState(fixture.mirror(), name, PARTITIONS_PER_TOPIC, state, PATIENCE));
    }

    /** Writes a record to every second partition, and waits until the destination has them. */
    private static void replicate(MirrorFixture fixture) throws Exception {
        try (Producer<String, String> producer =
                Clients.producer(fixture.source().bootstrapServers(), "batch.size", 256, "delivery.timeout.ms", (int)
                        PATIENCE.toMillis())) {
            List<Future<RecordMetadata>> responses = new ArrayList<>();
            for (String name : NAMES) {
                for (int partition = 0; partition < PARTITIONS_PER_TOPIC; partition += 2) {
                    responses.add(producer.send(new ProducerRecord<>(name, partition, null, "record")));
                }
            }
            for (Future<RecordMetadata> response : responses) {
                response.get();
            }
        }
        fixture.awaitMirrored(NAMES, PATIENCE);
    }

    private static void observe(MirrorFixture fixture, String outage, Duration length, Histogram normal)
            throws Exception {
        Duration step = length.dividedBy(SAMPLES);
        for (int number = 1; number <= SAMPLES; number++) {
            assertThat(Poll.until(step, () -> !daemon(fixture).isAlive()))
                    .as(() -> "the daemon has exited\n" + fixture.daemonLogs())
                    .isFalse();
            String label = outage + "-" + step.multipliedBy(number).toSeconds() + "s";
            Histogram now = sample(fixture, label);
            assertThat(now.instances("LeaderLookup")).as("lookups, " + label).isLessThanOrEqualTo(PARTITIONS);
            assertThat(now.bytes()).as("live heap, " + label).isBetween(1L, normal.bytes() + ALLOWANCE_BYTES);
        }
    }

    private static DaemonProcess daemon(MirrorFixture fixture) {
        return fixture.daemons()
                .beside(fixture.destination().brokers().getFirst().id());
    }

    private static Histogram sample(MirrorFixture fixture, String label) throws IOException, InterruptedException {
        Path output = fixture.destination().dir().resolve("histogram-" + label + ".log");
        Process jcmd = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                        Long.toString(daemon(fixture).process().pid()),
                        "GC.class_histogram")
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(jcmd.waitFor(2, TimeUnit.MINUTES) && jcmd.exitValue() == 0)
                    .as("jcmd succeeds; see %s", output)
                    .isTrue();
        } finally {
            jcmd.destroyForcibly();
        }
        Histogram histogram = new Histogram(Files.readString(output));
        System.out.printf(
                Locale.ROOT,
                "outage: %d partitions, %s: %.1f MiB live, %d lookups, %d futures%n",
                PARTITIONS,
                label,
                histogram.bytes() / (double) (1 << 20),
                histogram.instances("LeaderLookup"),
                histogram.sum("(?m)^ *\\d+: +(\\d+) +\\d+ +java\\.util\\.concurrent\\.CompletableFuture "));
        return histogram;
    }
}
