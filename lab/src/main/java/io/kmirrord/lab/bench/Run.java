// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.cli.base.io.Console;
import io.kmirrord.lab.site.Cleanup;
import io.kmirrord.testkit.process.Poll;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The context of a benchmark while it measures. Thread-safe. */
final class Run {
    private final Benchmark benchmark;
    private final Journal journal;
    private final Size size;
    private final Cleanup cleanup;
    private final long startNanos = System.nanoTime();
    private volatile boolean aborted;

    /**
     * The options that apply to all benchmarks.
     *
     * @param rounds replaces each benchmark's own number, and its time budget
     * @param scale multiplies sizes
     * @param megabytes of a topic to catch up with, before scaling
     * @param cases part of the name of each case to run; {@code |} separates alternatives
     */
    record Size(OptionalInt rounds, double scale, long megabytes, String cases) {}

    private Run(Benchmark benchmark, Journal journal, Size size, Cleanup cleanup) {
        this.benchmark = benchmark;
        this.journal = journal;
        this.size = size;
        this.cleanup = cleanup;
    }

    /** Measures a benchmark and stops its processes. A failure is recorded in the journal. */
    static void execute(Benchmark benchmark, Journal journal, Size size) {
        try (Cleanup cleanup = new Cleanup()) {
            Run run = new Run(benchmark, journal, size, cleanup);
            run.note("starting");
            journal.attempt(benchmark.name(), cleanup, run::supervise);
            run.note("finished after " + run.elapsed().toSeconds() + " s");
        }
    }

    /** Uses another thread, because a client of a broken cluster can block for minutes. */
    private void supervise() {
        FutureTask<Boolean> task = new FutureTask<>(() -> benchmark.measure(this), true);
        Thread thread = new Thread(task, "bench-" + benchmark.name());
        thread.setDaemon(true);
        thread.start();
        long limitMs = limited() ? benchmark.budget().toMillis() * 2 : Long.MAX_VALUE;
        try {
            task.get(limitMs, TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new CompletionException(e.getCause());
        } catch (TimeoutException e) {
            throw new IllegalStateException("aborted after " + limitMs / 1000 + " s; --rounds removes this limit", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        } finally {
            aborted = task.cancel(true);
        }
    }

    private boolean limited() {
        return size.rounds().isEmpty();
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    /** Returns whether the budget allows another round. */
    boolean hasTime() {
        return !aborted && (!limited() || elapsed().compareTo(benchmark.budget()) < 0);
    }

    /** Returns the number of warm rounds: that of {@code --rounds}, or else {@code usual}. */
    int rounds(int usual) {
        return size.rounds().orElse(usual);
    }

    /**
     * Returns the cases that {@code --case} selects.
     *
     * @throws IllegalArgumentException if it selects none
     */
    <T> List<T> selected(List<T> cases, Function<T, String> name) {
        List<T> selected = cases.stream()
                .filter(each -> Stream.of(size.cases().split("\\|", -1)).anyMatch(name.apply(each)::contains))
                .toList();
        if (selected.isEmpty()) {
            throw new IllegalArgumentException(
                    "--case " + size.cases() + ": no case has this in its name. Use part of one of: "
                            + cases.stream().map(name).collect(Collectors.joining("; ")));
        }
        return selected;
    }

    /** Runs a step whose processes and directories are removed when it ends, or when the benchmark is aborted. */
    void attemptWithCleanup(String what, Consumer<Cleanup> step) {
        attempt(what, () -> {
            try (Cleanup own = new Cleanup()) {
                cleanup.process(own);
                step.accept(own);
            }
        });
    }

    /** Returns a size multiplied by {@code --scale}; at least 1. */
    int scaled(int full) {
        return (int) Math.max(1, Math.round(full * size.scale()));
    }

    Duration scaled(Duration full) {
        return Duration.ofMillis(scaled((int) full.toMillis()));
    }

    /** Returns the size of a topic to catch up with. */
    long topicBytes() {
        return Math.round(size.megabytes() * size.scale() * 1e6);
    }

    /** Lets the load run for a time multiplied by {@code --scale}, unless the benchmark is aborted first. */
    void pause(Duration full) {
        Poll.until(scaled(full), () -> aborted);
        requireRunning();
    }

    /** Waits until the work that the last step left behind has ended, for at most 15 s multiplied by {@code --scale}. */
    void settle() {
        Poll.until(scaled(Duration.ofSeconds(15)), () -> Machine.idlePercent(scaled(Duration.ofSeconds(1))) >= 65);
    }

    /** Times a step. */
    double seconds(String name, Runnable step) {
        note("timing the " + name);
        long stepNanos = System.nanoTime();
        step.run();
        double seconds = (System.nanoTime() - stepNanos) / 1e9;
        note("the " + name + " has ended");
        return seconds;
    }

    /** Returns the contenders in the order of a round. It rotates, so that a drift favours none of them. */
    static <T> List<T> inTurn(List<T> contenders, int round) {
        List<T> order = new ArrayList<>(contenders);
        Collections.rotate(order, round);
        return order;
    }

    /** Prints a sample and saves it. */
    void record(String row, String quantity, int round, boolean warm, double value) {
        record(row, Map.of(quantity, value), round, warm);
    }

    /** Prints the samples of several quantities and saves them. */
    void record(String row, Map<String, Double> values, int round, boolean warm) {
        requireRunning();
        if (!values.values().stream().allMatch(Double::isFinite)) {
            throw new IllegalArgumentException(row + " has a value that is not a finite number: " + values);
        }
        journal.record(Sample.of(benchmark.name(), row, values, round, warm));
        String text = values.entrySet().stream()
                .map(value -> String.format(Locale.ROOT, "%s = %.3f", value.getKey(), value.getValue()))
                .collect(Collectors.joining("; "));
        note(row + (warm ? ", warm" : ", cold") + " round " + round + ": " + text);
    }

    /** Returns the results of all benchmarks so far. */
    Results results() {
        return journal.results();
    }

    /** Runs a step. If it fails, the failure is reported and the benchmark continues. */
    void attempt(String what, Runnable step) {
        requireRunning();
        journal.attempt(benchmark.name() + ", " + what, cleanup, step);
    }

    private void requireRunning() {
        if (aborted) {
            throw new IllegalStateException("was aborted");
        }
    }

    void note(String line) {
        journal.note(benchmark.name() + ": " + line);
    }

    /** Returns a console that writes everything to standard error, which keeps standard output for the report. */
    Console progress() {
        return new Console(journal.console().err(), journal.console().err());
    }

    /** Returns the owner of the processes, which stops them when the benchmark ends. */
    Cleanup cleanup() {
        return cleanup;
    }

    /** Creates a directory that is deleted when the benchmark ends. */
    Path folder() {
        return folder(cleanup);
    }

    static Path folder(Cleanup owner) {
        try {
            Path folder = Files.createTempDirectory("kmirrord-bench");
            owner.folder(folder);
            return folder;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot create a temporary directory", e);
        }
    }
}
