// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.lab.bench.SteadyClusters.Flow;
import io.kmirrord.lab.bench.ThreadTimes.Profile;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares the cost of mirroring a steady load with that of producing it directly to the destination, on a machine with spare CPU time.
 *
 * <p>Method of {@code bench/run --only steady}: after a failover, the destination must bear the source's load. This benchmark
 * therefore compares a mirror with the same load produced directly to the destination.
 *
 * <pre>
 * bench/run --only steady                     # both loads, without and with TLS
 * bench/run --only steady --case plaintext    # or TLS, '500 bytes' or '50 KB'
 * cli/mirrorctl bench --only steady --quick   # the short form, whose clients use only the first JIT compiler
 * </pre>
 *
 * <p>The source has one broker. The destination has three brokers and three replicas. A default Java producer writes 50 records per
 * second to the partitions in turn: either 500 bytes each to 300 partitions, or 50 KB each to 12. A <em>neighbour</em> writes 10
 * records per second with {@code acks=all} to another topic with three replicas and a leader on each destination broker. Both send at
 * a random time within each period, so that they keep no fixed phase to the mirror's fetches. With TLS, all records are encrypted on
 * every connection, except on the bridge's Unix socket.
 *
 * <ul>
 *   <li>direct: the load is written to the destination, and read by its followers only
 *   <li>no mirror: the load is written to the source, and read by no client
 *   <li>consumer: the load is written to the source, and read by one Java consumer in a group, with the default fetch settings
 *   <li>kmirrord: the load is written to the source, and read by a new mirror with the default settings
 *   <li>kmirrord, interval 0: the load is written to the source, and read by the same mirror with {@code fetch.interval.ms=0}
 *   <li>MirrorMaker 2: the load is written to the source, and read by one untuned MirrorMaker 2 process
 * </ul>
 *
 * <p><b>Isolation.</b> The contenders use the same brokers, one at a time. Idle partitions make every replica fetch more expensive, so
 * each cluster has only one load topic at any time. Outside kmirrord's turns, the mirror is deleted and the daemons are suspended with
 * SIGSTOP. The agent and the idle state topics remain, as they do after a failover.
 *
 * <p><b>Load.</b> Each contender warms up with 200 small records per second. The measured rate is then halved, at most three times,
 * until each contender leaves 30% of the machine idle in a short probe. The run reports a failure if a contender's medians show less
 * than 25% idle time, less than 90% of the rate, or more than a second of lag.
 *
 * <p><b>Rounds.</b> Each of three rounds measures every contender for 30 s, and the next round reverses their order. MirrorMaker 2
 * runs its rounds first, so that it warms up only once. The lag is read at the end of a turn, while the load still runs.
 *
 * <p><b>CPU time</b> is given in milliseconds per second, summed per thread without the JIT compilers. The destination's time includes
 * the <em>copiers</em>: the daemons or MirrorMaker 2. The producers and the consumer are not counted. After each turn, the run prints
 * the time of each process by thread group. Linux keeps 15 characters of a thread's name, so {@code data-plane-kafk} stands for both
 * the network threads and the request handlers.
 *
 * <p><b>The short form</b> has turns of 10 s, which can miss a mirror's periodic tasks. Its JVMs use the serial collector and only the
 * first JIT compiler, which needs little warm-up but produces slower code, above all for encryption. Its cases are marked "JIT tier
 * 1", and each p95 rests on 100 records.
 *
 * <p>Rounds save requests only if a leader receives several records per round. At 25 records per second, each leader receives fewer
 * than one, so the default interval makes almost no difference on the destination. With the large records, there are so few partitions
 * that a fetch is cheap anyway. The source's additional time goes mostly to one fetch per daemon and round, so a longer interval
 * reduces it.
 *
 * @param quick uses only the JIT compiler's first tier and short turns
 */
record SteadyCost(boolean quick) implements Benchmark {
    static final String NAME = "steady";
    private static final String SOURCE = "source, ms/s";
    private static final String DESTINATION = "destination, ms/s";
    private static final String P95 = "neighbour's p95, ms";
    private static final String COPIERS = "of which copiers";
    private static final String RECORDS = "records/s";
    private static final String LAG = "lag, records";
    private static final String IDLE = "idle, %";

    /** Records per second; the first that leaves enough of the machine idle is measured. */
    private static final List<Integer> RATES = List.of(50, 25, 12, 6);

    private static final int LEAST_IDLE_PERCENT = 25;

    /** A probe is shorter than a turn, and can miss the periodic tasks. */
    private static final int PROBE_MARGIN_PERCENT = 5;

    private static final List<SteadyContender> ALTERNATING = Stream.of(SteadyContender.values())
            .filter(each -> each != SteadyContender.MIRROR_MAKER)
            .toList();

    private record Load(String text, int recordBytes, int partitions, Network network) {}

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Duration budget() {
        return Duration.ofMinutes(quick ? 40 : 180);
    }

    @Override
    public void measure(Run run) {
        List<Load> loads = new ArrayList<>();
        for (Network network : List.of(Network.NEAR, new Network(0, true))) {
            String suffix = " partitions, " + (network.tls() ? "TLS" : "plaintext") + (quick ? ", JIT tier 1" : "");
            loads.add(new Load("500 bytes, " + run.scaled(300) + suffix, 500, run.scaled(300), network));
            loads.add(new Load("50 KB, 12" + suffix, 50_000, 12, network));
        }
        run.selected(loads, Load::text).stream()
                .collect(Collectors.groupingBy(Load::network, LinkedHashMap::new, Collectors.toList()))
                .forEach((network, some) -> run.attemptWithCleanup("clusters, " + network.text(), cleanup -> {
                    SteadyClusters clusters = new SteadyClusters(
                            network, quick || run.results().smoke() ? Jvms.FIRST_TIER : Jvms.packaged(), cleanup);
                    some.forEach(load -> new Trial(run, clusters, load, quick).measure());
                }));
    }

    private record Trial(Run run, SteadyClusters clusters, Load load, boolean quick) {
        void measure() {
            int rate = RATES.get(0);
            for (SteadyContender contender : ALTERNATING) {
                rate = warmUp(contender, rate);
            }
            // Its process cannot outlive its topics, and would need another warm-up in each round.
            rate = warmUp(SteadyContender.MIRROR_MAKER, rate);
            for (int round = 1; isDue(round); round++) {
                record(SteadyContender.MIRROR_MAKER, rate, round);
            }
            // Reversing the order, unlike rotating it, replaces the topics only once per round.
            List<SteadyContender> order = new ArrayList<>(ALTERNATING);
            for (int round = 1; isDue(round); round++) {
                Collections.reverse(order);
                for (SteadyContender contender : order) {
                    record(contender, rate, round);
                }
                run.note("after round " + round + ":\n" + ratios(samples()));
            }

            if (!run.results().smoke()) {
                int offered = rate;
                for (SteadyContender contender : SteadyContender.values()) {
                    run.attempt(
                            load.text() + ", " + contender.text(),
                            () -> requireValid(samples(), load.text(), contender, offered));
                }
            }
        }

        private boolean isDue(int round) {
            return round <= run.rounds(3) && (round == 1 || run.hasTime());
        }

        private Samples samples() {
            return run.results().samplesOf(NAME).rows(load.text()::equals);
        }

        /** Returns the highest rate up to {@code limit} at which the contender does not saturate the machine, or else the lowest. */
        private int warmUp(SteadyContender contender, int limit) {
            List<Integer> rates = new ArrayList<>(RATES.subList(RATES.indexOf(limit), RATES.size()));
            clusters.with(contender, load.partitions(), flow -> {
                compile(contender, flow);
                // One probe can still see the work of creating the topics.
                while (contender.loadsDestination()
                        && rates.size() > 1
                        && IntStream.range(0, 2).allMatch(probe -> saturates(contender, flow, rates.get(0)))) {
                    rates.remove(/* index */ 0);
                }
            });
            return rates.get(0);
        }

        private boolean saturates(SteadyContender contender, Flow flow, int rate) {
            double idle = turn(flow, rate, Duration.ofSeconds(quick ? 3 : 15)).idlePercent();
            run.note(String.format(Locale.ROOT, "%s leaves %.0f%% idle at %d records/s", contender.text(), idle, rate));
            return !run.results().smoke() && idle < LEAST_IDLE_PERCENT + PROBE_MARGIN_PERCENT;
        }

        /** The JVM compiles a method fully after thousands of calls, which would take too long at the measured rate. */
        private void compile(SteadyContender contender, Flow flow) {
            Duration step = Duration.ofSeconds(quick ? 3 : 15);
            try (PacedProducer producer = new PacedProducer(flow.client(), Map.of(), flow.topic(), 500)) {
                CpuTime.warmUp(run, contender.text(), quick ? step.multipliedBy(3) : Duration.ofMinutes(4), () -> {
                    CpuTime cpu = CpuTime.of(flow.processes().values(), () -> producer.write(200, run.scaled(step)));
                    producer.acknowledged().take();
                    return cpu.compilerPercent();
                });
            }
        }

        private void record(SteadyContender contender, int rate, int round) {
            // 30 s include each periodic task of a default mirror.
            Duration length = Duration.ofSeconds(quick ? 10 : 30);
            clusters.with(contender, load.partitions(), flow -> {
                Turn turn = turn(flow, rate, length);
                run.record(load.text(), turn.quantities(contender), round, true);
                turn.profiles().forEach((process, profile) -> run.note("  " + process + ", " + profile.text()));
            });
        }

        private Turn turn(Flow flow, int rate, Duration length) {
            try (PacedProducer producer = new PacedProducer(flow.client(), Map.of(), flow.topic(), load.recordBytes());
                    PacedProducer neighbour = clusters.startNeighbour()) {
                producer.prime();
                flow.awaitReceived();
                producer.jittered().keepWriting(rate);
                run.pause(Duration.ofSeconds(quick ? 2 : 5));

                // Reading the threads' times takes CPU time itself, so it stays outside the clients' measurement.
                Map<String, ThreadTimes> before = new HashMap<>();
                flow.processes().forEach((process, pid) -> before.put(process, ThreadTimes.of(pid)));
                neighbour.flushAndTake();
                producer.acknowledged().take();
                Machine.Ticks ticks = Machine.Ticks.now();
                long startNanos = System.nanoTime();
                run.pause(length);
                double perSecond = producer.acknowledged().take().length * 1e9 / (System.nanoTime() - startNanos);
                double idle = Machine.Ticks.now().idlePercentSince(ticks);
                double p95 = Latency.percentile(neighbour.flushAndTake(), 95);
                Map<String, Profile> profiles = new TreeMap<>();
                flow.processes()
                        .forEach((process, pid) -> profiles.put(
                                process, ThreadTimes.of(pid).since(Objects.requireNonNull(before.get(process)))));
                return new Turn(profiles, perSecond, idle, p95, flow.lag());
            }
        }
    }

    /** A contender that falls behind would look cheap. One that was not measured passes. */
    static void requireValid(Samples samples, String load, SteadyContender contender, int rate) {
        ToDoubleFunction<String> median = measure ->
                Results.median(DoubleStream.of(samples.values(load, true, Speed.quantity(contender.text(), measure))));
        double idle = median.applyAsDouble(IDLE);
        double perSecond = median.applyAsDouble(RECORDS);
        double lag = median.applyAsDouble(LAG);
        if (idle < LEAST_IDLE_PERCENT || perSecond < 0.9 * rate || lag > rate) {
            throw new IllegalStateException(String.format(
                    Locale.ROOT,
                    "%.0f%% idle, %.0f of %d records/s and a lag of %.0f records, but a valid comparison needs %d%% idle,"
                            + " 90%% of the rate and at most a second of lag. Stop other processes, or use more cores.",
                    idle,
                    perSecond,
                    rate,
                    lag,
                    LEAST_IDLE_PERCENT));
        }
    }

    /** @param profiles by the roles in {@link Copier} */
    record Turn(Map<String, Profile> profiles, double perSecond, double idlePercent, double p95, long lag) {
        Map<String, Double> quantities(SteadyContender contender) {
            Map<String, Double> values = new LinkedHashMap<>();
            String prefix = contender.text() + Speed.SEPARATOR;
            values.put(prefix + RECORDS, perSecond);
            if (profiles.containsKey(Copier.SOURCE)) {
                values.put(prefix + SOURCE, cpu(Copier.SOURCE));
            }
            if (contender.loadsDestination()) {
                values.put(prefix + DESTINATION, cpu(Copier.DESTINATION) + cpu(Copier.COPIER));
                values.put(prefix + COPIERS, cpu(Copier.COPIER));
                values.put(prefix + P95, p95);
            }
            double compiler =
                    profiles.values().stream().mapToDouble(Profile::compiler).sum();
            values.put(prefix + LAG, (double) lag);
            values.put(prefix + IDLE, idlePercent);
            values.put(prefix + CpuTime.COMPILATION, new CpuTime(cpu("") + compiler, compiler).compilerPercent());
            return values;
        }

        private double cpu(String role) {
            return profiles.entrySet().stream()
                    .filter(process -> process.getKey().startsWith(role))
                    .mapToDouble(process -> process.getValue().withoutCompiler())
                    .sum();
        }
    }

    @Override
    public String report(Samples samples) {
        return ratios(samples) + "\n"
                + samples.quantityPrefixesAsRows()
                        .table("load and contender")
                        .value(RECORDS, 0)
                        .value(SOURCE, 0)
                        .value(DESTINATION, 0)
                        .value(COPIERS, 0)
                        .value(P95, 1)
                        .value(LAG, 0)
                        .value(IDLE, 0)
                        .value(CpuTime.COMPILATION, 0);
    }

    /** @param targets by contender */
    private record Ratio(String text, String measure, SteadyContender baseline, Map<SteadyContender, String> targets) {}

    private static Table ratios(Samples samples) {
        SteadyContender mirror = SteadyContender.KMIRRORD;
        List<Ratio> ratios = List.of(
                new Ratio(
                        "destination CPU",
                        DESTINATION,
                        SteadyContender.DIRECT,
                        Map.of(mirror, "≤ 0.7", SteadyContender.INTERVAL_ZERO, "≤ 1.05")),
                new Ratio("source CPU", SOURCE, SteadyContender.NO_MIRROR, Map.of(mirror, "≤ 2.0")),
                new Ratio("source CPU", SOURCE, SteadyContender.CONSUMER, Map.of(mirror, "≤ 1.0")),
                new Ratio("neighbour's p95", P95, SteadyContender.DIRECT, Map.of(mirror, "≤ 1.0")));
        List<String> loads = samples.all().stream().map(Sample::row).distinct().toList();
        Table table = new Table("ratio");
        for (SteadyContender contender : List.of(mirror, SteadyContender.INTERVAL_ZERO, SteadyContender.MIRROR_MAKER)) {
            for (Ratio ratio : ratios) {
                String row = contender.text() + ": " + ratio.text() + " ÷ "
                        + ratio.baseline().text();
                for (String load : loads) {
                    double[] values = samples.ratios(
                            load,
                            true,
                            Speed.quantity(contender.text(), ratio.measure()),
                            Speed.quantity(ratio.baseline().text(), ratio.measure()));
                    if (values.length > 0) {
                        table.put(row, "target", ratio.targets().getOrDefault(contender, "none"))
                                .put(row, load, Samples.spread(values, 2));
                    }
                }
            }
        }
        return table;
    }
}
