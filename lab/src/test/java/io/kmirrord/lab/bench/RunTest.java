// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.Console;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RunTest {
    @TempDir
    Path dir;

    private record Scripted(Duration budget, Consumer<Run> script) implements Benchmark {
        @Override
        public String name() {
            return "scripted";
        }

        @Override
        public void measure(Run run) {
            script.accept(run);
        }

        @Override
        public String report(Samples samples) {
            throw new AssertionError("A run reports nothing");
        }
    }

    private Journal journal() {
        PrintWriter out = new PrintWriter(Writer.nullWriter());
        Results results = new Results(
                "m", "d", new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), false);
        return new Journal(new Console(out, out), dir.resolve("bench.json"), results);
    }

    private Results execute(Duration budget, Consumer<Run> script) throws IOException {
        Journal journal = journal();
        Run.execute(new Scripted(budget, script), journal, new Run.Size(OptionalInt.empty(), 1, 1, "TLS"));
        return Journal.read(journal.file());
    }

    @Test
    void failuresAreSavedWithTheSamplesAndTheProcessesAreStopped() throws IOException {
        AtomicBoolean stopped = new AtomicBoolean();

        Results results = execute(Duration.ofHours(1), run -> {
            run.cleanup().process(() -> stopped.set(true));
            run.attempt("first", () -> run.record("row", "quantity", 0, false, Double.NaN));
            run.record("row", "quantity", 1, true, 5);
            throw new AssertionError("broken");
        });

        assertThat(results.samples()).containsExactly(new Sample("scripted", "row", "quantity", 1, true, 5));
        assertThat(results.failures())
                .satisfiesExactly(
                        failure -> assertThat(failure)
                                .startsWith("scripted, first: ")
                                .contains("NaN"),
                        failure -> assertThat(failure).startsWith("scripted: ").contains("broken"));
        assertThat(stopped).isTrue();
    }

    @Test
    void aBenchmarkWaitsUntilTheMachineIsIdle() {
        List<Double> idle = new ArrayList<>(List.of(0.0, 89.9, 90.0));

        assertThat(Machine.awaitIdle("b", journal(), Duration.ofHours(1), () -> idle.remove(0)))
                .isTrue();
        assertThat(idle).isEmpty();
    }

    @Test
    void aMachineThatStaysBusyIsAFailure() throws IOException {
        Journal journal = journal();

        assertThat(Machine.awaitIdle("b", journal, Duration.ZERO, () -> 50)).isFalse();
        assertThat(Journal.read(journal.file()).failures())
                .singleElement()
                .asString()
                .contains("90% idle", "--smoke");
    }

    @Test
    void casesAreSelectedByPartOfTheirName() throws IOException {
        Results results = execute(Duration.ofHours(1), run -> {
            run.selected(List.of("a", "a, TLS"), name -> name).forEach(row -> run.record(row, "quantity", 1, true, 5));
            run.selected(List.of("b", "c"), name -> name);
        });

        assertThat(results.samples()).extracting(Sample::row).containsExactly("a, TLS");
        assertThat(results.failures()).singleElement().asString().contains("--case TLS", "b; c");
    }

    @Test
    void aBenchmarkThatHangsIsAborted() throws IOException {
        CompletableFuture<Boolean> released = new CompletableFuture<>();

        Results results = execute(Duration.ofMillis(10), run -> released.join());
        released.complete(true);

        assertThat(results.failures()).singleElement().asString().contains("aborted after");
    }
}
