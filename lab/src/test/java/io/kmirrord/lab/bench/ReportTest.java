// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.kmirrord.lab.bench.Results.Copy;
import io.kmirrord.lab.bench.Results.Read;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ReportTest {
    private static final Case NEAR = Case.base(Network.NEAR);
    private static final Results RESULTS = results(
            "2 × processor",
            List.of("throughput, 1 MB records: no memory"),
            Stream.of(
                            copy(NEAR, Kmirrord.NAME, 0, 30, 9),
                            copy(NEAR, Follower.NAME, 0, 60, 3),
                            copy(NEAR, Kmirrord.NAME, 1, 100, 2),
                            copy(NEAR, Follower.NAME, 1, 50, 4),
                            copy(NEAR, Kmirrord.NAME, 2, 300, 2),
                            copy(NEAR, Kmirrord.NAME, 3, 120, 3),
                            copy(NEAR, Follower.NAME, 3, 120, 3),
                            copy(Case.base(Network.RELAYED), Kmirrord.NAME, 1, 120, 3),
                            copy(Case.base(Network.FAR), Kmirrord.NAME, 1, 90, 2),
                            read(Network.NEAR, 8, 10))
                    .flatMap(List::stream)
                    .toList());

    @TempDir
    Path dir;

    private static Results results(String machine, List<String> failures, List<Sample> samples) {
        return new Results(machine, "2026-12-24", List.of(), List.of(), failures, samples, false);
    }

    private static Speed speed(double rate, double cpu) {
        return new Speed(
                rate, Map.of(Copier.DESTINATION, cpu, Copier.SOURCE, 1.5), Map.of(Copier.DESTINATION, 250.0), 0);
    }

    private static List<Sample> copy(Case of, String copier, int round, double rate, double cpu) {
        return Sample.of(Throughput.NAME, of.text(), speed(rate, cpu).quantities(copier), round, round > 0);
    }

    private static List<Sample> read(Network network, double sourceP99, double destinationP99) {
        Read read = new Read(network, new Latency(1, sourceP99), new Latency(2, destinationP99));
        return Sample.of(EndToEnd.NAME, network.text(), read.quantities(), 1, true);
    }

    private Path guide() throws IOException {
        Files.createDirectory(dir.resolve("images"));
        Files.createDirectory(dir.resolve("development"));
        return Files.copy(Path.of("..", "docs", Report.PAGE), dir.resolve(Report.PAGE));
    }

    @Test
    void tablesShowTheSpreadAndOmitMissingMeasurements() {
        assertThat(new Report(RESULTS).tables())
                .contains("| 1 KB random, 4 partitions, 0 ms, warm | 120 (100–300, n=3) | 85 (50–120, n=2) |  |  |")
                .contains("| 1 KB random, 4 partitions, 100 ms, warm | 90 (n=1) |  |")
                .contains("| kmirrord, cold | 1.50 (n=1) |  | 9.00 (n=1) | 10.50 (n=1) |  | 250 (n=1) |\n")
                .contains("| 0 ms, warm | 1.0 (n=1) | 8.0 (n=1) | 2.0 (n=1) | 10.0 (n=1) | 1.25 (n=1) | ≤ 1.2 |\n")
                .contains("* throughput, 1 MB records: no memory\n");
    }

    @Test
    void ratiosCompareWithAFollowerAndWithoutDistance() {
        assertThat(new Report(RESULTS).tables())
                .contains("| throughput ÷ follower | 0.50 (n=1) | 1.50 (1.00–2.00, n=2) |  |")
                .contains("follower's broker | 3.00 (n=1) | 0.75 (0.50–1.00, n=2) |  |")
                .doesNotContain("partitions: 1 |")
                .contains("partitions: 4 |  | 0.75 (n=1) |");
    }

    @Test
    void aBaselineIsComparedByTheWarmMediansThatBothRunsHave() {
        Results baseline = results("old host", List.of(), copy(NEAR, Kmirrord.NAME, 9, 150, 2));
        Results cold = results("old host", List.of(), copy(NEAR, Kmirrord.NAME, 0, 150, 2));

        assertThat(new Report(RESULTS).against(baseline))
                .contains("old host", "kmirrord: MB/s | 120.00 (100.00–300.00, n=3) | 150.00 (n=1) | 0.80 |")
                .doesNotContain(Follower.NAME);
        assertThat(new Report(RESULTS).against(cold)).contains("no warm measurement in common");
    }

    private static List<Sample> steady(SteadyContender contender, double p95, Map<String, Double> cpu) {
        Map<String, ThreadTimes.Profile> profiles = new HashMap<>();
        cpu.forEach((process, time) ->
                profiles.put(process, new ThreadTimes.Profile(Map.of("work", time, ThreadTimes.COMPILER, 500.0))));
        return Sample.of(
                SteadyCost.NAME, "load", new SteadyCost.Turn(profiles, 50, 40, p95, 0).quantities(contender), 1, true);
    }

    @Test
    void aSteadyMirrorIsChargedForItsDaemonsButNotForCompilation() {
        List<Sample> samples = new ArrayList<>(steady(SteadyContender.DIRECT, 10, Map.of(Copier.DESTINATION, 200.0)));
        samples.addAll(steady(SteadyContender.NO_MIRROR, 1, Map.of(Copier.SOURCE, 10.0)));
        samples.addAll(steady(SteadyContender.CONSUMER, 1, Map.of(Copier.SOURCE, 60.0)));
        samples.addAll(steady(
                SteadyContender.KMIRRORD,
                12,
                Map.of(Copier.SOURCE, 30.0, Copier.DESTINATION, 100.0, Copier.numbered(Copier.COPIER, 2), 50.0)));

        assertThat(new SteadyCost(false).report(new Samples(samples)))
                .contains(
                        "| kmirrord: destination CPU ÷ direct | ≤ 0.7 | 0.75 (n=1) |",
                        "| kmirrord: source CPU ÷ no mirror | ≤ 2.0 | 3.00 (n=1) |",
                        "| kmirrord: source CPU ÷ consumer | ≤ 1.0 | 0.50 (n=1) |",
                        "| kmirrord: neighbour's p95 ÷ direct | ≤ 1.0 | 1.20 (n=1) |")
                .doesNotContain(MirrorMaker.NAME);
    }

    @ParameterizedTest
    @CsvSource({"45, 25, 50, true", "44, 25, 50, false", "45, 24, 50, false", "45, 25, 51, false"})
    void aSteadyContenderMustKeepUpWithSpareCpuTime(double perSecond, double idle, long lag, boolean valid) {
        SteadyCost.Turn turn = new SteadyCost.Turn(Map.of(), perSecond, idle, 1, lag);
        Samples samples =
                new Samples(Sample.of(SteadyCost.NAME, "load", turn.quantities(SteadyContender.KMIRRORD), 1, true));

        Throwable failure = catchThrowable(() -> Stream.of(SteadyContender.values())
                .forEach(contender -> SteadyCost.requireValid(samples, "load", contender, 50)));

        if (valid) {
            assertThat(failure).isNull();
        } else {
            assertThat(failure).hasMessageContaining("of 50 records/s");
        }
    }

    @Test
    void resultsAreTheSameOnceReadFromTheirFile() throws Exception {
        ObjectMapper json = new ObjectMapper();
        assertThat(json.readValue(json.writeValueAsString(RESULTS), Results.class))
                .isEqualTo(RESULTS);
    }

    @Test
    void theFileOfAReleaseWithoutSamplesIsReported() throws Exception {
        List<Copy> copies =
                List.of(new Copy(NEAR, Kmirrord.NAME, speed(100, 1)), new Copy(NEAR, Follower.NAME, speed(50, 1)));
        List<Read> reads = List.of(new Read(Network.NEAR, new Latency(1, 4), new Latency(2, 6)));
        Path file = dir.resolve("bench.json");
        new ObjectMapper()
                .writeValue(
                        file.toFile(),
                        Map.of("machine", "m", "date", "d", "copies", copies, "reads", reads, "failures", List.of()));

        assertThat(new Report(Journal.read(file)).tables())
                .contains("| throughput ÷ follower |  | 2.00 (n=1) |", "| 1.50 (n=1) | ≤ 1.2 |");
    }

    @Test
    void theGuideTakesTheTablesAndEachFailureOnce() throws Exception {
        Path page = guide();
        new Report(RESULTS).writeTo(dir);
        assertThat(page)
                .content(UTF_8)
                .contains("2 × processor")
                .startsWith("# Benchmarks")
                .contains("| 10.0 (n=1) | 1.25 (n=1) |\n")
                .doesNotContain("| target |")
                .containsOnlyOnce("no memory");
        assertThat(dir.resolve("images").resolve("performance-speed.svg"))
                .content(UTF_8)
                .contains(">120</text>");
    }

    @Test
    void aLatencyRunKeepsTheThroughputTables() throws Exception {
        Path page = guide();
        new Report(RESULTS).writeTo(dir);
        new Report(results("8 × processor", List.of(), read(Network.FAR, 60, 90))).writeTo(dir);
        assertThat(page)
                .content(UTF_8)
                .contains("2 × processor", "| 120 (100–300, n=3) |")
                .contains("8 × processor", "| 90.0 (n=1) | 1.50 (n=1) |")
                .doesNotContain("| 10.0 (n=1) | 1.25 (n=1) |");
    }

    @Test
    void ratiosPairTheSamplesOfOneRound() {
        Samples samples = new Samples(List.of(
                new Sample("b", "list", "ours", 0, false, 9),
                new Sample("b", "list", "theirs", 0, false, 3),
                new Sample("b", "list", "ours", 1, true, 2),
                new Sample("b", "list", "theirs", 2, true, 4),
                new Sample("b", "list", "theirs", 1, true, 1),
                new Sample("b", "list", "ours", 2, true, 4),
                new Sample("b", "list", "ours", 3, true, 7)));

        assertThat(samples.table("command")
                        .value("ours", 0)
                        .ratio("ratio", "ours", "theirs")
                        .target(row -> "≤ 2")
                        .toString())
                .contains(
                        "| list, cold | 9 (n=1) | 3.00 (n=1) | ≤ 2 |",
                        "| list, warm | 4 (2–7, n=3) | 1.50 (1.00–2.00, n=2) | ≤ 2 |");
    }

    @Test
    void aCompleteRunNamesItsMachineOnce() throws Exception {
        Path page = guide();
        List<Sample> samples = Benchmarks.all().stream()
                .map(benchmark -> new Sample(benchmark.name(), "row", "quantity", 1, true, 1))
                .toList();
        new Report(new Results("one host", "2026-12-26", List.of(), List.of(), List.of(), samples, false)).writeTo(dir);
        assertThat(page).content(UTF_8).containsOnlyOnce("one host");
    }

    @Test
    void anEmptyBlockNamesNoMachineAndTheNextOneKeepsItsOwn() throws Exception {
        String end = "<!-- end of what bench/run writes -->\n";
        String empty = "<!-- steady: written by bench/run --docs -->\n" + end;
        String next = "<!-- latency: written by bench/run --docs -->\n";
        Path page = guide();
        Files.writeString(
                page,
                "<!-- failover: written by bench/run --docs -->\nMeasured on an old host.\n\ntable\n" + end + empty
                        + next + "table\n" + end);
        List<Sample> samples = List.of(new Sample("failover", "row", "quantity", 1, true, 1));

        new Report(results("a new host", List.of(), samples)).writeTo(dir);

        assertThat(page).content(UTF_8).contains("a new host").contains(empty + next + "Measured on an old host.");
    }

    @Test
    void everyBenchmarkGetsABlockAndToleratesMissingSamples() throws Exception {
        Path page = guide();
        for (Benchmark benchmark : Benchmarks.all()) {
            List<Sample> samples = List.of(new Sample(benchmark.name(), "row", "quantity", 1, true, 1));
            new Report(new Results(
                            "host of " + benchmark.name(),
                            "2026-12-26",
                            List.of(),
                            List.of(),
                            List.of(),
                            samples,
                            false))
                    .writeTo(dir);
            assertThat(page).content(UTF_8).contains("host of " + benchmark.name());
        }
    }
}
