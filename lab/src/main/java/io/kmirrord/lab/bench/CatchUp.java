// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.lab.site.Cleanup;
import io.kmirrord.testkit.mirror.DaemonProcess;
import io.kmirrord.testkit.process.Poll;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Measures what a catch-up costs the producers of other topics on the destination, with and without yielding. Stateless.
 *
 * <p>Method of {@code bench/run --only catch-up}: a producer writes 100 records of 1 KB per second to another topic, before and during
 * the first half of a catch-up. Both topics have six partitions, and the brokers use only the first JIT compiler. With yielding, an
 * untimed catch-up comes first, so the figures exclude the slow start. Set {@code vm.dirty_background_bytes=33554432} on the host, or
 * the kernel's bursts of writeback set the p99.
 */
final class CatchUp implements Benchmark {
    static final String NAME = "catch-up";
    private static final String SETTING = "fetch.yields.to.clients=";
    private static final String LIMIT = "fetch.bytes.per.second=";
    private static final String BEFORE = "p99 before, ms";
    private static final String DURING = "p99 during, ms";
    private static final String RECORDS = "records during";
    private static final String SPEED = "catch-up, MB/s";
    private static final double TARGET_SHARE = 0.4;
    private static final Duration START = Duration.ofSeconds(1);
    private static final Duration LONGEST = Duration.ofSeconds(17);

    /** Each write to three replicas wakes all brokers, so the higher rate would leave the catch-up little CPU time. */
    private static final List<Shape> SHAPES =
            List.of(new Shape("one replica", 1, 4, 1_000, 4, 3_000), new Shape("three replicas", 3, 6, 100, 10, 1_000));

    /** @param leastRecords the minimum number of records for each p99 during catch-ups */
    private record Shape(
            String text, int replicas, int partitions, int perSecond, int secondsBefore, int leastRecords) {
        String row(boolean yields) {
            return "`" + SETTING + yields + "`" + (replicas == 1 ? "" : ", " + text);
        }

        /**
         * The share of the topic up to which each setting is timed. A machine writes more slowly once it needs its disk or memory that it has
         * not used yet, and a fixed time would expose only the faster settings to that.
         */
        double timedShare() {
            return Math.min(1, 1.5 / replicas);
        }

        String fixedRow() {
            return "a fixed limit of " + TARGET_SHARE + " × the rate, " + text;
        }
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Duration budget() {
        return Duration.ofMinutes(25);
    }

    @Override
    public String report(Samples samples) {
        Table rates = new Table("warm rounds");
        for (Shape shape : SHAPES) {
            double[] ratios = samples.transposed().ratios(SPEED, true, shape.row(true), shape.row(false));
            rates.put(shape.text(), "throughput with yielding ÷ without", Samples.spread(ratios, 2))
                    .put(shape.text(), "target", "≥ " + TARGET_SHARE);
        }
        return samples.table("setting")
                        .value(BEFORE, 1)
                        .value(DURING, 1)
                        .ratio("p99 ratio", DURING, BEFORE)
                        .target(row -> row.contains(SETTING + true) ? "≤ 5" : "none")
                        .value(SPEED, 0)
                        .value(RECORDS, 0)
                + "\n" + rates;
    }

    @Override
    public void measure(Run run) {
        for (Shape shape : run.selected(SHAPES, Shape::text)) {
            run.attemptWithCleanup(shape.text(), cleanup -> measure(run, cleanup, shape));
        }
    }

    private static void measure(Run run, Cleanup cleanup, Shape shape) {
        // The second JIT compilers of seven JVMs would keep a small machine busy for the whole run.
        Jvms jvms = run.results().smoke() || shape.replicas() > 1 ? Jvms.FIRST_TIER : Jvms.SMALL;
        Testbed testbed =
                Testbed.start(Network.NEAR, 1, shape.replicas(), jvms, Map.of(), Run.folder(cleanup), cleanup);
        Topic other = testbed.destinationTopics().spread("other", shape.partitions(), shape.replicas());
        PacedProducer producer =
                new PacedProducer(testbed.destination().client(), Map.of("linger.ms", 0), other, 1_000);
        cleanup.process(producer);
        // Early, so that the JIT compiler works on the produce path while the source is filled.
        producer.keepWriting(shape.perSecond());
        Topic topic = testbed.fill("backlog", Data.RANDOM, shape.partitions(), run.topicBytes());
        Trial trial = new Trial(run, shape, testbed, Kmirrord.create(testbed, Network.NEAR), topic, producer);
        for (int round = 0; round <= run.rounds(4) && run.hasTime(); round++) {
            int current = round;
            run.attempt(shape.text() + ", round " + round, () -> {
                double unlimited = trial.measure(shape.row(false), false, 0, current);
                trial.measure(shape.row(true), true, 0, current);
                // Shows the latency that any rule must accept for the target rate.
                trial.measure(
                        shape.fixedRow(), false, (long) (unlimited * 1e6 * TARGET_SHARE / shape.replicas()), current);
            });
        }
    }

    private record Trial(Run run, Shape shape, Testbed testbed, Copier mirror, Topic topic, PacedProducer producer) {

        /**
         * Returns the throughput in MB per second.
         *
         * @param limit of each daemon, in bytes per second; 0: none
         */
        double measure(String row, boolean yields, long limit, int round) {
            testbed.daemons().byNode().values().forEach(daemon -> configure(daemon, yields, limit));
            if (yields) {
                // Lets the daemons measure their baseline, and then the unthrottled rate.
                testbed.awaitDeletions();
                run.pause(Duration.ofSeconds(shape.secondsBefore()));
                catchUp();
            }
            testbed.awaitDeletions();
            producer.flushAndTake();
            // Polls like the catch-up does, so that both sides include the cost of polling.
            Poll.until(run.scaled(Duration.ofSeconds(shape.secondsBefore())), () -> mirror.copied(topic) >= 1);
            long[] before = producer.flushAndTake();
            Window during = catchUp();
            while (during.nanos().count() < run.scaled(shape.leastRecords())) {
                during = during.plus(catchUp());
            }
            run.record(row, BEFORE, round, round > 0, Latency.of(before).most());
            run.record(
                    row,
                    DURING,
                    round,
                    round > 0,
                    Latency.of(during.nanos().toArray()).most());
            run.record(row, RECORDS, round, round > 0, (double) during.nanos().count());
            double speed = during.megabytes() / during.seconds();
            run.record(row, SPEED, round, round > 0, speed);
            return speed;
        }

        private Window catchUp() {
            try {
                mirror.start(topic);
                Topics.await("the catch-up starts", () -> mirror.copied(topic) > 0);
                // The other partitions' state transactions and metadata writes do not depend on the rate.
                Poll.until(run.scaled(START), () -> mirror.copied(topic) >= 0.25);
                Speed.Sample first = Speed.Sample.of(mirror, topic);
                producer.acknowledged().take();
                Poll.until(LONGEST, () -> mirror.copied(topic) >= shape.timedShare());
                Speed.Sample last = Speed.Sample.of(mirror, topic);
                double megabytes = (last.copied() - first.copied()) * topic.bytes() / 1e6;
                long[] nanos = producer.flushAndTake();
                Poll.until(LONGEST, () -> mirror.copied(topic) >= 1);
                return new Window(List.of(nanos), megabytes, last.seconds() - first.seconds());
            } finally {
                mirror.remove(topic);
            }
        }

        /** Replaces the daemon's file and waits until the daemon has logged the new value. */
        private static void configure(DaemonProcess daemon, boolean yields, long limit) {
            Path file = daemon.logFile().resolveSibling(daemon.name() + ".properties");
            try {
                Stream<String> others = Files.readAllLines(file).stream()
                        .filter(line -> !line.startsWith(SETTING) && !line.startsWith(LIMIT));
                Path next = Files.createTempFile(file.getParent(), "next", ".tmp");
                Files.write(
                        next,
                        Stream.concat(others, Stream.of(SETTING + yields, LIMIT + limit))
                                .toList());
                Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
            } catch (IOException e) {
                throw new UncheckedIOException("cannot change " + file, e);
            }
            String logged = LIMIT + limit + ", " + SETTING + yields;
            Topics.await("the daemon logs " + logged, () -> {
                String log = daemon.logTail(50);
                return log.startsWith(logged, log.lastIndexOf(LIMIT));
            });
        }
    }

    /** The other producer's latencies while the mirror replicated {@code megabytes}. */
    private record Window(List<long[]> parts, double megabytes, double seconds) {
        LongStream nanos() {
            return parts.stream().flatMapToLong(LongStream::of);
        }

        Window plus(Window next) {
            return new Window(
                    Stream.concat(parts.stream(), next.parts.stream()).toList(),
                    megabytes + next.megabytes,
                    seconds + next.seconds);
        }
    }
}
