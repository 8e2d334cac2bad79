// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.twin;

import static io.kmirrord.it.fixture.AdminAnswers.answer;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.testkit.cluster.KafkaCluster;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.DescribeProducersResult;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.common.TopicPartition;

/**
 * Writes the same records to every partition in rounds, and compares the twins after each. The producers live as long as the history and
 * take turns, so the order of all records is determined. Each writes in every round, so that a replica that is rebuilt from the log knows
 * them all. Not thread-safe.
 */
final class Traffic implements AutoCloseable {
    private static final long LOAD_INTERVAL_MS = 250;

    private final Replicas replicas;
    private final Application idempotent;
    private final Application transactional;
    private final RawClient raw;
    private final LogReader committed;
    private final LogReader uncommitted;
    private final Set<Long> liveProducers = new HashSet<>();

    /** The values of this round that a read_committed consumer must receive. */
    private final List<String> owed = new ArrayList<>();

    private Map<TopicPartition, List<LogReader.Entry>> logs = Map.of();
    private boolean marked = true;
    private int round;
    private int values;

    Traffic(KafkaCluster cluster, Replicas replicas) {
        this.replicas = replicas;
        this.idempotent = Application.idempotent(cluster, replicas::partitions);
        this.transactional = Application.transactional(cluster, replicas::partitions, "twins");
        this.raw = new RawClient(replicas);
        this.committed = new LogReader(cluster, "read_committed");
        this.uncommitted = new LogReader(cluster, "read_uncommitted");
    }

    /** Plays the first round. */
    void start() {
        begin();
        finish();
        // This partition was empty, so it knows no producer from before the moves.
        TopicPartition partition =
                new TopicPartition(Kind.NEVER_MIRRORED.topics().get(0), 1);
        liveProducers.addAll(producerIds(replicas.admin().describeProducers(List.of(partition)), partition));
        assertThat(liveProducers).hasSize(3);
    }

    /**
     * Accepts a known difference from now on. A replica without the mark cannot distinguish a producer that is between two transactions
     * from a mirrored one, and forgets it once. That producer has no batch to retry, and its coordinator checks its epoch.
     */
    void markMayBeAbsent() {
        marked = false;
    }

    /** Plays a round whose producers are idle during the operation. */
    void idleDuring(Runnable operation) {
        operation.run();
        probe();
        begin();
        finish();
    }

    /** Plays a round with writes in flight during the operation. In two rounds of three, a transaction is open too. */
    void busyDuring(Runnable operation) {
        if (round % 3 == 0) {
            idleDuring(() -> underLoad(operation));
        } else {
            begin();
            underLoad(operation);
            probe();
            finish();
        }
    }

    private void underLoad(Runnable operation) {
        CountDownLatch done = new CountDownLatch(1);
        FutureTask<Boolean> load = new FutureTask<>(() -> {
            do {
                String value = next("load", true);
                idempotent.send(value, value);
            } while (!done.await(LOAD_INTERVAL_MS, TimeUnit.MILLISECONDS));
            return true;
        });
        new Thread(load, "twin-load").start();
        try {
            operation.run();
        } finally {
            done.countDown();
        }
        answer(load);
        idempotent.flush();
    }

    private void probe() {
        raw.probe();
        DescribeProducersResult described = replicas.admin().describeProducers(replicas.partitions());
        Twins.assertAgree(
                "the live producers that the leader knows",
                Twins.each(
                        replicas.partitions(),
                        partition -> producerIds(described, partition).stream()
                                .filter(liveProducers::contains)
                                .collect(Collectors.toSet())));
    }

    private List<Long> producerIds(DescribeProducersResult described, TopicPartition partition) {
        return answer(described.partitionResult(partition)).activeProducers().stream()
                .filter(producer -> marked || producer.lastSequence() >= 0)
                .map(ProducerState::producerId)
                .toList();
    }

    private void begin() {
        transactional.begin(next("transactional", commits()));
    }

    private boolean commits() {
        return round % 2 == 0;
    }

    private void finish() {
        idempotent.write(next("idempotent", true));
        transactional.write(next("transactional", commits()));
        transactional.end(commits());
        compare(raw.write(next("raw", true)));
        // A follower that does not append these records has left the ISR, or they would not have been acknowledged.
        replicas.settle();
        owed.clear();
        round++;
    }

    private String next(String producer, boolean visible) {
        String value = producer + "-" + values++;
        if (visible) {
            owed.add(value);
        }
        return value;
    }

    /** The cleaner's progress differs between twins, so its effects are left out: older values of a key, and aborted records. */
    private void compare(Map<TopicPartition, Long> lastOffsets) {
        logs = committed.read(lastOffsets);
        Map<TopicPartition, List<LogReader.Entry>> visible = new HashMap<>(logs);
        visible.replaceAll((partition, log) -> Kind.isCompacted(partition.topic()) ? LogReader.compacted(log) : log);
        Twins.assertAgree("the committed records", visible);
        logs.forEach((partition, log) -> assertThat(log)
                .as("%s", partition)
                .extracting(LogReader.Entry::value)
                .endsWith(owed.toArray(String[]::new)));
        Map<TopicPartition, Long> uncompacted = new HashMap<>(lastOffsets);
        uncompacted.keySet().retainAll(replicas.partitions(false));
        Twins.assertAgree("all records", uncommitted.read(uncompacted));
    }

    /** Writes batches of which a follower fetches one at a time. */
    void writeLargeBatches(int count) {
        for (int i = 0; i < count; i++) {
            idempotent.send(next("large", false), " ".repeat(Moves.REPLICA_FETCH_BYTES / 2));
        }
        idempotent.flush();
    }

    /** Gives each key of the compacted topics a new value or a tombstone. */
    void overwriteKeys() {
        List<LogReader.Entry> table = LogReader.compacted(
                requireNonNull(logs.get(replicas.partitions(true).get(0))));
        for (int i = 0; i < table.size(); i++) {
            idempotent.send(table.get(i).key(), i % 2 == 0 ? "round-" + round : null);
        }
        idempotent.flush();
    }

    /** Writes a record that can roll a segment, and returns the compacted partitions whose leader still has an overwritten record. */
    Set<TopicPartition> uncleaned() {
        Map<TopicPartition, List<LogReader.Entry>> dirty = committed.read(raw.write(next("raw", true)));
        dirty.keySet().retainAll(replicas.partitions(true));
        dirty.values().removeIf(log -> log.equals(LogReader.compacted(log)));
        return dirty.keySet();
    }

    @Override
    public void close() {
        idempotent.close();
        transactional.close();
        committed.close();
        uncommitted.close();
    }
}
