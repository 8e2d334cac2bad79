// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import static io.kmirrord.it.fixture.AdminAnswers.answer;
import static java.util.Objects.requireNonNull;

import io.kmirrord.it.claims.OutageScenario.Topic;
import io.kmirrord.it.claims.OutageScenario.Twist;
import io.kmirrord.it.claims.ReplicaLog.Item;
import io.kmirrord.it.fixture.Clients;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.cluster.NewTopics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.awaitility.Awaitility;

/** The producers of a history with a cluster operator, and the records that each cluster must have. Not thread-safe. */
final class Traffic implements AutoCloseable {
    /** Two such records do not fit into a segment of a compacted topic, so the history decides when the cleaner can run. */
    static final int LARGE_BYTES = 530_000;

    private static final Map<String, String> COMPACTED =
            Map.of("cleanup.policy", "compact", "segment.bytes", "1048576", "min.cleanable.dirty.ratio", "0");

    private final OutageScenario scenario;
    private final List<TopicPartition> written = new ArrayList<>();
    private final Map<Brokers, Producer<String, String>> producers = new HashMap<>();
    private final Map<Brokers, Map<TopicPartition, List<Item>>> ledgers = new HashMap<>();
    private int sequence;

    private record Write(String key, String value) {}

    Traffic(OutageScenario scenario) {
        this.scenario = scenario;
    }

    void createTopics(Brokers cluster) {
        for (Topic topic : Topic.values()) {
            create(cluster, scenario.name(topic), topic.partitions);
        }
        written.remove(new TopicPartition(scenario.name(Topic.EVENTS), Topic.EVENTS.partitions - 1));
    }

    void createAnotherTopic(Brokers cluster) {
        create(cluster, scenario.mirror() + "-NEW" + written.size(), 1);
        send(cluster, producer(cluster), List.of(written.get(written.size() - 1)), partition -> List.of(newKey()));
    }

    private void create(Brokers cluster, String topic, int partitions) {
        Map<String, String> configs = new HashMap<>(scenario.isCompacted(topic) ? COMPACTED : Map.of());
        if (topic.equals(scenario.name(Topic.TABLE)) && scenario.expiry() != OutageScenario.Expiry.NONE) {
            configs.putAll(Tombstones.SHORT_LIVED);
        }
        NewTopics.create(
                cluster.admin(), Patience.RECOVERY, new NewTopic(topic, partitions, (short) 3).configs(configs));
        IntStream.range(0, partitions).forEach(partition -> written.add(new TopicPartition(topic, partition)));
    }

    /** Returns the acknowledged records of a partition, for the cluster to which they were written or have moved. */
    List<Item> acknowledged(Brokers cluster, TopicPartition partition) {
        return ledgers.computeIfAbsent(cluster, key -> new HashMap<>())
                .computeIfAbsent(partition, key -> new ArrayList<>());
    }

    /** Makes a cluster responsible for the other's records below an offset of each partition. */
    void handOver(Brokers from, Brokers to, Function<TopicPartition, Long> ends) {
        ledgers.remove(to);
        for (TopicPartition partition : written) {
            acknowledged(from, partition).stream()
                    .filter(item -> item.offset() < ends.apply(partition))
                    .forEach(acknowledged(to, partition)::add);
        }
    }

    /** Adds keys that no later write replaces, so that a wrong table stays wrong. */
    void insert(Brokers cluster) {
        send(cluster, producer(cluster), written, partition -> List.of(newKey(), newKey(), newKey(), hot(0)));
    }

    /**
     * Adds a key and deletes the newest one: a replica that keeps these records has a key too many, and lacks another.
     *
     * @param inDrill whether a drill suspends compaction, so that a tail can only be made ready for the cleaner
     */
    void diverge(Brokers cluster, boolean inDrill) {
        List<String> topics = scenario.diverging().stream().map(scenario::name).toList();
        List<TopicPartition> partitions = written.stream()
                .filter(partition -> topics.contains(partition.topic()))
                .toList();
        send(cluster, producer(cluster), partitions, partition -> replaceKey(cluster, partition));
        if (!scenario.twists().contains(Twist.COMPACTED_TAIL)) {
            return;
        }
        if (inDrill) {
            writeReplaced(cluster, partitions);
        } else {
            compact(cluster, partitions);
        }
    }

    private List<Write> replaceKey(Brokers cluster, TopicPartition partition) {
        String newest = acknowledged(cluster, partition).stream()
                .filter(item -> item.key().startsWith("k") && !item.value().isEmpty())
                .map(Item::key)
                .reduce("absent", (older, newer) -> newer);
        return List.of(newKey(), new Write(newest, ""));
    }

    /** Writes to the compacted topics, and waits until every in-sync replica has removed the first of these records by compaction. */
    void compact(Brokers cluster) {
        compact(cluster, written);
    }

    private void compact(Brokers cluster, List<TopicPartition> candidates) {
        List<Write> replaced = writeReplaced(cluster, candidates);
        cluster.await(
                "the cleaners have run",
                () -> cluster.inSyncReplicas().stream()
                        .flatMap(replica -> replica.log().items().stream())
                        .noneMatch(item -> replaced.contains(new Write(item.key(), item.value()))));
    }

    /** Returns the records that the cleaner can now remove from the compacted ones of these partitions. */
    private List<Write> writeReplaced(Brokers cluster, List<TopicPartition> candidates) {
        List<TopicPartition> tables = candidates.stream()
                .filter(partition -> scenario.isCompacted(partition.topic()))
                .toList();
        List<Write> replaced = List.of(hot(0), hot(0), hot(0), hot(0));
        send(cluster, producer(cluster), tables, partition -> replaced);
        send(cluster, producer(cluster), tables, partition -> List.of(hot(LARGE_BYTES), hot(LARGE_BYTES)));
        return replaced;
    }

    /** Deletes the oldest key of a table, which both clusters have, and compacts until no in-sync replica has a trace of it. */
    void deleteWithoutTrace(Brokers cluster, TopicPartition table) {
        String key = requireNonNull(cluster.leaderLogs().get(table)).items().stream()
                .filter(item -> item.key().startsWith("k"))
                .findFirst()
                .orElseThrow()
                .key();
        send(cluster, producer(cluster), List.of(table), same -> List.of(new Write(key, "")));
        Awaitility.await("the tombstone of " + key + " has expired")
                .atMost(Patience.RECOVERY)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(5))
                .until(() -> {
                    compact(cluster, List.of(table));
                    return cluster.inSyncReplicas().stream()
                            .flatMap(replica -> replica.log().items().stream())
                            .noneMatch(item -> item.key().equals(key));
                });
    }

    void bulk(Brokers cluster, TopicPartition partition, long bytes) {
        send(
                cluster,
                producer(cluster),
                List.of(partition),
                same -> Stream.generate(() -> hot(LARGE_BYTES))
                        .limit(bytes / LARGE_BYTES)
                        .toList());
    }

    /** Kills a broker after it has appended records that its followers have not fetched; returns how many Kafka lost. */
    int killAheadOfFollowers(Brokers cluster, KafkaNode leader) {
        Map<TopicPartition, TopicPartitionInfo> partitions = cluster.partitions();
        List<TopicPartition> led = written.stream()
                .filter(partition ->
                        requireNonNull(partitions.get(partition)).leader().id() == leader.id())
                .toList();
        List<KafkaNode> followers = cluster.site().cluster().brokers().stream()
                .filter(broker -> broker.id() != leader.id())
                .toList();
        try (Producer<String, String> producer = open(cluster, "1")) {
            // The producer needs its metadata before the other brokers stop responding.
            send(cluster, producer, led, partition -> List.of(hot(0)));
            followers.forEach(KafkaNode::pause);
            try {
                // These records complete the followers' pending fetch requests.
                send(cluster, producer, led, partition -> List.of(hot(0)));
                send(cluster, producer, led, partition -> replaceKey(cluster, partition));
                leader.kill();
            } finally {
                followers.forEach(KafkaNode::resume);
            }
        }
        Map<TopicPartition, ReplicaLog> elected = cluster.leaderLogs();
        int lost = 0;
        for (TopicPartition partition : led) {
            List<Item> ledger = acknowledged(cluster, partition);
            List<Item> tail = new ReplicaLog(ledger)
                    .from(requireNonNull(elected.get(partition)).end());
            ledger.removeAll(tail);
            lost += tail.size();
        }
        return lost;
    }

    /** Runs an action while a transaction is open, and returns once its abort marker is in the log. */
    void duringTransaction(Brokers cluster, Runnable action) {
        TopicPartition partition = scenario.first(Topic.EVENTS);
        try (Producer<String, String> producer =
                Clients.transactional(cluster.bootstrapServers(), scenario.mirror(), 900_000)) {
            producer.beginTransaction();
            send(cluster, producer, List.of(partition), same -> List.of(newKey()));
            action.run();
            producer.abortTransaction();
        }
        cluster.await(
                "the transaction is aborted",
                () -> cluster.site().offsets().everyTransactionHasItsMarker(List.of(partition.topic())));
    }

    private Write newKey() {
        sequence++;
        return new Write("k" + sequence, "v" + sequence);
    }

    private Write hot(int paddingBytes) {
        sequence++;
        return new Write("hot", "v" + sequence + " ".repeat(paddingBytes));
    }

    private void send(
            Brokers cluster,
            Producer<String, String> producer,
            List<TopicPartition> partitions,
            Function<TopicPartition, List<Write>> writes) {
        record Sent(TopicPartition partition, Write write, Future<RecordMetadata> response) {}
        List<Sent> inFlight = new ArrayList<>();
        for (TopicPartition partition : partitions) {
            for (Write write : writes.apply(partition)) {
                inFlight.add(new Sent(
                        partition,
                        write,
                        producer.send(new ProducerRecord<>(
                                partition.topic(),
                                partition.partition(),
                                write.key(),
                                write.value().isEmpty() ? null : write.value()))));
            }
        }
        for (Sent sent : inFlight) {
            acknowledged(cluster, sent.partition())
                    .add(new Item(
                            answer(sent.response()).offset(),
                            ReplicaLog.Type.DATA,
                            sent.write().key(),
                            sent.write().value().strip()));
        }
    }

    private Producer<String, String> producer(Brokers cluster) {
        return producers.computeIfAbsent(cluster, key -> open(cluster, "all"));
    }

    /** The cleaner would keep the last batch of an idempotent producer. The timeouts outlast the removal of a replica from the ISR. */
    private static Producer<String, String> open(Brokers cluster, String acks) {
        return Clients.producer(
                cluster.bootstrapServers(),
                "acks",
                acks,
                "enable.idempotence",
                false,
                "max.in.flight.requests.per.connection",
                1,
                "request.timeout.ms",
                60_000,
                "delivery.timeout.ms",
                120_000);
    }

    @Override
    public void close() {
        producers.values().forEach(producer -> producer.close(Duration.ZERO));
    }
}
