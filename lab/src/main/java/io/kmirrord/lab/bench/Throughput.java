// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.lab.site.Cleanup;
import io.kmirrord.testkit.drawing.BarChart;
import io.kmirrord.testkit.drawing.BarChart.Group;
import io.kmirrord.testkit.drawing.Svg;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;

/**
 * Measures catch-ups of kmirrord, a follower and MirrorMaker 2 with one replica.
 *
 * @param quick halves the topics and the warm-up, and compares with the others in the base case only
 */
record Throughput(List<Case> cases, boolean quick) implements Benchmark {
    static final String NAME = "throughput";
    private static final Case BASE = Case.base(Network.NEAR);

    /** The cases that the project's targets refer to. */
    static final List<Case> TARGETS = List.of(
            BASE,
            Case.base(Network.RELAYED),
            Case.base(Network.FAR),
            new Case(Data.RANDOM, 1, Network.RELAYED),
            new Case(Data.RANDOM, 1, Network.FAR));

    /** Each case differs from the base case in one parameter. */
    static final List<Case> ALL = List.of(
            BASE,
            new Case(Data.RANDOM, 1, Network.NEAR),
            new Case(Data.RANDOM, 64, Network.NEAR),
            new Case(Data.JSON, 4, Network.NEAR),
            new Case(Data.SMALL, 4, Network.NEAR),
            new Case(Data.LARGE, 4, Network.NEAR),
            new Case(Data.RANDOM, 1_000, Network.NEAR),
            Case.base(Network.RELAYED),
            Case.base(Network.FAR),
            new Case(Data.RANDOM, 1, Network.RELAYED),
            new Case(Data.RANDOM, 1, Network.FAR),
            Case.base(new Network(0, true)));

    private static final List<String> TOOLS =
            List.of(Kmirrord.NAME, Follower.NAME, MirrorMaker.TUNED_NAME, MirrorMaker.NAME);
    private static final String SPEED_RATIO = "throughput ÷ follower";
    private static final String COST_RATIO = "CPU time of daemon and destination broker ÷ follower's broker";
    private static final String DISTANCE_RATIO = "throughput at 100 ms ÷ at 1 ms, partitions: ";
    private static final String SPEED_CHART = "../images/performance-speed.svg";
    private static final String COST_CHART = "../images/performance-cost.svg";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Duration budget() {
        return Duration.ofMinutes(22);
    }

    @Override
    public void measure(Run run) {
        List<List<Case>> groups = new ArrayList<>(
                grouped(cases, each -> each.network().anyDelay()).values());
        // The group with the optional cases runs last, so that a slow machine loses only those.
        Collections.reverse(groups);
        for (List<Case> some : groups) {
            Network network = some.get(0).network();
            run.attemptWithCleanup("clusters, " + network.text(), cleanup -> measure(run, cleanup, network, some));
        }
    }

    private void measure(Run run, Cleanup cleanup, Network network, List<Case> some) {
        Testbed testbed = Testbed.start(network, 1, Run.folder(cleanup), cleanup);
        Map<Network, Copier> mirrors = some.stream()
                .map(Case::network)
                .distinct()
                .collect(Collectors.toMap(each -> each, each -> Kmirrord.create(testbed, each)));
        Session session = new Session(run, testbed, mirrors, quick);
        grouped(some, Case::topic)
                .forEach((topic, alike) ->
                        run.attempt(topic, () -> session.measure(alike, alike.contains(some.get(0)))));
    }

    private static <K> Map<K, List<Case>> grouped(List<Case> cases, Function<Case, K> key) {
        return cases.stream().collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
    }

    /** The measurements between one pair of clusters. */
    private record Session(Run run, Testbed testbed, Map<Network, Copier> mirrors, boolean quick) {

        /** Replicates one topic over each network of {@code alike} in turn; only the first topic finds the JVMs cold. */
        void measure(List<Case> alike, boolean firstTopic) {
            Case first = alike.get(0);
            boolean target = alike.stream().anyMatch(TARGETS::contains);
            if (!target && !run.hasTime()) {
                throw new IllegalStateException("skipped, because the time budget was spent; measure it with --only");
            }
            String name = "copied-" + first.data().name().toLowerCase(Locale.ROOT) + "-" + first.partitions();
            long bytes = run.topicBytes() / (target && !quick ? 1 : 2);
            Topic topic = testbed.fill(name, first.data(), first.partitions(), bytes);
            if (firstTopic) {
                alike.forEach(each -> round(each, topic, 0));
            }
            int warmUps = run.scaled(first.equals(BASE) && !quick ? 6 : 2);
            for (int count = 0; firstTopic && count < warmUps; count++) {
                compared(first)
                        .forEach(copier -> run.attempt(
                                first.text() + ", warm-up", () -> testbed.catchUp(copier, first.network(), topic)));
            }
            int rounds = run.rounds(first.equals(BASE) && !quick ? 7 : target ? 3 : 2);
            for (int round = 1; round <= rounds && (round == 1 || target || run.hasTime()); round++) {
                for (Case each : alike) {
                    round(each, topic, round);
                }
            }
            for (Case each : alike) {
                for (Copier slow : slow(each)) {
                    run.attempt(each.text() + ", " + slow.name(), () -> record(each, slow, topic, 1));
                }
            }
            testbed.sourceTopics().delete(name::equals);
        }

        private void round(Case each, Topic topic, int round) {
            for (Copier copier : Run.inTurn(compared(each), round)) {
                run.attempt(
                        each.text() + ", " + copier.name() + ", round " + round,
                        () -> record(each, copier, topic, round));
            }
        }

        private void record(Case each, Copier copier, Topic topic, int round) {
            Speed speed = testbed.catchUp(copier, each.network(), topic);
            if (round > 0) {
                run.results().copies().add(new Results.Copy(each, copier.name(), speed));
            }
            run.record(each.text(), speed.quantities(copier.name()), round, round > 0);
        }

        /** Returns the replicating programs that are measured in every round. */
        private List<Copier> compared(Case each) {
            Copier mirror = Objects.requireNonNull(mirrors.get(each.network()));
            return each.network().relayed() ? List.of(mirror) : List.of(mirror, new Follower(testbed));
        }

        /**
         * Returns the replicating programs that are measured once. Over a distance, the round trip limits a follower, not the JIT compiler.
         */
        private List<Copier> slow(Case each) {
            List<Copier> slow = new ArrayList<>();
            if (!quick && each.equals(Case.base(Network.FAR))) {
                slow.add(new Follower(testbed));
            }
            if (each.equals(BASE) || (!quick && each.equals(Case.base(Network.FAR)))) {
                slow.add(new MirrorMaker(testbed, true));
            }
            if (each.equals(BASE)) {
                slow.add(new MirrorMaker(testbed, false));
            }
            return slow;
        }
    }

    @Override
    public String report(Samples samples) {
        Samples ordered = new Samples(ALL.stream()
                .flatMap(each -> samples.rows(each.text()::equals).all().stream())
                .toList());
        Samples.Summary speeds = ordered.table("topic, round trip");
        TOOLS.forEach(tool -> speeds.value(tool, Speed.quantity(tool, Speed.RATE), 0));
        speeds.ratio(
                "kmirrord ÷ follower",
                Speed.quantity(Kmirrord.NAME, Speed.RATE),
                Speed.quantity(Follower.NAME, Speed.RATE));
        if (hasOnlyOtherCases(samples)) {
            return "Throughput in MB/s.\n\n" + speeds;
        }
        return """
                ![Throughput, MB/s](%s)

                ![CPU time of all processes, seconds per GB](%s)

                ### Ratios

                %s
                ### Throughput in MB/s

                %s
                ### CPU time and memory

                CPU seconds per GB and peak memory in MB, for %s.

                %s""".formatted(SPEED_CHART, COST_CHART, ratios(samples), speeds, BASE.text(), costs(samples));
    }

    /** The ratios, costs and charts are about the cases that the targets refer to. */
    private static boolean hasOnlyOtherCases(Samples samples) {
        return TARGETS.stream()
                .allMatch(each -> samples.rows(each.text()::equals).all().isEmpty());
    }

    private static Table ratios(Samples samples) {
        Table table = new Table("kmirrord");
        for (boolean warm : List.of(false, true)) {
            String column = warm ? "warm" : "cold";
            table.put(SPEED_RATIO, column, againstFollower(samples, warm, Speed.RATE));
            table.put(COST_RATIO, column, againstFollower(samples, warm, Speed.CPU_AFTER_SOURCE));
            for (int partitions : List.of(1, 4)) {
                String ratio = againstRelayed(samples, warm, partitions);
                if (!ratio.isEmpty()) {
                    table.put(DISTANCE_RATIO + partitions, column, ratio)
                            .put(DISTANCE_RATIO + partitions, "target", "≥ 0.9");
                }
            }
        }
        return table;
    }

    private static String againstFollower(Samples samples, boolean warm, String measure) {
        return Samples.spread(
                samples.ratios(
                        BASE.text(),
                        warm,
                        Speed.quantity(Kmirrord.NAME, measure),
                        Speed.quantity(Follower.NAME, measure)),
                2);
    }

    private static String againstRelayed(Samples samples, boolean warm, int partitions) {
        String far = new Case(Data.RANDOM, partitions, Network.FAR).text();
        String relayed = new Case(Data.RANDOM, partitions, Network.RELAYED).text();
        Samples byCase = samples.transposed();
        return Samples.spread(byCase.ratios(Speed.quantity(Kmirrord.NAME, Speed.RATE), warm, far, relayed), 2);
    }

    private static Samples.Summary costs(Samples samples) {
        Samples.Summary table =
                samples.rows(BASE.text()::equals).map(Throughput::byTool).table("tool");
        for (String process : List.of(Copier.SOURCE, Copier.COPIER, Copier.DESTINATION)) {
            table.value(process, Speed.CPU + process, 2);
        }
        table.value("total", Speed.ALL_CPU, 2);
        for (String process : List.of(Copier.COPIER, Copier.DESTINATION)) {
            table.value(Speed.MEMORY + process, 0);
        }
        return table;
    }

    private static Sample byTool(Sample sample) {
        String[] toolAndMeasure = sample.quantity().split(Speed.SEPARATOR, 2);
        return sample.named(toolAndMeasure[0], toolAndMeasure[1]);
    }

    @Override
    public Map<String, Svg> images(Samples samples) {
        return hasOnlyOtherCases(samples)
                ? Map.of()
                : Map.of(
                        SPEED_CHART,
                        chart(samples, "Throughput, MB/s", Speed.RATE),
                        COST_CHART,
                        chart(samples, "CPU time of all processes, seconds per GB", Speed.ALL_CPU));
    }

    private static Svg chart(Samples samples, String title, String measure) {
        List<Group> groups = new ArrayList<>();
        for (Case each : ALL) {
            Map<String, Double> bars = new LinkedHashMap<>();
            for (String tool : TOOLS) {
                double[] values = samples.values(each.text(), true, Speed.quantity(tool, measure));
                if (values.length > 0) {
                    bars.put(tool, Results.median(DoubleStream.of(values)));
                }
            }
            if (!bars.isEmpty()) {
                groups.add(new Group(each.text(), bars));
            }
        }
        return BarChart.draw(title, groups);
    }
}
