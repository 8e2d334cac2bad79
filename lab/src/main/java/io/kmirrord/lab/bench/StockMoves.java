// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.lab.bench.ClusterPair.Side;
import io.kmirrord.statetopic.kafka.RoutedClients;
import io.kmirrord.statetopic.kafka.Routes;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.process.Poll;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * The work of a failover and of a failback as Kafka does it within one cluster, on an open topic with three replicas on three brokers.
 * Not thread-safe.
 */
record StockMoves(Run run, Side side, Topics topics, WideTopics wide) {
    private static final List<Integer> BROKERS = List.of(1, 2, 3);
    private static final int TAIL_RECORDS = 3;
    /** Longer than {@code replica.fetch.wait.max.ms}, so that a suspended follower has no fetch that could receive the tail. */
    private static final Duration LAST_FETCH = Duration.ofMillis(800);

    /** Gives every partition another preferred leader. */
    void prepareElection() {
        reorder(partition -> Run.inTurn(BROKERS, partition + 1));
    }

    /** Elects the prepared leaders, and then writes a record to every partition. */
    void electAndWrite() {
        elect(side.admin());
        wide.write(side.cluster(), "after the election", 1);
    }

    /**
     * Times an election after which two replicas of every partition truncate, until all three have acknowledged a new record. The new
     * leader lacks the tail because it was suspended, for less than its session timeout. Restores the original leaders.
     */
    double truncateAfterElection() {
        int controller = Topics.result(side.admin().describeMetadataQuorum().quorumInfo())
                .leaderId();
        KafkaNode behind = side.cluster().node(controller % BROKERS.size() + 1);
        List<Integer> others = BROKERS.stream().filter(id -> id != behind.id()).toList();
        reorder(partition -> Stream.concat(Run.inTurn(others, partition).stream(), Stream.of(behind.id()))
                .toList());
        elect(side.admin());
        reorder(partition ->
                Stream.concat(Stream.of(behind.id()), others.stream()).toList());
        // A former leader that lags would accept the first acks=1 write and then truncate it.
        BROKERS.forEach(this::awaitMetadata);

        long startNanos;
        long common;
        try (Admin running = adminWithout(behind, side.cluster().node(controller));
                KafkaProducer<String, String> tail = leaderOnlyProducer()) {
            write(tail, 1);
            wide.write(side.cluster(), "common", 1);
            common = wide.end(side.admin());
            Topics.result(running.describeCluster().nodes());
            run.settle();
            behind.pause();
            try {
                Poll.until(LAST_FETCH, () -> false);
                write(tail, TAIL_RECORDS);
                Topics.await("two replicas have the tail", () -> bytes(others.get(0)) == bytes(others.get(1)));
                startNanos = System.nanoTime();
                elect(running);
                // A former leader must know of the election before the suspended broker can fetch its tail.
                others.forEach(this::awaitMetadata);
            } finally {
                behind.resume();
            }
        }
        wide.write(side.cluster(), "after the truncation", 1);
        double seconds = (System.nanoTime() - startNanos) / 1e9;

        wide.requireRecord(side.cluster(), common, "after the truncation");
        topics.awaitInSync(wide.topics().get(0));
        reorder(partition -> Run.inTurn(BROKERS, partition));
        elect(side.admin());
        return seconds;
    }

    /** An ordinary client could send the election to the suspended broker. */
    private static Admin adminWithout(KafkaNode avoided, KafkaNode instead) {
        Map<String, Object> settings = new HashMap<>(Routes.properties(Map.of(address(avoided), address(instead))));
        settings.put("bootstrap.servers", instead.address());
        // Kafka would otherwise reject the connections that reach another node than the client expects.
        settings.put("metadata.recovery.strategy", "none");
        return RoutedClients.admin(settings);
    }

    private static InetSocketAddress address(KafkaNode broker) {
        return InetSocketAddress.createUnresolved("127.0.0.1", broker.plan().port());
    }

    private KafkaProducer<String, String> leaderOnlyProducer() {
        return new KafkaProducer<>(
                Map.of(
                        "bootstrap.servers",
                        side.cluster().bootstrapServers(),
                        "acks",
                        "1",
                        "linger.ms",
                        1_000,
                        "batch.size",
                        512),
                new StringSerializer(),
                new StringSerializer());
    }

    private void write(KafkaProducer<String, String> producer, int records) {
        Writes.all(
                producer,
                wide.partitions().stream()
                        .flatMap(partition -> IntStream.range(0, records)
                                .mapToObj(index -> new ProducerRecord<String, String>(
                                        partition.topic(), partition.partition(), null, "tail"))));
    }

    private long bytes(int broker) {
        return topics.bytes(wide.topics().get(0), List.of(broker));
    }

    /** Waits until a broker has applied the last election. Brokers apply the metadata in order. */
    private void awaitMetadata(int broker) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(broker));
        ConfigEntry harmless =
                new ConfigEntry("max.connections", Long.toString(1_000_000 + System.nanoTime() % 1_000_000_000));
        Topics.result(side.admin()
                .incrementalAlterConfigs(
                        Map.of(resource, List.of(new AlterConfigOp(harmless, AlterConfigOp.OpType.SET))))
                .all());
        Topics.await(
                "broker " + broker + " has applied the election",
                () -> Topics.result(
                                side.admin().describeConfigs(List.of(resource)).all())
                        .values()
                        .stream()
                        .allMatch(config -> harmless.value()
                                .equals(config.get(harmless.name()).value())));
    }

    private void reorder(IntFunction<List<Integer>> replicas) {
        Topics.result(side.admin()
                .alterPartitionReassignments(wide.partitions().stream()
                        .collect(Collectors.toMap(
                                partition -> partition,
                                partition -> Optional.of(
                                        new NewPartitionReassignment(replicas.apply(partition.partition()))))))
                .all());
    }

    private void elect(Admin admin) {
        Topics.result(admin.electLeaders(ElectionType.PREFERRED, Set.copyOf(wide.partitions()))
                .partitions());
    }
}
