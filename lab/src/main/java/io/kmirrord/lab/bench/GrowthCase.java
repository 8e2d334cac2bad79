// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.lab.bench.GrownMirror.Cost;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.cluster.NewTopics;
import io.kmirrord.testkit.process.Poll;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;

/** The operations of {@link Growth}, in the order in which they run. Those that need warm JVMs precede those that restart them. */
enum GrowthCase {
    SALVAGE("salvage", "kB in each of 16 tails", 10_000, 16) {
        @Override
        Map<String, String> configs() {
            return Map.of("max.message.bytes", "11000000");
        }

        @Override
        List<Figure> measure(GrownMirror mirror, int size) {
            int batches = (size + 9_999) / 10_000;
            mirror.change("failover", "--drill --yes");
            mirror.write(mirror.destination(), batches, size / batches * 1_000);
            long bytes = mirror.logBytes();
            Cost cost = endDrill(mirror);
            return List.of(
                    new Figure("read by the daemon ÷ tails", cost.daemonBytes() / bytes, "≤ 1.1"), failures(mirror));
        }
    },
    RECOVERY_POINTS("recovery-points", "kB behind an open transaction", 30_000, 1) {
        @Override
        List<Figure> measure(GrownMirror mirror, int size) {

            try (Producer<byte[], byte[]> open = GrownMirror.producer(
                    mirror.source(), Map.of("transactional.id", mirror.name(), "transaction.timeout.ms", 900_000))) {
                // These create the two internal topics that the journal reads.
                open.initTransactions();
                Topics.result(mirror.source()
                        .admin()
                        .listConsumerGroupOffsets(mirror.name())
                        .all());
                mirror.change("config", "--set consistent.failover=true");
                mirror.awaitRecoveryPoint();
                open.beginTransaction();
                mirror.send(open, 0, 1);
                Cost cost = mirror.cost(() -> {
                    mirror.write(mirror.source(), Math.max(1, size / 500), 500_000);
                    mirror.awaitReplicated();
                    // Not scaled, because it must span several searches.
                    Poll.until(Duration.ofSeconds(30), () -> false);
                });
                open.commitTransaction();
                return List.of(new Figure(
                        "read by the broker beyond replication ÷ log",
                        cost.brokerBytes() / mirror.logBytes() - 1,
                        "≤ 1.1"));
            }
        }
    },
    SEGMENTS("segments", "segments", 100, 1) {
        @Override
        Map<String, String> configs() {
            return Map.of("segment.bytes", Integer.toString(1 << 20));
        }

        @Override
        void fill(LogFiles source, int size) throws IOException {
            source.records(size, 530_000, 1);
        }

        @Override
        List<Figure> measure(GrownMirror mirror, int size) throws IOException {
            require(
                    "segments",
                    LogFiles.of(mirror.destination(), mirror.name(), 0).segments(),
                    size);
            return moves(mirror);
        }
    },
    ABORTED("aborted", "aborted transactions", 100_000, 1) {
        @Override
        void fill(LogFiles source, int size) throws IOException {
            source.abortedTransactions(size);
        }

        @Override
        List<Figure> measure(GrownMirror mirror, int size) {
            // No coordinator knows the prepared transactions, and RECOVERY_POINTS measures the journal.
            mirror.change("config", "--set consistent.failover=false");
            return moves(mirror);
        }
    },
    END_DRILL("end-drill", "batches of 1 KiB in the active segment", 96_000, 1) {
        @Override
        void fill(LogFiles source, int size) throws IOException {
            source.records(size, 954, 1);
        }

        @Override
        List<Figure> measure(GrownMirror mirror, int size) {
            drill(mirror);
            Cost cost = endDrill(mirror);
            return List.of(
                    new Figure("s", cost.seconds(), AT_MOST_DOUBLE),
                    new Figure("read by the broker, MB", cost.brokerBytes() / MEGA, "no scan of the segment"),
                    failures(mirror));
        }
    },
    /** A restart removes the producer snapshot at LMO, so Kafka scans the segment as in a failback. */
    SCAN("scan", "batches of 1 KiB in the active segment", 96_000, 1) {
        @Override
        void fill(LogFiles source, int size) throws IOException {
            END_DRILL.fill(source, size);
        }

        @Override
        List<Figure> measure(GrownMirror mirror, int size) throws IOException {
            drill(mirror);
            mirror.restartBroker(files -> {});
            mirror.startDaemon();
            return List.of(
                    new Figure(
                            "`end-drill` after a broker restart, s",
                            endDrill(mirror).seconds(),
                            "none"),
                    failures(mirror));
        }
    },
    VERIFY("verify", "keys", 300_000, 1) {
        @Override
        Map<String, String> configs() {
            return Map.of("cleanup.policy", "compact");
        }

        @Override
        void fill(LogFiles source, int size) throws IOException {
            source.keys(size, 100, false);
        }

        @Override
        List<Figure> measure(GrownMirror mirror, int size) throws IOException {
            mirror.restartBroker(files -> files.keys(size, 100, true));
            mirror.startDaemon();
            Cost cost = verify(mirror);
            long bytes = mirror.logBytes();
            return List.of(
                    new Figure("read by the source ÷ log", cost.sourceBytes() / bytes, "≤ 1.1"),
                    new Figure("read by the broker ÷ log", cost.brokerBytes() / bytes, "≤ 1.1"));
        }
    },
    EPOCHS("epochs", "leader epochs in each of 3 partitions", 100_000, 3) {
        @Override
        void fill(LogFiles source, int size) throws IOException {
            source.keys(size, 0, false);
        }

        @Override
        List<Figure> measure(GrownMirror mirror, int size) throws IOException {
            GrownMirror other =
                    new GrownMirror(mirror.pair(), mirror.source(), mirror.destination(), mirror.name() + "-other", 1);
            NewTopics.create(other.source().admin(), Duration.ofMinutes(1), new NewTopic(other.name(), 1, (short) 1));
            other.write(other.source(), 1, 1);
            other.start();
            mirror.change("failover", "--yes");
            mirror.restartBroker(files -> files.epochs(size));
            mirror.startDaemon();
            Cost cost = other.cost(() -> other.change("failover", "--yes"));
            other.write(other.destination(), 1, 1);
            List<Figure> figures = List.of(
                    new Figure("`failover` of another topic after a daemon restart, s", cost.seconds(), AT_MOST_DOUBLE),
                    new Figure(
                            "read by the daemon since its start, MB",
                            mirror.totals().daemonBytes() / MEGA,
                            INDEPENDENT),
                    failures(other));
            other.remove();
            return figures;
        }
    },
    READINESS("readiness", "producers in each of 50 partitions", 10_000, 50) {
        @Override
        List<Figure> measure(GrownMirror mirror, int size) throws IOException {
            mirror.restartBroker(files -> files.producerSnapshot(size));
            mirror.startDaemon();
            requireProducers(mirror, size);
            Runnable check = () -> Topics.await(
                    "`check` reports the readiness",
                    () -> mirror.output("check").contains("for a disaster: "));
            // The first run loads classes.
            check.run();
            Cost cost = mirror.cost(check);
            return List.of(
                    new Figure("`check`, s", cost.seconds(), AT_MOST_DOUBLE),
                    new Figure("read by the daemon, MB", cost.daemonBytes() / MEGA, INDEPENDENT));
        }
    },
    PRODUCERS("producers", "producers in a partition", 10_000, 1) {
        // Without a follower, the response to an append has the high watermark, and the daemon requests no description.
        @Override
        int replicas() {
            return 2;
        }

        @Override
        void fill(LogFiles source, int size) throws IOException {
            source.records(size, 1, size);
        }

        @Override
        List<Figure> measure(GrownMirror mirror, int size) {
            requireProducers(mirror, size);
            mirror.write(mirror.source(), 300, 1);
            mirror.awaitReplicated();
            Map<Long, ThreadTimes> before = mirror.destination().cluster().brokers().stream()
                    .collect(Collectors.toMap(KafkaNode::pid, broker -> ThreadTimes.of(broker.pid())));
            try (Producer<byte[], byte[]> producer = GrownMirror.producer(mirror.source(), Map.of())) {
                for (int record = 0; record < 60; record++) {
                    mirror.send(producer, 0, 1);
                    mirror.pair().run().pause(Duration.ofMillis(250));
                }
            }
            mirror.awaitReplicated();
            double millis = before.entrySet().stream()
                    .mapToDouble(broker -> bridgeMillis(broker.getValue(), ThreadTimes.of(broker.getKey())))
                    .sum();
            return List.of(new Figure("bridge CPU time for 60 records, ms", millis, "ratio ≤ 1.5"));
        }
    };

    private static final double MEGA = 1e6;
    private static final String AT_MOST_DOUBLE = "ratio ≤ 2";
    private static final String INDEPENDENT = "ratio about 1";

    /** A result, and its target at the tenfold size. */
    record Figure(String quantity, double value, String target) {}

    final String label;
    final String unit;
    final int baseSize;
    final int partitions;

    GrowthCase(String label, String unit, int baseSize, int partitions) {
        this.label = label;
        this.unit = unit;
        this.baseSize = baseSize;
        this.partitions = partitions;
    }

    Map<String, String> configs() {
        return Map.of();
    }

    int replicas() {
        return 1;
    }

    /** Returns whether the case could also slow down the first replication. */
    boolean timesReplication() {
        return this == SEGMENTS || this == ABORTED;
    }

    /** Writes a partition of the source. */
    void fill(LogFiles source, int size) throws IOException {
        source.records(1, 1, 1);
    }

    /** Measures a mirror that has replicated its topic. */
    abstract List<Figure> measure(GrownMirror mirror, int size) throws IOException;

    private static List<Figure> moves(GrownMirror mirror) {
        Cost verify = verify(mirror);
        Cost failover = drill(mirror);
        Cost end = endDrill(mirror);
        return List.of(
                new Figure("`verify`, read by the broker ÷ log", verify.brokerBytes() / mirror.logBytes(), "≤ 1.1"),
                new Figure("`failover --drill`, s", failover.seconds(), AT_MOST_DOUBLE),
                new Figure("`end-drill`, s", end.seconds(), AT_MOST_DOUBLE),
                new Figure(
                        "read by the broker in both, MB", (failover.brokerBytes() + end.brokerBytes()) / MEGA, "none"),
                failures(mirror));
    }

    private static Cost verify(GrownMirror mirror) {
        return mirror.cost(() -> mirror.change("verify", "--rate 10000000000"));
    }

    private static Cost drill(GrownMirror mirror) {
        Cost cost = mirror.cost(() -> mirror.change("failover", "--drill --yes"));
        mirror.write(mirror.destination(), 3, 1);
        return cost;
    }

    private static Cost endDrill(GrownMirror mirror) {
        Cost cost = mirror.cost(() -> mirror.change("end-drill", "--yes"));
        mirror.write(mirror.source(), 1, 1);
        mirror.awaitReplicated();
        return cost;
    }

    private static Figure failures(GrownMirror mirror) {
        return new Figure("failures", mirror.failures(), "0");
    }

    private static double bridgeMillis(ThreadTimes before, ThreadTimes after) {
        return Objects.requireNonNull(after.since(before).groups().get("kmirrord-bridge"))
                * (after.atNanos() - before.atNanos())
                / 1e9;
    }

    private static void requireProducers(GrownMirror mirror, int expected) {
        TopicPartition first = new TopicPartition(mirror.name(), 0);
        require(
                "producers",
                Topics.result(mirror.destination()
                                .admin()
                                .describeProducers(List.of(first))
                                .partitionResult(first))
                        .activeProducers()
                        .size(),
                expected);
    }

    private static void require(String what, long found, int expected) {
        if (found < expected) {
            throw new IllegalStateException("the destination has " + found + " " + what + "; expected: " + expected);
        }
    }
}
