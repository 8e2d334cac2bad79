// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.demo;

import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.io.Console;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.io.OutputFormat;
import io.kmirrord.cli.base.io.VersionProvider;
import io.kmirrord.lab.site.Cleanup;
import io.kmirrord.lab.site.ReversibleSite;
import io.kmirrord.lab.site.Site;
import io.kmirrord.lab.site.SiteOptions;
import io.kmirrord.lab.site.SiteSpec;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.testkit.workload.TopicReport;
import io.kmirrord.testkit.workload.Workload;
import io.kmirrord.testkit.workload.WorkloadSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Starts two clusters of real brokers, mirrors and compares the whole workload, and then runs the {@link Story}. */
@Command(
        name = "demo",
        footer = {
            "",
            "Examples:",
            "  # Run the demo with one broker per cluster",
            "  mirrorctl demo --source-brokers 1 --destination-brokers 1"
        },
        description = {
            "Runs a mirror, a failover, a failback and a switchover locally.",
            "Starts a source and a destination cluster of real Kafka brokers on this machine, writes every kind of record batch, mirrors it, and compares the source with all replicas on the destination.",
            "If the source is Kafka 4.1 or later, it then kills the source, fails an exactly-once application and one more topic over, fails that topic back, and switches it over with a running producer.",
            "The exit code is 0 only if everything is equal and no acknowledged record is lost. No process is left running."
        },
        mixinStandardHelpOptions = true,
        versionProvider = VersionProvider.class)
public final class DemoCommand implements Callable<Integer> {
    /** First part of the name of every topic. */
    private static final String TOPICS = "demo-";

    /** It is written quickly, and its deletions must precede the first transaction, whose journal would delay them. */
    private static final String FIRST = "trimmed";

    private final Console console;

    @Mixin
    private SiteOptions site = new SiteOptions();

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Random seed for the keys, values and sizes of the workload; default ${DEFAULT-VALUE}.")
    private long seed = 1;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "How long to wait for replication; default ${DEFAULT-VALUE}.")
    private int timeoutSeconds = 120;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description =
                    "Empty or new directory for data and logs, kept afterwards; default a temporary directory that is deleted if the demo succeeds.")
    private Optional<Path> dir = Optional.empty();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description =
                    "Output format: table, json or yaml; default ${DEFAULT-VALUE}. Progress is written to stderr.")
    private OutputFormat output = OutputFormat.TABLE;

    public DemoCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        var spec = site.spec();
        if (timeoutSeconds < 1) {
            throw new CliException(
                    ExitCode.USAGE, "--timeout " + timeoutSeconds + " is out of range: specify 1 or more seconds");
        }
        var folder = folder();
        try (var cleanup = new Cleanup()) {
            if (dir.isEmpty()) {
                cleanup.folder(folder);
            }
            try {
                var report = run(spec, folder, cleanup);
                console.result(output, report.print(output));
                if (report.succeeded()) {
                    return ExitCode.OK;
                }
                keep(folder, cleanup);
                return ExitCode.DIFFERENCES;
            } catch (RuntimeException e) {
                var explained = cleanup.explain(e);
                if (explained.equals(e)) {
                    keep(folder, cleanup);
                }
                throw explained;
            }
        }
    }

    private void keep(Path folder, Cleanup cleanup) {
        cleanup.keep(folder);
        note("data and logs are kept in " + folder);
    }

    private DemoReport run(SiteSpec spec, Path folder, Cleanup cleanup) {
        var begin = System.nanoTime();
        Optional<ReversibleSite> reversible = spec.isReversible()
                ? Optional.of(ReversibleSite.start(spec, List.of(TOPICS), folder, cleanup, this::note))
                : Optional.empty();
        Site running = reversible
                .map(ReversibleSite::site)
                .orElseGet(() -> Site.start(spec, List.of(TOPICS), folder, cleanup, this::note));
        Duration timeout = Duration.ofSeconds(timeoutSeconds);
        List<TopicReport> topics = new ArrayList<>(write(running, FIRST::equals));
        note("starting " + Plural.of(running.destination().brokers().size(), "daemon"));
        long daemons = System.nanoTime();
        running.mirror(names(topics), timeout, console);
        new Arrival(running, topics, this::note).await(timeout);
        long mirrored = millisSince(daemons);
        note("the first records are on the destination after " + millisSince(begin) / 1_000 + " s");
        List<TopicReport> others = write(running, name -> !name.equals(FIRST) && !name.equals("bulk"));
        topics.addAll(others);
        long started = System.nanoTime();
        running.start(names(others), timeout, console);
        new Arrival(running, topics, this::note).await(timeout);
        mirrored += millisSince(started);
        note("comparing source and replicas");
        var rows = new Comparison(running).compare(topics);
        Console progress = new Console(console.err(), console.err());
        Optional<Accounts> story = reversible.map(clusters -> new Story(clusters, progress, timeout).tell());
        return DemoReport.of(
                spec.sourceVersion().toString(),
                spec.destinationVersion().toString(),
                millisSince(begin),
                mirrored,
                rows,
                story.orElse(null));
    }

    private static List<String> names(List<TopicReport> topics) {
        return topics.stream().map(TopicReport::topic).toList();
    }

    private List<TopicReport> write(Site running, Predicate<String> scenarios) {
        var replicas = Math.min(3, running.source().brokers().size());
        var workload = WorkloadSpec.whole(TOPICS, seed, Instant.now()).withReplicationFactor(replicas);
        var names = Workload.names().stream().filter(scenarios).toList();
        return Workload.write(
                running.application(running.source()), workload, names, name -> note("writing the workload: " + name));
    }

    private Path folder() {
        try {
            if (dir.isEmpty()) {
                return Files.createTempDirectory("kmirrord-demo");
            }
            var path = dir.get().toAbsolutePath();
            Files.createDirectories(path);
            try (var entries = Files.list(path)) {
                if (entries.findAny().isPresent()) {
                    throw new CliException(
                            ExitCode.REFUSED, "--dir " + path + " is not empty: specify an empty or new directory");
                }
            }
            return path;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot create a directory for the demo", e);
        }
    }

    private void note(String line) {
        console.note("demo: " + line);
    }

    private static long millisSince(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos).toMillis();
    }
}
