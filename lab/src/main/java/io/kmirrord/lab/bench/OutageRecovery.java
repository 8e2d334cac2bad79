// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.testkit.fault.FaultLink;
import io.kmirrord.testkit.process.Poll;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Measures whether a mirror keeps up with a steadily written source, and how soon it recovers from an outage of the network, while the
 * destination serves its own producer.
 *
 * <p>Method of {@code bench/run --only outage}: four source partitions receive 10 KB records, which both clusters delete once
 * replicated. The destination yields to a producer of 1,000 records of 1 KB per second, which is timed for 60 s without a mirror and
 * 60 s with one. A relay then resets all connections for five minutes. The recovery ends at a lag of one second; its p99 excludes the
 * time to reconnect.
 *
 * <pre>
 * bench/run --only outage --source-rate 50 --outage 300    # about 15 minutes and 17 GB of disk space
 * </pre>
 *
 * @param megabytesPerSecond written to the source, before scaling
 * @param outageSeconds before scaling
 */
record OutageRecovery(int megabytesPerSecond, int outageSeconds) implements Benchmark {
    static final int MEGABYTES_PER_SECOND = 50;
    static final int OUTAGE_SECONDS = 300;

    private static final String SOURCE = "source, MB/s";
    private static final String MIRROR = "mirror, MB/s";
    private static final String OUTAGE = "outage, s";
    private static final String RECONNECT = "reconnect, s";
    private static final String RECOVERY = "recovery, s";
    private static final String ALONE = "p99 without a mirror, ms";
    private static final String STEADY = "steady p99, ms";
    private static final String RECOVERING = "recovery p99, ms";

    private static final Duration PHASE = Duration.ofSeconds(60);
    private static final Duration POLL = Duration.ofMillis(500);
    private static final int LOCAL_RECORDS_PER_SECOND = 1_000;

    @Override
    public String name() {
        return "outage";
    }

    @Override
    public Duration budget() {
        return Duration.ofMinutes(5).plusSeconds(2L * outageSeconds);
    }

    @Override
    public String report(Samples samples) {
        return samples.table("load")
                .value(SOURCE, 1)
                .ratio("mirror ÷ source", MIRROR, SOURCE)
                .ratio("recovery ÷ outage", RECOVERY, OUTAGE)
                .value(RECONNECT, 1)
                .value(ALONE, 1)
                .ratio("p99 ratio, steady", STEADY, ALONE)
                .ratio("p99 ratio, recovery", RECOVERING, ALONE)
                .toString();
    }

    @Override
    public void measure(Run run) {
        int recordsPerSecond = run.scaled(megabytesPerSecond * (1_000_000 / SteadySource.RECORD_BYTES));
        Duration outage = Duration.ofSeconds(run.scaled(outageSeconds));
        Path folder = run.folder();
        SteadySource.requireSpace(folder.toFile(), outage.toSeconds() * recordsPerSecond * SteadySource.RECORD_BYTES);
        Testbed testbed =
                Testbed.start(Network.RELAYED, 1, Jvms.SMALL, SteadySource.BROKER_PROPERTIES, folder, run.cleanup());
        Topic other = testbed.destinationTopics().create("other", 4, List.of(1));
        PacedProducer local = new PacedProducer(testbed.destination().client(), Map.of("linger.ms", 0), other, 1_000);
        run.cleanup().process(local);
        local.keepWriting(LOCAL_RECORDS_PER_SECOND);
        SteadySource source = new SteadySource(testbed, recordsPerSecond, folder);
        run.cleanup().process(source);
        Trial trial = new Trial(run, testbed, source, local.acknowledged(), recordsPerSecond);

        // The first phase warms up the JIT compilers.
        trial.p99During(run.scaled(PHASE), false);
        double alone = trial.p99During(run.scaled(PHASE), false);
        Kmirrord mirror = Kmirrord.create(testbed, Network.RELAYED);
        // By default, the destination delays such large deletions for a day.
        mirror.set("on.source.shrink=apply");
        mirror.startAndWait(source.topic());
        trial.await("the mirror catches up", PHASE.multipliedBy(5), trial::isCaughtUp);
        trial.p99During(run.scaled(PHASE.dividedBy(2)), true);
        String row = "%s MB/s, %d s outage".formatted(megabytes(recordsPerSecond), outage.toSeconds());
        for (int round = 1; round <= Math.max(1, run.rounds(1)) && run.hasTime(); round++) {
            run.record(row, ALONE, round, true, alone);
            run.record(row, trial.steady(), round, true);
            run.record(row, trial.recovery(outage), round, true);
        }
    }

    private static double megabytes(double records) {
        return records * SteadySource.RECORD_BYTES / 1e6;
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }

    /** @param local the latencies of the destination's own producer */
    private record Trial(Run run, Testbed testbed, SteadySource source, Timings local, int recordsPerSecond) {

        Map<String, Double> steady() {
            long start = System.nanoTime();
            long replicatedBefore = replicated();
            long writtenBefore = written();
            double p99 = p99During(run.scaled(PHASE), true);
            double mirror = megabytes((double) (replicated() - replicatedBefore));
            double written = megabytes((double) (written() - writtenBefore));
            double seconds = secondsSince(start);
            return Map.of(SOURCE, written / seconds, MIRROR, mirror / seconds, STEADY, p99);
        }

        Map<String, Double> recovery(Duration outage) {
            FaultLink link = testbed.relay().orElseThrow();
            link.admit(FaultLink.Admission.RESET);
            link.reset();
            long cut = System.nanoTime();
            p99During(outage, true);
            long stalledAt = replicated();
            link.admit(FaultLink.Admission.ACCEPT);
            double outageSeconds = secondsSince(cut);
            long restored = System.nanoTime();
            Duration patience = outage.multipliedBy(2).plus(PHASE.multipliedBy(2));
            await("replication continues", patience, () -> replicated() > stalledAt);
            double reconnect = secondsSince(restored);
            local.take();
            // The latencies of at least one poll interval, even if the recovery is over before it.
            keepRunning(POLL, true);
            await("the mirror recovers", patience, this::isCaughtUp);
            return Map.of(
                    OUTAGE,
                    outageSeconds,
                    RECONNECT,
                    reconnect,
                    RECOVERY,
                    secondsSince(restored),
                    RECOVERING,
                    Latency.of(local.take()).most());
        }

        double p99During(Duration time, boolean mirrored) {
            local.take();
            keepRunning(time, mirrored);
            return Latency.of(local.take()).most();
        }

        private void keepRunning(Duration time, boolean mirrored) {
            Poll.until(time, POLL, () -> {
                source.trim(mirrored);
                return false;
            });
        }

        void await(String what, Duration patience, BooleanSupplier condition) {
            boolean met = Poll.until(patience, POLL, () -> {
                source.trim(true);
                return condition.getAsBoolean();
            });
            if (!met) {
                throw new IllegalStateException("not within %d s: %s; the lag is %.0f MB"
                        .formatted(patience.toSeconds(), what, megabytes((double) (written() - replicated()))));
            }
        }

        /** Returns whether the lag is at most one second of writes. */
        boolean isCaughtUp() {
            return written() - replicated() <= recordsPerSecond;
        }

        private long written() {
            return end(testbed.sourceTopics());
        }

        private long replicated() {
            return end(testbed.destinationTopics());
        }

        private long end(Topics cluster) {
            long end = cluster.records(source.topic().name(), source.topic().partitions());
            if (end < 0) {
                throw new IllegalStateException(
                        "cannot read the end offsets of topic " + source.topic().name());
            }
            return end;
        }
    }
}
