// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.mirror.Release;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.apache.kafka.clients.admin.Admin;

/**
 * Compares a failover with that of the {@link Baseline}. Stateless.
 *
 * <p>Method of {@code bench/run --only failover}: the checked-out build and the baseline fail over in turn from one running source,
 * with only the first JIT compiler and no class archive. Every log has an unflushed record. The benchmark {@code failover} has 24
 * partitions with three replicas. {@code large-failover} has one replica, so that each log is flushed before it opens.
 */
record FailoverTime(String name, int topics, int partitionsPerTopic, int replicas, int rounds) implements Benchmark {
    static final FailoverTime SMALL = new FailoverTime("failover", 1, 24, 3, 7);
    /** With one replica, each partition is flushed before it opens. */
    static final FailoverTime LARGE = new FailoverTime("large-failover", 1_000, 10, 1, 2);

    private static final String BASELINE = Baseline.VERSION + ", s";
    private static final String PRESENT = "this build, s";
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    private record Destination(String column, Admin admin, InstalledMirrorctl mirrorctl, String failover) {}

    @Override
    public Duration budget() {
        return Duration.ofMinutes(25);
    }

    @Override
    public String report(Samples samples) {
        return samples.table("size")
                .value(PRESENT, 1)
                .value(BASELINE, 1)
                .ratio("ratio", PRESENT, BASELINE)
                .target(row -> "≤ 1.1")
                .toString();
    }

    @Override
    public void measure(Run run) {
        try {
            compare(run, WideTopics.of(run.scaled(topics), partitionsPerTopic), Baseline.release());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void compare(Run run, WideTopics wide, Release baseline) {
        KafkaCluster source = Testbed.plainBuilder("source", run.folder(), run.cleanup())
                .heapMb(2_048)
                .start();
        try (Admin admin = source.admin()) {
            wide.create(admin);
        }
        List<Destination> destinations =
                List.of(start(run, PRESENT, Release.present(), source), start(run, BASELINE, baseline, source));
        String row =
                String.format(Locale.ROOT, "%,d partitions", wide.partitions().size());
        int written = 0;
        for (int round = 0; round <= run.rounds(rounds) && run.hasTime(); round++) {
            for (Destination destination : Run.inTurn(destinations, round)) {
                InstalledMirrorctl mirrorctl = destination.mirrorctl();
                mirrorctl.seconds(PATIENCE, "start", "west", "--topics", "wide-.*");

                // Keeps the first sync out of the measurement.
                mirrorctl.seconds(PATIENCE, "sync", "west");
                // Every log has unflushed data when the failover starts.
                wide.write(source, "round " + round, 1);
                wide.awaitEnds(destination.admin(), ++written);
                run.record(
                        row,
                        destination.column(),
                        round,
                        round > 0,
                        mirrorctl.seconds(PATIENCE, destination.failover().split(" ", -1)));
            }
        }
    }

    private Destination start(Run run, String column, Release release, KafkaCluster source) {
        Path dir = run.folder();
        BridgedCluster started = BridgedCluster.start(
                release,
                Testbed.plainBuilder("destination", dir, run.cleanup())
                        .brokers(replicas)
                        .heapMb(2_048 / replicas),
                List.of("-Xmx512m"),
                dir,
                run.cleanup());
        Admin admin = started.cluster().admin();
        run.cleanup().process(admin);
        started.daemons().start();
        InstalledMirrorctl mirrorctl = InstalledMirrorctl.copyTo(
                dir.resolve("kmirrord"), started.cluster().bootstrapServers(), release.classPath());
        mirrorctl.seconds(
                PATIENCE,
                "create",
                "west",
                "--source",
                source.bootstrapServers(),
                "--set",
                "replication.factor=" + replicas);
        return new Destination(column, admin, mirrorctl, ClusterPair.insisting("failover west --yes", release));
    }
}
