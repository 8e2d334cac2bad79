// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.consistent;

import static io.kmirrord.it.fixture.AdminAnswers.answer;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Places;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.mirror.DaemonProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/** Ordinary events before a disaster. The topics and groups that they add to a mirror start with its name. Not thread-safe. */
final class Preludes implements AutoCloseable {
    static final int OLD_RECORDS = 10;
    static final int IDLE_OFFSET = 2;

    private static final int UNRELATED_GROUPS = 1_000;
    private static final int COMMITS_PER_BURST = 25;
    private static final long BURST_MS = 250;
    private static final int LONGEST_TRANSACTION_MS = 900_000;

    private final MirrorFixture fixture;
    private final String mirror;
    private final Places groups;
    private final List<String> topics = new ArrayList<>();
    private final List<Producer<String, String>> producers = new ArrayList<>();
    private final List<Worker> workers = new ArrayList<>();

    Preludes(MirrorFixture fixture) {
        this.fixture = fixture;
        mirror = fixture.mirror();
        groups = new Places(fixture.source());
    }

    /** Returns the topics that were added to the mirror. */
    List<String> topics() {
        return List.copyOf(topics);
    }

    private TopicPartition create(String name, Map<String, String> configs) {
        Records.create(
                fixture.source(),
                new NewTopic(name, 1, (short) fixture.source().brokers().size()).configs(configs));
        TopicPartition partition = new TopicPartition(name, 0);
        Records.write(fixture.source(), partition, OLD_RECORDS, "old");
        return partition;
    }

    /** Creates a topic with an idle group of the same name, and starts it. */
    private TopicPartition start(String suffix, Map<String, String> configs, String... options) {
        TopicPartition partition = create(mirror + suffix, configs);
        groups.commit(partition.topic(), partition, IDLE_OFFSET);
        Console started = Console.at(
                fixture.destination(),
                Stream.concat(Stream.of("start", mirror, "--topics", partition.topic()), Stream.of(options))
                        .toArray(String[]::new));
        assertThat(started.exitCode()).as("%s", started).isZero();
        awaitRecoverable(partition);
        return partition;
    }

    private void awaitRecoverable(TopicPartition partition) {
        topics.add(partition.topic());
        Await.until(
                partition + " is replicated",
                () -> Optional.ofNullable(fixture.destinationOffsets()
                                .of(List.of(partition.topic()))
                                .get(partition))
                        .filter(offsets -> offsets.highWatermark() == OLD_RECORDS)
                        .isPresent());
        if (Mode.selected() == Mode.CONSISTENT) {
            awaitFirstPoint(partition.topic());
        }
    }

    /** A topic's first point follows its start by a few seconds. The plan of the whole mirror would wait for the applications too. */
    private void awaitFirstPoint(String topic) {
        Await.until(
                topic + " has a recovery point",
                () -> Console.at(fixture.destination(), "plan", "failover", mirror, "--consistent", "--topics", topic)
                                .exitCode()
                        == 0);
    }

    /** Mirrors a topic, and deletes it on the source. */
    TopicPartition deleteTopic() {
        TopicPartition partition = start("-deleted", Map.of());
        answer(groups.admin().deleteTopics(List.of(partition.topic())).all());
        return partition;
    }

    /** Starts a topic at its end, above the offset of its group. */
    TopicPartition startFromLatest() {
        return start("-latest", Map.of(), "--from", "latest");
    }

    /** Mirrors a topic whose records will expire on the destination before its group has consumed them. */
    TopicPartition startShortLived() {
        return start("-short", Map.of());
    }

    /** Lets the destination's retention delete the records of {@link #startShortLived}, as the hours after a disaster would. */
    static void expire(MirrorFixture fixture, TopicPartition partition) {
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, partition.topic());
        AlterConfigOp shorter = new AlterConfigOp(new ConfigEntry("retention.ms", "1"), AlterConfigOp.OpType.SET);
        answer(fixture.destinationOffsets()
                .admin()
                .incrementalAlterConfigs(Map.of(topic, List.of(shorter)))
                .all());
        Await.until(
                "the records of " + partition + " have expired",
                () -> fixture.destinationOffsets().require(partition).logStart() == OLD_RECORDS);
    }

    /** Opens a transaction with records and offsets outside of the mirror, and never ends it. */
    @SuppressWarnings("removal") // A group without members has no other way to send offsets to a transaction.
    void holdForeignTransaction() {
        TopicPartition partition = create("foreign-" + mirror, Map.of());
        Producer<String, String> producer =
                Clients.transactional(fixture.source().bootstrapServers(), partition.topic(), LONGEST_TRANSACTION_MS);
        producers.add(producer);
        producer.beginTransaction();
        answer(producer.send(new ProducerRecord<>(partition.topic(), "open")));
        producer.sendOffsetsToTransaction(
                Map.of(partition, new OffsetAndMetadata(1)), new ConsumerGroupMetadata(partition.topic()));
    }

    /** Creates a topic that the mirror finds by a pattern. */
    TopicPartition discoverTopic() {
        fixture.startTopics(List.of(mirror + "-found.*"));
        TopicPartition partition = create(mirror + "-found", Map.of());
        awaitRecoverable(partition);
        return partition;
    }

    /** Creates 1,000 groups outside of the mirror, which together keep committing 100 offsets per second. */
    void commitUnrelatedGroups() {
        TopicPartition partition = create("busy-" + mirror, Map.of());
        AtomicInteger commits = new AtomicInteger();
        Supplier<KafkaFuture<Void>> burst = () -> KafkaFuture.allOf(IntStream.range(0, COMMITS_PER_BURST)
                .map(any -> commits.getAndIncrement())
                .mapToObj(number -> groups.admin()
                        .alterConsumerGroupOffsets(
                                "busy-" + number % UNRELATED_GROUPS,
                                Map.of(partition, new OffsetAndMetadata(number / UNRELATED_GROUPS)))
                        .all())
                .toArray(KafkaFuture<?>[]::new));
        while (commits.get() < UNRELATED_GROUPS) {
            answer(burst.get());
        }
        workers.add(Worker.start(partition.topic(), worker -> {
            while (worker.runsAfter(BURST_MS)) {
                answer(burst.get());
            }
        }));
    }

    /** Restarts each broker of the source, and then each broker of the destination with its daemon. */
    void restartBothClusters() {
        for (KafkaNode broker : fixture.source().brokers()) {
            broker.restart();
            awaitInSync(groups.admin());
        }
        for (KafkaNode broker : fixture.destination().brokers()) {
            DaemonProcess daemon = fixture.daemons().beside(broker.id());
            daemon.stop();
            broker.restart();
            daemon.start();
            awaitInSync(fixture.destinationOffsets().admin());
        }
    }

    private static void awaitInSync(Admin admin) {
        Await.until("all replicas are in sync", () -> {
            Set<String> names = answer(
                    admin.listTopics(new ListTopicsOptions().listInternal(true)).names());
            return answer(admin.describeTopics(names).allTopicNames()).values().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .allMatch(partition ->
                            partition.isr().size() == partition.replicas().size());
        });
    }

    /** Stops without waiting for the source. */
    @Override
    public void close() {
        workers.forEach(Worker::requireHealthy);
        workers.forEach(Worker::kill);
        producers.forEach(producer -> producer.close(Duration.ZERO));
        // A timeout of zero would make the call wait indefinitely for the client's thread.
        groups.admin().close(Duration.ofMillis(1));
    }
}
