// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.testkit.cluster.KafkaCluster;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Measures what three replicas of a steady, compressed stream cost over TLS: CPU time, and the latency of the receiving brokers' own producer. Stateless. */
final class SteadyCost implements Benchmark {
    private static final int REPLICAS = 3;
    private static final Network NETWORK = new Network(0, true);
    private static final int RECORD_BYTES = 2_000;
    /** About 20 MB/s after compression. */
    private static final int RECORDS_PER_SECOND = 19_500;

    private static final int LOCAL_RECORDS_PER_SECOND = 200;
    private static final Duration LEAD_IN = Duration.ofSeconds(5);
    private static final Duration PHASE = Duration.ofSeconds(10);
    private static final Duration WARM_UP = Duration.ofMinutes(15);
    /** The producer does not wait for the followers, so that all topics receive the same stream. */
    private static final Map<String, Object> PRODUCER =
            Map.of("compression.type", "lz4", "acks", "1", "enable.idempotence", false);
    /** The segments of a contender's previous turn are rolled and removed during the lead-in. */
    private static final Map<String, String> BROKERS =
            Map.of("log.roll.ms", "45000", "log.retention.check.interval.ms", "2000");

    private static final String UNREPLICATED = "unreplicated";
    private static final String CORES = "cores";
    private static final String P99 = "p99, ms";
    private static final String RECORDS = "records/s";

    @Override
    public String name() {
        return "steady";
    }

    @Override
    public Duration budget() {
        return Duration.ofMinutes(60);
    }

    @Override
    public String report(Samples samples) {
        Samples ofContenders =
                samples.map(sample -> sample.named("steady load", Speed.quantity(sample.row(), sample.quantity())));
        String cores = Speed.quantity(Kmirrord.NAME, CORES);
        return samples.table("contender")
                        .value(RECORDS, 0)
                        .value(CORES, 2)
                        .value(P99, 1)
                        .value(CpuTime.COMPILATION, 0) + "\n"
                + ofContenders
                        .table(Kmirrord.NAME)
                        .ratio("CPU ÷ followers", cores, Speed.quantity(Follower.NAME, CORES))
                        .ratio("CPU ÷ MirrorMaker 2", cores, Speed.quantity(MirrorMaker.NAME, CORES))
                        .ratio(
                                "p99 ÷ followers",
                                Speed.quantity(Kmirrord.NAME, P99),
                                Speed.quantity(Follower.NAME, P99))
                        .target(row -> "≤ 1.2, ≤ 0.33, ≤ 1.2");
    }

    @Override
    public void measure(Run run) {
        Testbed testbed = Testbed.start(NETWORK, REPLICAS, Jvms.packaged(), BROKERS, run.folder(), run.cleanup());
        Topics source = testbed.sourceTopics();
        Topics destination = testbed.destinationTopics();
        int partitions = run.scaled(300);

        Topic mirrored = source.create("mirrored", partitions, Testbed.LEADER);
        Kmirrord mirror = Kmirrord.create(testbed, NETWORK);
        // By default, the destination delays the deletion after each turn for a day.
        mirror.set("on.source.shrink=apply");
        mirror.startAndWait(mirrored);
        Topic followed = source.create("followed", partitions, List.of(1, 2, 3, 4));
        Topic consumed = source.create("consumed", partitions, Testbed.LEADER);
        MirrorMaker maker = new MirrorMaker(
                testbed,
                false,
                Map.of(
                        "replication.factor",
                        Integer.toString(REPLICAS),
                        "destination.producer.compression.type",
                        "lz4"),
                Jvms.KAFKA);
        maker.start(consumed);
        run.cleanup().process(maker::stop);

        PacedProducer onDestination = local(run, testbed.destination(), destination, List.of(1, 2, 3));
        List<Contender> contenders = List.of(
                new Contender(mirror, new Load(run, testbed, mirrored, destination, mirrored.name()), onDestination),
                new Contender(
                        new Follower(testbed),
                        new Load(run, testbed, followed, source, followed.name()),
                        local(run, testbed.source(), source, testbed.followers())),
                new Contender(
                        maker,
                        new Load(run, testbed, consumed, destination, maker.nameOfCopy(consumed)),
                        onDestination));
        Load unreplicated =
                new Load(run, testbed, source.create(UNREPLICATED, partitions, Testbed.LEADER), source, UNREPLICATED);
        for (Contender contender : contenders) {
            CpuTime.warmUp(
                    run,
                    contender.copier().name(),
                    WARM_UP,
                    () -> contender.turn(run).cost().cpu().compilerPercent());
        }
        for (int round = 1; round <= run.rounds(3) && (round == 1 || run.hasTime()); round++) {
            double producing = unreplicated
                    .cost(List.of(testbed.source().node(Testbed.LEADER).pid()))
                    .cores();
            unreplicated.clear();
            for (Contender contender : Run.inTurn(contenders, round)) {
                Turn turn = contender.turn(run);
                Cost cost = turn.cost();
                run.record(
                        contender.copier().name(),
                        Map.of(
                                RECORDS,
                                cost.recordsPerSecond(),
                                CORES,
                                cost.cores() - producing,
                                P99,
                                turn.p99(),
                                CpuTime.COMPILATION,
                                cost.cpu().compilerPercent()),
                        round,
                        true);
            }
        }
    }

    private static PacedProducer local(Run run, KafkaCluster cluster, Topics topics, List<Integer> brokers) {
        // The last broker leads, because the first one of the destination is also a controller.
        Topic topic = topics.create("local", 1, Run.inTurn(brokers, 1));
        // With 1 KB, a batch holds 75 ms of records, and any slower acknowledgement builds a queue in the producer.
        PacedProducer producer = new PacedProducer(cluster.client(), Map.of("linger.ms", 0), topic, 100);
        run.cleanup().process(producer);
        return producer;
    }

    /** @param cores that the full rate needs, also if this machine reached only {@code recordsPerSecond} */
    private record Cost(CpuTime cpu, double recordsPerSecond, double cores) {}

    private record Turn(Cost cost, double p99) {}

    private record Contender(Copier copier, Load load, PacedProducer local) {
        Turn turn(Run run) {
            Cost cost = load.cost(copier.processes().values());
            CompletableFuture<Void> writing =
                    CompletableFuture.runAsync(() -> local.write(LOCAL_RECORDS_PER_SECOND, run.scaled(PHASE)));
            load.stream(PHASE);
            writing.join();
            load.clear();
            return new Turn(cost, Latency.of(local.acknowledged().take()).most());
        }
    }

    /** Writes to a source topic, whose records arrive in the topic {@code replica} of {@code receiver}. */
    private static final class Load {
        private final Run run;
        private final Topics source;
        private final Topic topic;
        private final Topics receiver;
        private final String replica;
        private final PacedProducer producer;
        private long written;

        Load(Run run, Testbed testbed, Topic topic, Topics receiver, String replica) {
            this.run = run;
            this.source = testbed.sourceTopics();
            this.topic = topic;
            this.receiver = receiver;
            this.replica = replica;
            producer = new PacedProducer(testbed.source().client(), PRODUCER, topic, RECORD_BYTES).likeAnApplication();
            run.cleanup().process(producer);
        }

        Cost cost(Collection<Long> pids) {
            stream(LEAD_IN);
            long before = written;
            long startNanos = System.nanoTime();
            CpuTime cpu = CpuTime.of(pids, () -> stream(PHASE));
            long records = written - before;
            return new Cost(
                    cpu,
                    records * 1e9 / (System.nanoTime() - startNanos),
                    cpu.seconds() * run.scaled(RECORDS_PER_SECOND) / records);
        }

        /** Returns once the high watermarks have passed every record. */
        void stream(Duration duration) {
            producer.write(run.scaled(RECORDS_PER_SECOND), run.scaled(duration));
            written += producer.acknowledged().take().length;
            Topics.await(replica + " has every record", () -> receiver.records(replica, topic.partitions()) >= written);
        }

        void clear() {
            source.clear(topic.name(), topic.partitions());
            // Only MirrorMaker 2 renames topics, and it does not replicate deletions.
            if (!replica.equals(topic.name())) {
                receiver.clear(replica, topic.partitions());
            }
        }
    }
}
