// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.testkit.drawing.Svg;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;

/** The results as Markdown, in one block for each benchmark. */
record Report(Results results) {
    static final String PAGE = "development/benchmarks.md";

    private static final String END = "<!-- end of what bench/run writes -->\n";
    /** Does not match an empty block, which no machine has measured. */
    private static final Pattern BLOCK_START =
            Pattern.compile("(: written by bench/run --docs -->\n)(?!" + Pattern.quote(END) + ")(Measured on .*\n\n)?");

    /** Returns the tables of everything that was measured, and what failed. */
    String tables() {
        return measured().stream()
                        .map(benchmark -> "## " + benchmark.name() + "\n\n" + block(benchmark))
                        .collect(Collectors.joining("\n"))
                + failures("");
    }

    /** Returns the ratio of the warm medians for every quantity that both runs measured. */
    String against(Results baseline) {
        Table table = new Table("warm rounds");
        boolean common = false;
        for (Sample sample : results.samples()) {
            double[] ours = results.samplesOf(sample.benchmark()).values(sample.row(), true, sample.quantity());
            double[] theirs = baseline.samplesOf(sample.benchmark()).values(sample.row(), true, sample.quantity());
            if (ours.length > 0 && theirs.length > 0) {
                String row = String.join("; ", sample.benchmark(), sample.row(), sample.quantity());
                double ratio = Results.median(DoubleStream.of(ours)) / Results.median(DoubleStream.of(theirs));
                table.put(row, "this run", Samples.spread(ours, 2))
                        .put(row, "baseline", Samples.spread(theirs, 2))
                        .put(row, "ratio", ratio, 2);
                common = true;
            }
        }
        return "## baseline\n\nMeasured on %s: %s.\n\n%s"
                .formatted(
                        baseline.date(),
                        baseline.machine(),
                        common ? table : "The runs have no warm measurement in common.\n");
    }

    private List<Benchmark> measured() {
        return Benchmarks.all().stream()
                .filter(benchmark -> !results.samplesOf(benchmark.name()).all().isEmpty())
                .toList();
    }

    private String block(Benchmark benchmark) {
        return "Measured on %s: %s.\n\n%s"
                .formatted(results.date(), results.machine(), benchmark.report(results.samplesOf(benchmark.name())));
    }

    private String failures(String benchmark) {
        List<String> failures = results.failures().stream()
                .filter(failure -> failure.startsWith(benchmark))
                .toList();
        return failures.isEmpty() ? "" : "\n### Failed\n\n* " + String.join("\n* ", failures) + "\n";
    }

    /** Replaces the blocks of {@link #PAGE} that this run measured, appends those that it lacks, and keeps the others. */
    void writeTo(Path docs) throws IOException {
        Path page = docs.resolve(PAGE);
        String text = withMachines(Files.readString(page), true);
        for (Benchmark benchmark : measured()) {
            text = withBlock(text, benchmark.name(), withoutTargets(block(benchmark)) + failures(benchmark.name()));
            for (Map.Entry<String, Svg> image :
                    benchmark.images(results.samplesOf(benchmark.name())).entrySet()) {
                Files.writeString(
                        page.resolveSibling(image.getKey()), image.getValue().toString());
            }
        }
        Files.writeString(page, withMachines(text, false));
    }

    /** Targets help to judge a run; the manual states only what was measured. */
    private static String withoutTargets(String block) {
        StringBuilder text = new StringBuilder();
        int column = -1;
        for (String line : block.lines().toList()) {
            List<String> cells = new ArrayList<>(List.of(line.split("\\|", -1)));
            column = line.startsWith("|") ? Math.max(column, cells.indexOf(" target ")) : -1;
            if (column >= 0) {
                cells.remove(column);
            }
            text.append(String.join("|", cells)).append('\n');
        }
        return text.toString();
    }

    /**
     * A block without a line about the machine shares that of the block above it.
     *
     * @param repeated whether every block is to have its own line, so that one can be replaced without affecting the next
     */
    private static String withMachines(String page, boolean repeated) {
        Matcher blocks = BLOCK_START.matcher(page);
        StringBuilder text = new StringBuilder();
        String above = "";
        while (blocks.find()) {
            String machine = Objects.requireNonNullElse(blocks.group(2), above);
            boolean shown = repeated || !machine.equals(above);
            blocks.appendReplacement(text, Matcher.quoteReplacement(blocks.group(1) + (shown ? machine : "")));
            above = machine;
        }
        return blocks.appendTail(text).toString();
    }

    private static String withBlock(String page, String name, String block) {
        String begin = "<!-- " + name + ": written by bench/run --docs -->\n";
        int from = page.indexOf(begin);
        int to = page.indexOf(END, from);
        if (from < 0) {
            return page + "\n## " + name + "\n\n" + begin + block + END;
        }
        if (to < 0) {
            throw new IllegalStateException(PAGE + " lacks the marker " + END.strip() + " after " + begin.strip());
        }
        return page.substring(0, from) + begin + block + page.substring(to);
    }
}
