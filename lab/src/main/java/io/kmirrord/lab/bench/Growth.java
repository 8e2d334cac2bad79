// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.lab.bench.ClusterPair.Side;
import io.kmirrord.testkit.cluster.NewTopics;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * Measures operations on a log and on one ten times as large, to find work that grows faster than its input. Stateless.
 *
 * <p>Method of {@code bench/run --only growth}: each operation runs once at each size.
 *
 * <ul>
 *   <li>{@code salvage}, at 1× 16 tails of 10 MB, in batches of 10 MB: {@code end-drill}
 *   <li>{@code recovery-points}, at 1× 30 MB behind an open transaction: the searches of a consistent failover, during the writes and
 *       30 idle seconds
 *   <li>{@code segments}, at 1× 100 segments: the first replication, {@code verify}, and a drill of three records
 *   <li>{@code aborted}, at 1× 100,000 aborted transactions: the same
 *   <li>{@code end-drill}, at 1× an active segment of 94 MiB, in batches of 1 KiB: {@code end-drill} of three records
 *   <li>{@code scan}, at 1× the same: the same after a broker restart, so that Kafka scans the segment as in a failback
 *   <li>{@code verify}, at 1× 300,000 keys: {@code verify} by key, because the destination lacks one overwritten batch
 *   <li>{@code epochs}, at 1× 300,000 leader epoch entries in three stopped partitions: a daemon restart, then the failover of another
 *       topic
 *   <li>{@code readiness}, at 1× 500,000 producer entries in 50 partitions: {@code check}
 *   <li>{@code producers}, at 1× 10,000 producers in a partition: the replication of 60 records in 15 s
 * </ul>
 *
 * <ul>
 *   <li>Each cluster has one broker, except for a destination of two in {@code producers}. Daemons have the JVM options of the
 *       package. Brokers have a 4 GB heap and only the first JIT compiler. Commands run in the benchmark's JVM.
 *   <li>Segment files are written while the source is stopped, and are then replicated. {@code epochs} and {@code readiness} instead
 *       write the destination's leader epoch checkpoints and producer snapshots, whose entries have no batches of their own.
 *   <li>Bytes are {@code rchar} of a whole process. They include its other requests and the classes that it loads, which raises the
 *       figures at 1× most. "The broker" is the destination's. The daemon's counter includes the bridge socket and Kafka's clients,
 *       but not its own fetches.
 *   <li>Kafka reads a segment's whole transaction index when it truncates, so {@code end-drill} grows with {@code aborted} by 34 bytes
 *       for each transaction.
 *   <li>A failure is counted even if its retry succeeds.
 * </ul>
 */
final class Growth implements Benchmark {
    static final String NAME = "growth";

    private static final List<Integer> FACTORS = List.of(1, 10);
    private static final String TARGET = "; target: ";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Duration budget() {
        return Duration.ofMinutes(20);
    }

    @Override
    public String report(Samples samples) {
        Table table = new Table("case and quantity");
        for (String row : samples.all().stream().map(Sample::row).distinct().toList()) {
            String[] parts = row.split(TARGET, 2);
            double small = Results.median(DoubleStream.of(samples.values(row, false, column(1))));
            double large = Results.median(DoubleStream.of(samples.values(row, false, column(10))));
            table.put(parts[0], column(1), small, 2)
                    .put(parts[0], column(10), large, 2)
                    .put(parts[0], "ratio", small > 0 ? large / small : Double.NaN, 2)
                    .put(parts[0], "target", parts.length > 1 ? parts[1] : "");
        }
        return table.toString();
    }

    private static String column(int factor) {
        return "at " + factor + "×";
    }

    private static String topic(GrowthCase one, int factor) {
        return one.label + "-x" + factor;
    }

    @Override
    public void measure(Run run) {
        List<GrowthCase> cases = run.selected(List.of(GrowthCase.values()), one -> one.label);
        ClusterPair pair = new ClusterPair(run, run.folder());
        Side source = start(pair, "west", 1);
        fill(run, source, cases);
        Map<Integer, List<GrowthCase>> byReplicas =
                new TreeMap<>(cases.stream().collect(Collectors.groupingBy(GrowthCase::replicas)));
        byReplicas.forEach((replicas, some) -> run.attemptWithCleanup("destination of " + replicas, cleanup -> {
            Side destination = start(new ClusterPair(run, cleanup, pair.dir()), "east-" + replicas, replicas);
            for (GrowthCase one : some) {
                for (int factor : FACTORS) {
                    GrownMirror mirror = new GrownMirror(pair, source, destination, topic(one, factor), one.partitions);
                    run.attempt(mirror.name(), () -> measure(run, one, factor, mirror));
                }
            }
        }));
    }

    private static void measure(Run run, GrowthCase one, int factor, GrownMirror mirror) {
        int size = factor * run.scaled(one.baseSize);
        run.note(mirror.name() + ": " + size + " " + one.unit);
        try {
            mirror.pair()
                    .connect(
                            mirror.source(),
                            mirror.destination(),
                            mirror.destination().cluster().bootstrapServers());
            ClusterPair.startDaemon(mirror.destination());
            double seconds = mirror.cost(mirror::start).seconds();
            if (one.timesReplication()) {
                run.record(
                        one.label + ": start and replication, s" + TARGET + "ratio ≤ 10",
                        column(factor),
                        0,
                        false,
                        seconds);
            }
            for (GrowthCase.Figure figure : one.measure(mirror, size)) {
                run.record(
                        one.label + ": " + figure.quantity() + TARGET + figure.target(),
                        column(factor),
                        0,
                        false,
                        figure.value());
            }
            mirror.remove();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Kafka itself needs more than its default heap for five million producers. */
    private static Side start(ClusterPair pair, String name, int brokers) {
        pair.run().note("starting " + name);
        return pair.start(
                name,
                Jvms.packaged().daemons(),
                cluster -> cluster.brokers(brokers).heapMb(4_096).property("log.segment.delete.delay.ms", "100"));
    }

    private static void fill(Run run, Side source, List<GrowthCase> cases) {
        run.note("writing the source's logs");
        NewTopics.create(
                source.admin(),
                Duration.ofMinutes(2),
                cases.stream()
                        .flatMap(one -> FACTORS.stream()
                                .map(factor -> new NewTopic(topic(one, factor), one.partitions, (short) 1)
                                        .configs(one.configs())))
                        .toArray(NewTopic[]::new));
        GrownMirror.stopCleanly(source);
        try {
            for (GrowthCase one : cases) {
                for (int factor : FACTORS) {
                    for (int partition = 0; partition < one.partitions; partition++) {
                        one.fill(LogFiles.of(source, topic(one, factor), partition), factor * run.scaled(one.baseSize));
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the source's logs", e);
        }
        GrownMirror.startBroker(source);
    }
}
