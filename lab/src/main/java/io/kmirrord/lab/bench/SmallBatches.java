// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Measures the CPU time per batch of a mirror and a follower that keep up with small batches over many partitions. Stateless.
 *
 * <p>Method of {@code bench/run --only small-batches}: 2,000 batches per second, each with one 100-byte record and {@code acks=1}, go in
 * turn to a mirrored and a followed topic. Rounds last 10 s, and all processes have the packaged JVM options.
 */
final class SmallBatches implements Benchmark {
    private static final int PER_SECOND = 2_000;
    private static final Duration ROUND = Duration.ofSeconds(10);
    private static final Duration WARM_UP = Duration.ofMinutes(10);

    /** A batch holds one record, and the producer does not wait for the follower, so that both topics receive the same stream. */
    static final Map<String, Object> PRODUCER = Map.of("batch.size", 250, "acks", "1", "enable.idempotence", false);

    private static final String DAEMON = Speed.quantity(Kmirrord.NAME, Copier.COPIER);
    private static final String BROKER = Speed.quantity(Kmirrord.NAME, Copier.DESTINATION);
    private static final String MIRROR = Speed.quantity(Kmirrord.NAME, Speed.CPU_AFTER_SOURCE);
    private static final String FOLLOWER = Speed.quantity(Follower.NAME, Speed.CPU_AFTER_SOURCE);

    @Override
    public String name() {
        return "small-batches";
    }

    @Override
    public Duration budget() {
        return Duration.ofMinutes(25);
    }

    @Override
    public String report(Samples samples) {
        return "CPU microseconds per batch.\n\n"
                + samples.table("topic")
                        .value("daemon", DAEMON, 0)
                        .value("destination broker", BROKER, 0)
                        .value("follower's broker", FOLLOWER, 0)
                        .ratio("daemon and broker ÷ follower", MIRROR, FOLLOWER)
                        .value("source broker, mirrored", Speed.quantity(Kmirrord.NAME, Copier.SOURCE), 0)
                        .value("source broker, followed", Speed.quantity(Follower.NAME, Copier.SOURCE), 0)
                        .value(Speed.quantity(Kmirrord.NAME, CpuTime.COMPILATION), 0)
                        .value(Speed.quantity(Follower.NAME, CpuTime.COMPILATION), 0);
    }

    @Override
    public void measure(Run run) {
        Testbed testbed = Testbed.start(Network.NEAR, 1, Jvms.packaged(), Map.of(), run.folder(), run.cleanup());
        int partitions = run.scaled(1_000);
        Topics source = testbed.sourceTopics();
        Topic mirrored = source.create("mirrored", partitions, Testbed.LEADER);
        Kmirrord mirror = Kmirrord.create(testbed, Network.NEAR);
        mirror.startAndWait(mirrored);
        Topic followed = source.create(
                "followed",
                partitions,
                List.of(Testbed.LEADER, testbed.followers().get(0)));
        List<Side> sides = List.of(
                Side.of(run, testbed, mirror, mirrored), Side.of(run, testbed, new Follower(testbed), followed));
        for (int round = 0; round <= run.rounds(5) && (round <= 1 || run.hasTime()); round++) {
            if (round == 1) {
                sides.forEach(side -> CpuTime.warmUp(
                        run,
                        side.copier().name(),
                        WARM_UP,
                        () -> CpuTime.of(side.compared(), () -> side.stream(run.scaled(ROUND)))
                                .compilerPercent()));
            }
            for (Side side : Run.inTurn(sides, round)) {
                Map<String, Double> values = new LinkedHashMap<>();
                CpuTime cpu = CpuTime.of(side.compared(), () -> values.putAll(side.stream(run.scaled(ROUND))));
                values.put(Speed.quantity(side.copier().name(), CpuTime.COMPILATION), cpu.compilerPercent());
                run.record(partitions + " partitions", values, round, round > 0);
            }
        }
    }

    private record Side(Topics source, Copier copier, Topic topic, PacedProducer producer) {

        static Side of(Run run, Testbed testbed, Copier copier, Topic topic) {
            PacedProducer producer = new PacedProducer(testbed.source().client(), PRODUCER, topic, 100);
            run.cleanup().process(producer);
            return new Side(testbed.sourceTopics(), copier, topic, producer);
        }

        /** Returns the pids in the ratio. */
        Collection<Long> compared() {
            Map<String, Long> processes = new HashMap<>(copier.processes());
            processes.remove(Copier.SOURCE);
            return processes.values();
        }

        /** Returns the CPU microseconds per batch until the replicating program has every batch. */
        Map<String, Double> stream(Duration duration) {
            Map<String, Double> before = Speed.Sample.beforeStart(copier).cpuSeconds();
            producer.write(PER_SECOND, duration);
            int batches = producer.acknowledged().take().length;
            Topic written =
                    new Topic(topic.name(), topic.partitions(), 0, source.bytes(topic.name(), List.of(Testbed.LEADER)));
            Topics.await(copier.name() + " has every batch", () -> copier.copied(written) >= 1);
            Map<String, Double> micros = new LinkedHashMap<>();
            Speed.Sample.beforeStart(copier).cpuSeconds().forEach((process, total) -> {
                double spent = (total - before.getOrDefault(process, 0.0)) * 1e6 / batches;
                micros.put(Speed.quantity(copier.name(), process), spent);
                if (!process.equals(Copier.SOURCE)) {
                    micros.merge(Speed.quantity(copier.name(), Speed.CPU_AFTER_SOURCE), spent, Double::sum);
                }
            });
            return micros;
        }
    }
}
