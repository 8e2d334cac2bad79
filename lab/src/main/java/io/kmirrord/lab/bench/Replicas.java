// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Compares a catch-up into three replicas with a reassignment to three new replicas. Stateless.
 *
 * <p>Method of {@code bench/run --only replicas}: all processes have the packaged JVM options. Throughput counts each byte once. CPU time
 * includes the source broker, and the column JIT shows the share of compilation that remained after the warm-up.
 */
final class Replicas implements Benchmark {
    private static final int REPLICAS = 3;

    /** Two leaders for each destination broker. */
    private static final int PARTITIONS = 6;

    private static final Duration WARM_UP = Duration.ofMinutes(5);
    private static final Duration STREAM_ROUND = Duration.ofSeconds(10);
    private static final int STREAM_PER_SECOND = 500;

    @Override
    public String name() {
        return "replicas";
    }

    @Override
    public Duration budget() {
        return Duration.ofMinutes(36);
    }

    @Override
    public String report(Samples samples) {
        Samples.Summary table = samples.table("topic");
        for (String measure : List.of(Speed.RATE, Speed.ALL_CPU)) {
            String mirror = Speed.quantity(Kmirrord.NAME, measure);
            String follower = Speed.quantity(Follower.NAME, measure);
            boolean rate = measure.equals(Speed.RATE);
            String unit = rate ? ", MB/s" : ", CPU s/GB";
            table.value(Kmirrord.NAME + unit, mirror, rate ? 0 : 2)
                    .value("reassignment" + unit, follower, rate ? 0 : 2)
                    .ratio(rate ? "throughput ratio" : "CPU ratio", mirror, follower);
        }
        return table.value(Speed.quantity(Kmirrord.NAME, CpuTime.COMPILATION), 0)
                .value(Speed.quantity(Follower.NAME, CpuTime.COMPILATION), 0)
                .toString();
    }

    @Override
    public void measure(Run run) {
        Testbed testbed = Testbed.start(Network.NEAR, REPLICAS, Jvms.packaged(), Map.of(), run.folder(), run.cleanup());
        Kmirrord mirror = Kmirrord.create(testbed, Network.NEAR);
        Follower followers = new Follower(testbed);
        List<Copier> copiers = List.of(mirror, followers);
        Topics source = testbed.sourceTopics();
        Topic topic = testbed.fill("replicated", Data.RANDOM, PARTITIONS, run.topicBytes() / REPLICAS);
        round(run, testbed, copiers, topic, 0);
        Topic mirrored = source.create("mirrored", PARTITIONS, Testbed.LEADER);
        mirror.startAndWait(mirrored);
        warmWithStream(run, testbed, mirror, mirrored);
        warmWithStream(run, testbed, followers, source.create("followed", PARTITIONS, List.of(1, 2, 3, 4)));
        for (Copier copier : copiers) {
            CpuTime.warmUp(
                    run,
                    copier.name(),
                    WARM_UP,
                    () -> testbed.catchUp(copier, Network.NEAR, topic).compilerPercent());
        }
        for (int round = 1; round <= run.rounds(4) && (round == 1 || run.hasTime()); round++) {
            round(run, testbed, copiers, topic, round);
        }
    }

    /** A catch-up has only a few hundred requests, and the JVM compiles a method fully after thousands of calls. */
    private static void warmWithStream(Run run, Testbed testbed, Copier copier, Topic topic) {
        try (PacedProducer producer = new PacedProducer(testbed.source().client(), SmallBatches.PRODUCER, topic, 100)) {
            CpuTime.warmUp(run, copier.name() + " with small batches", WARM_UP, () -> {
                CpuTime cpu = CpuTime.of(
                        copier.processes().values(), () -> producer.write(STREAM_PER_SECOND, run.scaled(STREAM_ROUND)));
                producer.acknowledged().take();
                return cpu.compilerPercent();
            });
        }
        copier.remove(topic);
    }

    private static void round(Run run, Testbed testbed, List<Copier> copiers, Topic topic, int round) {
        String row = new Case(Data.RANDOM, PARTITIONS, Network.NEAR).topic();
        for (Copier copier : Run.inTurn(copiers, round)) {
            run.attempt(copier.name() + ", round " + round, () -> {
                Speed speed = testbed.catchUp(copier, Network.NEAR, topic);
                Map<String, Double> values = new LinkedHashMap<>(speed.quantities(copier.name()));
                values.put(Speed.quantity(copier.name(), CpuTime.COMPILATION), speed.compilerPercent());
                run.record(row, values, round, round > 0);
            });
        }
    }
}
