// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.lab.bench.ClusterPair.Side;
import io.kmirrord.testkit.cluster.KafkaCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Measures what RPO limits cost the producers of a source, whose destination is distant and has three replicas. Stateless.
 *
 * <p>Method of {@code bench/run --only rpo}: a producer with default settings writes 100-byte records to one partition, whose mirror has
 * a round trip of 20 ms. For throughput, it sends as fast as it can for 1 s, alternately with and without a limit. The stock follower
 * is a second replica at the same distance. The budget is the latency without a limit, plus 1.5 round trips, plus the destination's
 * replication.
 */
final class RpoCost implements Benchmark {
    private static final int ROUND_TRIP_MS = 20;
    private static final String FLOOD = "batches of 1 KB";
    private static final String UNLIMITED = "no limit, records/s";
    private static final String LIMITED = "60 s, records/s";
    private static final String PLAIN = "no limit";
    private static final String REPLICATION = "the destination's replication";
    private static final String BUDGET = "budget";
    private static final String ZERO = "limit 0";
    private static final String FOLLOWER = "stock follower";

    /** Only under the first load does a request never wait for the previous one of its connection. */
    private static final List<Load> LOADS = List.of(
            new Load("13 records/s", 13, 5),
            new Load("1000 records/s", 1_000, 5),
            new Load("1000 records/s, 1 request in flight", 1_000, 1));

    private record Load(String row, int recordsPerSecond, int inFlight) {}

    private record Setup(Run run, ClusterPair pair, Side west, Side east, Topics source, Topics destination) {
        PacedProducer producer(KafkaCluster cluster, Topic topic, Map<String, Object> settings) {
            PacedProducer producer = new PacedProducer(cluster.client(), settings, topic, 100);
            run.cleanup().process(producer);
            return producer;
        }
    }

    @Override
    public String name() {
        return "rpo";
    }

    @Override
    public Duration budget() {
        return Duration.ofMinutes(25);
    }

    @Override
    public String report(Samples samples) {
        return samples.rows(FLOOD::equals)
                        .table("throughput")
                        .value(UNLIMITED, 0)
                        .value(LIMITED, 0)
                        .ratio("60 s ÷ no limit", LIMITED, UNLIMITED)
                        .target(row -> "≥ 0.95")
                + "\nMedian of the warm ratios, with its 95% confidence interval: "
                + Interval.of(samples.ratios(FLOOD, true, LIMITED, UNLIMITED)).text()
                + ".\n\n"
                + samples.rows(row -> !row.equals(FLOOD))
                        .table("p50 of an acknowledgement, ms")
                        .value(PLAIN, 1)
                        .value(REPLICATION, 1)
                        .value(ZERO, 1)
                        .value(FOLLOWER, 1)
                        .ratio("limit 0 ÷ stock follower", ZERO, FOLLOWER)
                        .ratio("limit 0 ÷ budget", ZERO, BUDGET)
                        .target(row -> "≤ 1");
    }

    @Override
    public void measure(Run run) {
        ClusterPair pair = new ClusterPair(run, run.folder());
        Side west = pair.start("west", brokers -> brokers);
        Side east = pair.start("east", brokers -> brokers.brokers(3));
        try {
            pair.connectThroughRelay(west, east)
                    .change(conditions -> conditions.withDelay(Duration.ofMillis(ROUND_TRIP_MS / 2)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        ClusterPair.startDaemon(west);
        ClusterPair.startDaemon(east);
        try (Topics source = new Topics(west.cluster());
                Topics destination = new Topics(east.cluster())) {
            Topic plain = source.create("plain", 1, 1);
            Topic limited = source.create("limited", 1, 1);
            pair.change(east, "create west --source west --set replication.factor=3");
            pair.change(east, "start west --topics plain,limited");
            Setup setup = new Setup(run, pair, west, east, source, destination);
            throughput(setup, limited);
            pair.change(east, "rpo release west --yes");
            pair.change(east, "rpo set west --max 0 --yes --topics limited");
            Topic local = destination.create("local", 1, List.of(1, 2, 3));
            Followed followed = followedAtTheSameDistance(run);
            LOADS.forEach(load -> latency(setup, load, plain, limited, local, followed));
        }
    }

    private record Followed(KafkaCluster cluster, Topic topic) {}

    /** Returns a topic of a stock cluster whose {@code acks=all} waits for a follower behind the relay. */
    private static Followed followedAtTheSameDistance(Run run) {
        Network network = new Network(ROUND_TRIP_MS, false);
        Testbed testbed = Testbed.start(network, 1, Jvms.FIRST_TIER, Map.of(), run.folder(), run.cleanup());
        testbed.daemons().close();
        testbed.destination().close();
        testbed.delay(network);
        return new Followed(
                testbed.source(),
                testbed.sourceTopics()
                        .create(
                                "followed",
                                1,
                                List.of(Testbed.LEADER, testbed.followers().get(0))));
    }

    /** Small batches, because the check is per batch. Many rounds, because one varies by far more than the 5% to be resolved. */
    private static void throughput(Setup setup, Topic topic) {
        Run run = setup.run();
        PacedProducer producer = setup.producer(
                setup.west().cluster(), topic, Map.of("batch.size", 1_000, "linger.ms", 0, "buffer.memory", 200_000));
        String current = UNLIMITED;
        for (int round = 0; round <= run.rounds(200) && run.hasTime(); round++) {
            for (String quantity : Run.inTurn(List.of(LIMITED, UNLIMITED), round)) {
                if (!quantity.equals(current)) {
                    String command = quantity.equals(LIMITED) ? "rpo set west --max 60s" : "rpo release west";
                    changeUnderLoad(setup, producer, command + " --yes --topics " + topic.name());
                    current = quantity;
                }
                run.record(FLOOD, quantity, round, round > 0, producer.flood(run.scaled(Duration.ofSeconds(1))));
                long records = setup.source().records(topic.name(), 1);
                Topics.await(
                        "the mirror has caught up", () -> setup.destination().records(topic.name(), 1) == records);
            }
        }
    }

    /** Setting a limit takes longer than releasing it. Without load, only the samples with a limit would start on an idle machine. */
    private static void changeUnderLoad(Setup setup, PacedProducer producer, String command) {
        CompletableFuture<Void> change =
                CompletableFuture.runAsync(() -> setup.pair().change(setup.east(), command));
        while (!change.isDone()) {
            producer.flood(Duration.ofMillis(100));
        }
        change.join();
    }

    private static void latency(Setup setup, Load load, Topic plain, Topic limited, Topic local, Followed followed) {
        Run run = setup.run();
        int rate = load.recordsPerSecond();
        Map<String, Object> settings = Map.of("max.in.flight.requests.per.connection", load.inFlight());
        PacedProducer unlimited = setup.producer(setup.west().cluster(), plain, settings);
        PacedProducer zero = setup.producer(setup.west().cluster(), limited, settings);
        PacedProducer stock = setup.producer(followed.cluster(), followed.topic(), settings);
        PacedProducer replicated = setup.producer(setup.east().cluster(), local, Map.of());
        PacedProducer leaderOnly = setup.producer(setup.east().cluster(), local, Map.of("acks", "1"));
        for (int round = 0; round <= run.rounds(3) && run.hasTime(); round++) {
            double plainMs = medianMs(run, unlimited, rate);
            double replicationMs = medianMs(run, replicated, rate) - medianMs(run, leaderOnly, rate);
            double budgetMs = plainMs + 1.5 * ROUND_TRIP_MS + replicationMs;
            double zeroMs = medianMs(run, zero, rate);
            run.record(
                    load.row(),
                    Map.of(
                            PLAIN,
                            plainMs,
                            REPLICATION,
                            replicationMs,
                            BUDGET,
                            budgetMs,
                            ZERO,
                            zeroMs,
                            FOLLOWER,
                            medianMs(run, stock, rate)),
                    round,
                    round > 0);
        }
    }

    private static double medianMs(Run run, PacedProducer producer, int rate) {
        producer.write(rate, run.scaled(Duration.ofSeconds(3)));
        return Latency.of(producer.acknowledged().take()).half();
    }
}
