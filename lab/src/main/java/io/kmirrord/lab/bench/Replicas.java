// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Compares a catch-up into three replicas with a reassignment to three new replicas. Stateless. */
final class Replicas implements Benchmark {
    private static final int REPLICAS = 3;

    /** Two leaders for each destination broker. */
    private static final int PARTITIONS = 6;

    private static final Duration WARM_UP = Duration.ofMinutes(15);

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
        List<Copier> copiers = List.of(Kmirrord.create(testbed, Network.NEAR), new Follower(testbed));
        Topic topic = testbed.fill("replicated", Data.RANDOM, PARTITIONS, run.topicBytes() / REPLICAS);
        round(run, testbed, copiers, topic, 0);
        for (Copier copier : copiers) {
            CpuTime.warmUp(
                    run,
                    copier.name(),
                    WARM_UP,
                    () -> CpuTime.of(copier.processes().values(), () -> testbed.catchUp(copier, Network.NEAR, topic)));
        }
        for (int round = 1; round <= run.rounds(4) && (round == 1 || run.hasTime()); round++) {
            round(run, testbed, copiers, topic, round);
        }
    }

    private static void round(Run run, Testbed testbed, List<Copier> copiers, Topic topic, int round) {
        String row = new Case(Data.RANDOM, PARTITIONS, Network.NEAR).topic();
        for (Copier copier : Run.inTurn(copiers, round)) {
            run.attempt(copier.name() + ", round " + round, () -> {
                Map<String, Double> values = new LinkedHashMap<>();
                CpuTime cpu = CpuTime.of(
                        copier.processes().values(),
                        () -> values.putAll(
                                testbed.catchUp(copier, Network.NEAR, topic).quantities(copier.name())));
                values.put(Speed.quantity(copier.name(), CpuTime.COMPILATION), cpu.compilerPercent());
                run.record(row, values, round, round > 0);
            });
        }
    }
}
