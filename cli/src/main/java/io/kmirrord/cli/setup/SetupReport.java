// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.setup;

import io.kmirrord.cli.base.report.Report;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.settings.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The result of {@code mirrorctl setup}. Contains no secret. Immutable.
 *
 * @param files of both directories
 * @param notes for the reviewer
 * @param steps that remain, in order
 */
public record SetupReport(String directory, List<WrittenFile> files, List<String> notes, List<Step> steps)
        implements Report {
    /** The effect of a run on a file. */
    public enum Result {
        WRITTEN,
        UNCHANGED,
        /** The operator has edited the file, and this run has no new content for it. */
        KEPT,
        /** The operator has edited the file, so the new content is in a file with the suffix {@code .new}. */
        CONFLICT,
        /** An earlier run wrote the file, and it no longer applies. */
        REMOVED
    }

    /** A file, by the path that the operator would type. */
    public record WrittenFile(String path, Result result) {}

    /** One step, with facts about it and the shell commands that carry it out. */
    public record Step(String text, List<String> details, List<String> commands) {}

    @Override
    public String print() {
        List<String> lines = new ArrayList<>();
        long written =
                files.stream().filter(file -> file.result() == Result.WRITTEN).count();
        lines.add("setup: wrote " + Plural.of(written, "file") + "; no cluster was changed. " + directory
                + "/README.md has the notes and all steps.");
        for (WrittenFile file : files) {
            switch (file.result()) {
                case KEPT -> lines.add("  kept your changes to " + file.path());
                case CONFLICT ->
                    lines.add("  kept your changes to " + file.path() + "; merge " + file.path() + ".new into it");
                case REMOVED -> lines.add("  removed " + file.path());
                case WRITTEN, UNCHANGED -> {}
            }
        }
        return String.join("\n", lines) + "\n\n" + advice(notes, steps, Commands::bare, false);
    }

    /** Returns the notes and steps as the text of a README. */
    static String readme(String title, List<String> notes, List<Step> steps) {
        return "# " + title
                + "\n\nWritten by `mirrorctl setup`; docs/start/setup.md explains the files. Paths start where that command ran.\n\n"
                + advice(notes, steps, Printable::line, true) + "\n";
    }

    private static String advice(List<String> notes, List<Step> steps, UnaryOperator<String> command, boolean spaced) {
        List<String> lines = new ArrayList<>();
        notes.forEach(note -> lines.add("* " + Printable.line(note)));
        for (int at = 0; at < steps.size(); at++) {
            Step step = steps.get(at);
            if (!lines.isEmpty() && (spaced || at == 0)) {
                lines.add("");
            }
            lines.add((at + 1) + ". " + Printable.line(step.text()));
            step.details().forEach(detail -> lines.add("   * " + Printable.line(detail)));
            if (!step.commands().isEmpty()) {
                lines.addAll(spaced ? List.of("   ```") : List.of());
                step.commands().forEach(text -> lines.add((spaced ? "   " : "       ") + command.apply(text)));
                lines.addAll(spaced ? List.of("   ```") : List.of());
            }
        }
        return String.join("\n", lines);
    }
}
