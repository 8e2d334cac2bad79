// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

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

/** Measures what a catch-up costs the producers of other topics on the destination, with and without yielding. Stateless. */
final class CatchUp implements Benchmark {
    private static final String SETTING = "fetch.yields.to.clients=";
    private static final String BEFORE = "p99 before, ms";
    private static final String DURING = "p99 during, ms";
    private static final String RECORDS = "records during";
    private static final String SPEED = "catch-up, MB/s";
    private static final int PER_SECOND = 1_000;

    /** Of each p99, which is then the 30th slowest record or later. */
    private static final int LEAST_RECORDS = 3_000;

    @Override
    public String name() {
        return "catch-up";
    }

    @Override
    public Duration budget() {
        return Duration.ofMinutes(5);
    }

    @Override
    public String report(Samples samples) {
        return samples.table("setting")
                .value(BEFORE, 1)
                .value(DURING, 1)
                .ratio("p99 ratio", DURING, BEFORE)
                .target(row -> "≤ 1.2")
                .value(SPEED, 0)
                .value(RECORDS, 0)
                .toString();
    }

    @Override
    public void measure(Run run) {
        Testbed testbed = Testbed.start(Network.NEAR, 1, run.folder(), run.cleanup());
        Topic other = testbed.destinationTopics().create("other", 4, List.of(1));
        PacedProducer producer =
                new PacedProducer(testbed.destination().client(), Map.of("linger.ms", 0), other, 1_000);
        run.cleanup().process(producer);
        // Early, so that the JIT compiler works on the produce path while the source is filled.
        producer.keepWriting(PER_SECOND);
        Topic topic = testbed.fill("backlog", Data.RANDOM, 4, run.topicBytes());
        Trial trial = new Trial(run, testbed, Kmirrord.create(testbed, Network.NEAR), topic, producer.acknowledged());
        for (int round = 0; round <= run.rounds(4) && run.hasTime(); round++) {
            int current = round;
            for (boolean yields : List.of(false, true)) {
                run.attempt(SETTING + yields + ", round " + round, () -> trial.measure(yields, current));
            }
        }
    }

    private record Trial(Run run, Testbed testbed, Copier mirror, Topic topic, Timings timings) {

        void measure(boolean yields, int round) {
            configure(yields);
            testbed.awaitDeletions();
            timings.take();
            // Polls like the catch-up does, so that both sides include the cost of polling.
            Poll.until(run.scaled(Duration.ofSeconds(4)), () -> mirror.copied(topic) >= 1);
            long[] before = timings.take();
            Window during = catchUp();
            while (during.nanos().count() < run.scaled(LEAST_RECORDS)) {
                during = during.plus(catchUp());
            }
            String row = "`" + SETTING + yields + "`";
            run.record(row, BEFORE, round, round > 0, Latency.of(before).most());
            run.record(
                    row,
                    DURING,
                    round,
                    round > 0,
                    Latency.of(during.nanos().toArray()).most());
            run.record(row, RECORDS, round, round > 0, (double) during.nanos().count());
            run.record(row, SPEED, round, round > 0, during.megabytes() / during.seconds());
        }

        private Window catchUp() {
            try {
                mirror.start(topic);
                Topics.await("the catch-up starts", () -> mirror.copied(topic) > 0);
                Speed.Sample first = Speed.Sample.of(mirror, topic);
                timings.take();
                Poll.until(Duration.ofSeconds(20), () -> mirror.copied(topic) >= 1);
                Speed.Sample last = Speed.Sample.of(mirror, topic);
                double megabytes = (last.copied() - first.copied()) * topic.bytes() / 1e6;
                return new Window(List.of(timings.take()), megabytes, last.seconds() - first.seconds());
            } finally {
                mirror.remove(topic);
            }
        }

        /** Replaces the daemon's file and waits until the daemon has logged the new value. */
        private void configure(boolean yields) {
            DaemonProcess daemon = testbed.daemons().beside(1);
            Path file = daemon.logFile().resolveSibling(daemon.name() + ".properties");
            try {
                Stream<String> others = Files.readAllLines(file).stream().filter(line -> !line.startsWith(SETTING));
                Path next = Files.createTempFile(file.getParent(), "next", ".tmp");
                Files.write(
                        next, Stream.concat(others, Stream.of(SETTING + yields)).toList());
                Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
            } catch (IOException e) {
                throw new UncheckedIOException("cannot change " + file, e);
            }
            Topics.await("the daemon logs " + SETTING + yields, () -> {
                String log = daemon.logTail(50);
                return log.startsWith(SETTING + yields, log.lastIndexOf(SETTING));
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
