// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.io.Console;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.io.VersionProvider;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Compares the throughput of kmirrord, MirrorMaker 2 and a Kafka follower on this machine. */
@Command(
        name = "bench",
        description = {
            "Compares kmirrord with MirrorMaker 2 and a Kafka follower.",
            "Replicates the same topics with each and measures throughput, CPU time, memory and latency.",
            "Takes several hours. Requires an idle machine, Linux, 16 GB of memory and 20 GB of disk space."
        },
        mixinStandardHelpOptions = true,
        versionProvider = VersionProvider.class)
public final class BenchCommand implements Callable<Integer> {
    private static final long FULL_MEGABYTES = 2_000;
    private static final Duration IDLE_LIMIT = Duration.ofMinutes(5);
    private static final List<String> WITH_CASES = List.of(
            SteadyCost.NAME,
            CatchUp.NAME,
            MoveTime.NAME,
            FailbackTime.NAME,
            Growth.NAME,
            CommandTimes.NAME,
            "idle",
            FailoverTime.NAME,
            "lost-source");

    private final Console console;

    @Option(
            names = "--quick",
            description =
                    "Run a five-minute subset: 1 KB records, 1 and 4 partitions, round-trip times of 0, 1 and 100 ms."
                            + " With --only steady, run a short form of that benchmark.")
    private boolean quick;

    @Option(names = "--latency", description = "Measure latency only, at round-trip times of 0 and 100 ms.")
    private boolean latency;

    @Option(names = "--switchover", description = "Measure only the pause of a producer during switchovers.")
    private boolean switchover;

    @Option(
            names = "--only",
            paramLabel = "TEXT",
            description =
                    "Run only the benchmark named TEXT, or the cases whose name in the throughput table contains TEXT.")
    private String only = "";

    @Option(
            names = "--case",
            paramLabel = "TEXT",
            description =
                    "With --only steady, catch-up, failover, lost-source, moves, failback, idle, growth or commands, run only the cases whose name contains TEXT.")
    private String cases = "";

    @Option(
            names = "--smoke",
            description = "Do not wait for an idle machine, and reject --docs for the results. Reduced sizes imply it.")
    private boolean smoke;

    @Option(
            names = "--baseline",
            paramLabel = "FILE",
            description = "Also compare with the raw results of another run, such as one of an earlier release.")
    private @Nullable Path baseline;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description =
                    "Warm measurements per case, without a time limit. By default each benchmark has its own number.")
    private @Nullable Integer rounds;

    @Option(
            names = "--scale",
            paramLabel = "FACTOR",
            description = "Multiply sizes and durations, for a smoke test; default 1.")
    private double scale = 1;

    @Option(
            names = "--megabytes",
            paramLabel = "N",
            description =
                    "Size of each topic; default ${DEFAULT-VALUE}, halved with --quick. Small sizes are only useful as a smoke test.")
    private long megabytes = FULL_MEGABYTES;

    @Option(
            names = "--source-rate",
            paramLabel = "MB",
            description = "MB per second that the source receives in the benchmark outage; default ${DEFAULT-VALUE}.")
    private int sourceRate = OutageRecovery.MEGABYTES_PER_SECOND;

    @Option(
            names = "--outage",
            paramLabel = "SECONDS",
            description = "Duration of the outage in the benchmarks outage and lost-source; default ${DEFAULT-VALUE}.")
    private int outageSeconds = OutageRecovery.OUTAGE_SECONDS;

    @Option(
            names = "--partitions",
            paramLabel = "N",
            description = "Partitions in the benchmark lost-source; default ${DEFAULT-VALUE}.")
    private int partitions = LostSource.PARTITIONS;

    @Option(names = "--json", paramLabel = "FILE", description = "File for the raw results; default ${DEFAULT-VALUE}.")
    private Path json = Path.of("target", "bench.json");

    @Option(names = "--docs", description = "Also write tables and charts to docs/development/benchmarks.md.")
    private boolean docs;

    @Option(names = "--again", description = "Report the results of the last run instead of measuring.")
    private boolean again;

    public BenchCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws IOException {
        // Read before the measurement, which can replace this file.
        Optional<Results> earlier = Optional.ofNullable(baseline).map(file -> read("--baseline", file));
        var results = again ? read("--json", json) : measure();
        requirePublishable(results.smoke());
        var report = new Report(results);
        console.out().println(report.tables());
        earlier.map(report::against).ifPresent(console.out()::println);
        if (docs) {
            report.writeTo(Path.of("docs"));
        }
        return results.failures().isEmpty() ? ExitCode.OK : ExitCode.PARTIAL;
    }

    private static Results read(String option, Path file) {
        try {
            return Journal.read(file);
        } catch (IOException e) {
            throw new CliException(
                    ExitCode.USAGE,
                    option + " " + file + ": cannot read the results: " + e.getMessage()
                            + ". Name a file that bench/run wrote.");
        }
    }

    private void requirePublishable(boolean smokeTest) {
        if (docs && smokeTest) {
            throw new CliException(
                    ExitCode.USAGE,
                    "--docs: the results of a smoke test cannot be published. Measure without --smoke, --scale and --megabytes.");
        }
    }

    private Results measure() throws IOException {
        boolean smokeTest = smoke || scale < 1 || megabytes < FULL_MEGABYTES;
        requirePublishable(smokeTest);
        if (!cases.isEmpty() && !WITH_CASES.contains(only)) {
            throw new CliException(
                    ExitCode.USAGE, "--case " + cases + ": add --only with one of: " + String.join(", ", WITH_CASES));
        }
        if (latency && quick) {
            throw CliError.CONTRADICTION.with("--latency", "--quick");
        }
        if (switchover && (latency || quick || !only.isEmpty())) {
            throw CliError.CONTRADICTION.with("--switchover", latency ? "--latency" : quick ? "--quick" : "--only");
        }
        if (sourceRate < 1 || outageSeconds < 1 || partitions < 1) {
            throw new CliException(
                    ExitCode.USAGE,
                    "--source-rate " + sourceRate + ", --outage " + outageSeconds + ", --partitions " + partitions
                            + ": each must be at least 1");
        }
        List<Benchmark> selected = selected();
        var results = new Results(
                Machine.describe(smokeTest),
                LocalDate.now(ZoneOffset.UTC).toString(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                smokeTest);
        var journal = new Journal(console, json, results);
        Run.Size size =
                new Run.Size(rounds == null ? OptionalInt.empty() : OptionalInt.of(rounds), scale, megabytes, cases);
        for (Benchmark benchmark : selected) {
            if (!smokeTest && !Machine.awaitIdle(benchmark.name(), journal, IDLE_LIMIT, Machine::idlePercent)) {
                break;
            }
            Run.execute(benchmark, journal, size);
        }
        return results;
    }

    private List<Benchmark> selected() {
        if (latency) {
            return List.of(new EndToEnd(
                    matching(EndToEnd.NETWORKS.stream().map(Case::base).toList()).stream()
                            .map(Case::network)
                            .toList()));
        }
        if (quick && only.equals(SteadyCost.NAME)) {
            return List.of(new SteadyCost(true));
        }
        if (quick) {
            Benchmark throughput = new Throughput(matching(Throughput.TARGETS), true);
            return only.isEmpty() ? List.of(throughput, new EndToEnd(List.of(Network.NEAR))) : List.of(throughput);
        }
        String name = switchover ? SwitchoverPause.NAME : only;
        List<Benchmark> named = Benchmarks.all().stream()
                .filter(each -> name.isEmpty() || each.name().equals(name))
                .map(each -> each instanceof OutageRecovery ? new OutageRecovery(sourceRate, outageSeconds) : each)
                .map(each -> each instanceof LostSource ? new LostSource(partitions, outageSeconds) : each)
                .toList();
        return named.isEmpty() ? List.of(new Throughput(matching(Throughput.ALL), false)) : named;
    }

    private List<Case> matching(List<Case> cases) {
        List<Case> matching =
                cases.stream().filter(each -> each.text().contains(only)).toList();
        if (matching.isEmpty()) {
            String names = Benchmarks.all().stream().map(Benchmark::name).collect(Collectors.joining(", "));
            throw new CliException(
                    ExitCode.USAGE,
                    "--only " + only
                            + ": no case has this in its name. Use part of a row name of the throughput table, or one of: "
                            + names);
        }
        return matching;
    }
}
