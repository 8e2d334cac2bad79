// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import io.kmirrord.it.claims.Damage.Harm;
import io.kmirrord.it.claims.Ledger.Position;
import io.kmirrord.it.fixture.Clients;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/**
 * Producers and consumers that know nothing of the mirror, and the records that are owed to them. An acknowledged record is owed until
 * its topic is deleted on the active cluster, or that cluster's configs let Kafka remove it. Not thread-safe.
 */
final class PlainClients {
    static final int VALUE_BYTES = 200;

    private record Acknowledged(Position position, String key, String value, Duration age) {
        String topic() {
            return position.partition().topic();
        }
    }

    /** A write that was not acknowledged. */
    record Rejection(TopicPartition partition, Duration age, Exception cause) {
        boolean isAdmittedBy(Map<String, TopicRules> topics) {
            TopicRules rules = topics.get(partition.topic());
            return rules != null && rules.admits(age);
        }
    }

    private final List<Acknowledged> log = new ArrayList<>();
    private final Set<Acknowledged> owed = new HashSet<>();
    private final Set<Acknowledged> unsettled = new HashSet<>();
    private int sequence;

    /** Writes a new key and two values of a recurring key, for each age, to each partition of these topics. */
    List<Rejection> write(Observer cluster, Map<String, TopicRules> topics, List<Duration> ages) {
        List<Rejection> rejections = new ArrayList<>();
        // A producer that stayed open would auto-create deleted topics.
        try (Producer<String, String> producer =
                Clients.producer(cluster.bootstrapServers(), "enable.metrics.push", false)) {
            topics.forEach((topic, rules) -> {
                for (int index = 0; index < rules.partitions(); index++) {
                    TopicPartition partition = new TopicPartition(topic, index);
                    for (Duration age : ages) {
                        Stream.of("recurring", "key-" + sequence, "recurring")
                                .flatMap(key -> send(producer, cluster, partition, key, age).stream())
                                .findFirst()
                                .ifPresent(rejections::add);
                    }
                }
            });
        }
        release(topics);
        return rejections;
    }

    private Optional<Rejection> send(
            Producer<String, String> producer, Observer cluster, TopicPartition partition, String key, Duration age) {
        String value = sequence++ + "x".repeat(VALUE_BYTES);
        long nowMs = System.currentTimeMillis();
        try {
            RecordMetadata stored = producer.send(new ProducerRecord<>(
                            cluster.local(partition.topic()),
                            partition.partition(),
                            nowMs - age.toMillis(),
                            key,
                            value))
                    .get();
            Acknowledged written = new Acknowledged(
                    new Position(partition, stored.offset()),
                    key,
                    value,
                    Duration.ofMillis(nowMs - stored.timestamp()));
            log.add(written);
            owed.add(written);
            unsettled.add(written);
            return Optional.empty();
        } catch (ExecutionException e) {
            return Optional.of(new Rejection(partition, age, e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    /** Gives up the records that the active cluster may remove under these rules. */
    void release(Map<String, TopicRules> active) {
        owed.removeIf(written -> mayRemove(active, written));
    }

    /** Gives up all records of a topic. */
    void forget(String topic) {
        log.removeIf(written -> written.topic().equals(topic));
        owed.removeIf(written -> written.topic().equals(topic));
    }

    /** Every record has had the time to be replicated. */
    void settled() {
        unsettled.clear();
    }

    /** Gives up the records since {@link #settled} that the standby lacks, because replication is asynchronous. */
    void failedOver(Observer standby) {
        Map<Position, String> read = standby.records(IsolationLevel.READ_COMMITTED);
        unsettled.removeIf(written -> isIn(read, written));
        owed.removeAll(unsettled);
    }

    /** Continues with the records that the new active cluster has and keeps. */
    void moveTo(Observer cluster) {
        Map<Position, String> read = cluster.records(IsolationLevel.READ_COMMITTED);
        release(TopicRules.of(cluster));
        log.removeIf(written -> !isIn(read, written));
        owed.removeIf(written -> !isIn(read, written));
    }

    long owedOutside(List<TopicPartition> partitions) {
        return owed.stream()
                .filter(written -> !partitions.contains(written.position().partition()))
                .count();
    }

    /** Reads a cluster, and returns how it falls short of the active cluster's topics and the owed records. */
    List<Damage> inspect(Observer cluster, Map<String, TopicRules> active) {
        Map<String, TopicRules> found = TopicRules.of(cluster);
        Map<Position, String> read = cluster.records(IsolationLevel.READ_COMMITTED);
        List<Damage> damages = new ArrayList<>();
        Set<String> topics = new TreeSet<>(active.keySet());
        owed.forEach(written -> topics.add(written.topic()));
        for (String topic : topics) {
            List<Acknowledged> records = owed.stream()
                    .filter(written -> written.topic().equals(topic))
                    .toList();
            TopicRules rules = found.get(topic);
            if (rules == null) {
                damages.add(new Damage(topic, Harm.ABSENT, "is absent, with " + records.size() + " records"));
                continue;
            }
            int expected = active.getOrDefault(topic, rules).partitions();
            if (rules.partitions() != expected) {
                damages.add(new Damage(
                        topic,
                        rules.partitions() < expected ? Harm.ABSENT : Harm.WIDER,
                        "has %d partitions instead of %d".formatted(rules.partitions(), expected)));
            }
            if (records.stream().anyMatch(written -> rules.expires(written.age()))
                    && !cluster.ownConfigs(topic).contains("retention.ms")) {
                damages.add(new Damage(
                        topic, Harm.SHORTER_DEFAULT, "inherits too short a retention (" + rules.retention() + ")"));
                records = records.stream()
                        .filter(written -> !rules.expires(written.age()))
                        .toList();
            }
            List<String> missing = records.stream()
                    .filter(written -> !isIn(read, written))
                    .map(written -> written.position().partition().partition() + "@"
                            + written.position().offset())
                    .sorted()
                    .toList();
            if (!missing.isEmpty()) {
                damages.add(new Damage(
                        topic,
                        Harm.RECORDS_MISSING,
                        "lacks %d of %d records %s".formatted(missing.size(), records.size(), missing)));
            }
            long atRisk = records.stream()
                    .filter(written -> mayRemove(found, written))
                    .count();
            if (atRisk > 0) {
                damages.add(new Damage(
                        topic,
                        Harm.RECORDS_AT_RISK,
                        "does not retain %d of %d records (%s)".formatted(atRisk, records.size(), rules.retention())));
            }
        }
        return damages;
    }

    private static boolean isIn(Map<Position, String> read, Acknowledged written) {
        return written.value().equals(read.get(written.position()));
    }

    private boolean mayRemove(Map<String, TopicRules> topics, Acknowledged written) {
        TopicRules rules = topics.get(written.topic());
        return rules != null && rules.mayRemove(written.age(), isSuperseded(written));
    }

    private boolean isSuperseded(Acknowledged written) {
        return log.stream()
                .anyMatch(
                        later -> later.position().offset() > written.position().offset()
                                && later.key().equals(written.key())
                                && later.position()
                                        .partition()
                                        .equals(written.position().partition()));
    }
}
