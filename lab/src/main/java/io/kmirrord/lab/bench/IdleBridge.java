// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaClusterBuilder;
import io.kmirrord.testkit.mirror.Bridges;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Measures what the agent costs a broker that mirrors nothing. Two JVMs differ even with the same code, and no number of rounds averages that out,
 * so a second broker without the agent serves as a control. Stateless.
 *
 * <p>Method of {@code bench/run --only idle-bridge}: a producer writes 100-byte records in 1 KB batches to a broker with the agent and
 * no daemon, and to two without. After a 15 s warm-up per broker, each round measures throughput for 0.5 s, and the p99 of 3,000
 * records at 4,000 per second. The verdict widens the confidence interval by the control's deviation from 1.
 */
final class IdleBridge implements Benchmark {
    private static final String AGENT = "with the agent";
    private static final String STOCK = "without";
    private static final String CONTROL = "control, also without";
    private static final String RATE = "records per second";
    private static final String P99 = "p99, ms";
    private static final double TOLERANCE = 0.02;

    /** Many small requests, because the agent's work is per request. */
    private static final Map<String, Object> PRODUCER =
            Map.of("batch.size", 1_000, "linger.ms", 0, "buffer.memory", 200_000);

    @Override
    public String name() {
        return "idle-bridge";
    }

    @Override
    public Duration budget() {
        return Duration.ofMinutes(4);
    }

    @Override
    public void measure(Run run) {
        Path dir = run.folder();
        Bridges bridges = Bridges.ofThisBuild(dir);
        run.cleanup().folder(bridges.socketDir());
        List<Broker> brokers = List.of(
                Broker.start(run, AGENT, bridges.installIn(Testbed.builder("agent", dir, run.cleanup()))),
                Broker.start(run, STOCK, Testbed.builder("stock", dir, run.cleanup())),
                Broker.start(run, CONTROL, Testbed.builder("control", dir, run.cleanup())));
        Topics.await("the bridge listens", () -> Files.exists(bridges.socket(1)));
        // The control warms up the client, whose own start would otherwise count against the first broker.
        brokers.get(2).producer().flood(run.scaled(Duration.ofSeconds(5)));
        brokers.subList(0, 2).forEach(broker -> run.record(broker.row(), broker.measure(run), 0, false));
        for (int count = 0; count < 3; count++) {
            brokers.forEach(broker -> broker.producer().flood(run.scaled(Duration.ofSeconds(5))));
        }
        for (int round = 1; round <= run.rounds(24) && (round == 1 || run.hasTime()); round++) {
            for (Broker broker : Run.inTurn(brokers, round)) {
                run.record(broker.row(), broker.measure(run), round, true);
            }
        }
    }

    private record Broker(String row, PacedProducer producer) {

        static Broker start(Run run, String row, KafkaClusterBuilder builder) {
            KafkaCluster cluster = builder.start();
            try (Topics topics = new Topics(cluster)) {
                PacedProducer producer =
                        new PacedProducer(cluster.client(), PRODUCER, topics.create("produced", 1, 1), 100);
                run.cleanup().process(producer);
                // The first send waits for metadata and a producer id.
                producer.write(100, Duration.ofMillis(10));
                producer.acknowledged().take();
                return new Broker(row, producer);
            }
        }

        Map<String, Double> measure(Run run) {
            double rate = producer.flood(run.scaled(Duration.ofMillis(500)));
            producer.write(4_000, run.scaled(Duration.ofMillis(750)));
            return Map.of(
                    RATE, rate, P99, Latency.of(producer.acknowledged().take()).most());
        }
    }

    @Override
    public String report(Samples samples) {
        Table ratios = new Table("warm rounds");
        for (String quantity : List.of(RATE, P99)) {
            Samples byBroker = samples.transposed();
            Interval agent = Interval.of(byBroker.ratios(quantity, true, AGENT, STOCK));
            Interval control = Interval.of(byBroker.ratios(quantity, true, CONTROL, STOCK));
            ratios.put(quantity, "with the agent ÷ without", agent.text())
                    .put(quantity, "control ÷ without", control.text())
                    .put(quantity, "difference", verdict(agent, control))
                    .put(quantity, "target", "within 2%");
        }
        return samples.table("broker").value(RATE, 0).value(P99, 2)
                + "\nMedian of the ratios in each round, with its 95% confidence interval.\n\n" + ratios;
    }

    private static String verdict(Interval agent, Interval control) {
        double noise = Math.abs(control.median() - 1);
        double low = agent.low() - noise;
        double high = agent.high() + noise;
        if (low >= 1 - TOLERANCE && high <= 1 + TOLERANCE) {
            return "within 2%";
        }
        return low > 1 + TOLERANCE || high < 1 - TOLERANCE ? "more than 2%" : "2% is not resolved";
    }
}
