// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import io.kmirrord.cli.Mirrorctl;
import io.kmirrord.cli.base.command.Context;
import io.kmirrord.it.fixture.Console;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * Checks that each printed command parses, and is accepted in the state that printed it unless its text names a precondition (I28). Only
 * forms that change nothing are run, each once between two changes of the operator. Not thread-safe.
 */
final class Advice {
    private static final Set<String> QUERIES = Set.of(
            "list",
            "describe",
            "lag",
            "explain",
            "history",
            "diff",
            "check",
            "export",
            "plan failover",
            "plan promote",
            "plan switchover",
            "plan failback",
            "salvage list",
            "salvage show");

    /** Only this rejection depends on the state, so no precondition excuses the others. */
    private static final int REFUSED = 3;

    /** An internal error, a wrong command line, a rejection, and a missing permission. */
    private static final Set<Integer> REJECTED = Set.of(1, 2, REFUSED, 4);

    /** The history's faults cause an unreachable cluster or a timeout. */
    private static final Set<Integer> NO_RESPONSE = Set.of(5, 6);

    /** The error of a command that has passed its checks, and was not confirmed at its prompt. */
    private static final String NOT_CONFIRMED = "mirrorctl: KM2025";

    /** The errors with which a plan names an obstacle of its move. */
    private static final Pattern OBJECTION = Pattern.compile("KM20(28|30|31|34|40)");

    /** The reasons among them that make it the wrong move. */
    private static final Pattern WRONG_MOVE = Pattern.compile(
            "none of these topics is failed over|already mirrors|for a drill|stopped without a switchover|running clients cannot move|took over .*, but");

    enum Outcome {
        ACCEPTED,
        /** A plan has named an obstacle, which is its purpose. */
        OBJECTED,
        REJECTED,
        NO_RESPONSE,
        /** The state changed before the command ran. */
        WITHDRAWN,
        PRECONDITION,
        /** It has no form that changes nothing, or a placeholder without a value. */
        UNCHECKED,
        MALFORMED
    }

    /**
     * A command line as the parser has read it.
     *
     * @param harmless a line that changes nothing, and is rejected if this one would be
     */
    private record Parsed(boolean changes, Optional<List<String>> harmless) {}

    private final Consumer<String> notes;
    private final Consumer<String> violations;
    private final CommandLine parser;
    private final Set<String> seen = new HashSet<>();
    private final Map<List<String>, Console> tried = new HashMap<>();
    private final Map<Outcome, Integer> counts = new EnumMap<>(Outcome.class);
    private long spentNanos;
    private boolean ended;

    Advice(Consumer<String> notes, Consumer<String> violations) {
        this.notes = notes;
        this.violations = violations;
        PrintWriter nowhere = new PrintWriter(Writer.nullWriter(), true);
        this.parser =
                Mirrorctl.commandLine(Context.of(new io.kmirrord.cli.base.io.Console(nowhere, nowhere)), root -> {});
    }

    /**
     * Checks the commands in a result. After a change, also checks the text of a new {@code describe}, which has the "Next" lines.
     *
     * @param line that printed the result, without {@code --cluster}
     * @param mirrorctl runs a complete command line
     */
    void check(String cluster, List<String> line, Console result, Function<List<String>, Console> mirrorctl) {
        if (ended) {
            return;
        }
        long start = System.nanoTime();
        List<String> printer = on(cluster, line);
        if (parse(printer).changes()) {
            seen.clear();
            // A check takes seconds, so one that has passed is not repeated.
            tried.entrySet()
                    .removeIf(one ->
                            !one.getKey().contains("check") || one.getValue().exitCode() != 0);
            checkAll(cluster, result, Optional.empty(), mirrorctl);
            List<String> describe = on(cluster, List.of("describe"));
            checkAll(cluster, mirrorctl.apply(describe), Optional.of(describe), mirrorctl);
        } else {
            checkAll(cluster, result, Optional.of(printer), mirrorctl);
        }
        spentNanos += System.nanoTime() - start;
    }

    /** Ignores all further results, and notes what was checked. */
    void end() {
        ended = true;
        notes.accept("printed commands: %s in %d s"
                .formatted(counts, Duration.ofNanos(spentNanos).toSeconds()));
    }

    /** @param query prints the result again if the state is the same; empty if the result is that of a change */
    private void checkAll(
            String cluster, Console result, Optional<List<String>> query, Function<List<String>, Console> mirrorctl) {
        for (PrintedCommand command : PrintedCommand.in(result)) {
            if (!command.isReference() && seen.add(cluster + command.line() + command.hasPrecondition())) {
                Outcome outcome = outcome(cluster, command, result, query, mirrorctl);
                counts.merge(outcome, 1, Integer::sum);
                notes.accept("printed on %s, %s: %s".formatted(cluster, outcome, command));
            }
        }
    }

    private Outcome outcome(
            String cluster,
            PrintedCommand command,
            Console printed,
            Optional<List<String>> query,
            Function<List<String>, Console> mirrorctl) {
        List<String> words = on(cluster, command.words());
        try {
            parse(words);
        } catch (CommandLine.ParameterException e) {
            violations.accept("a printed command does not parse (%s): %s".formatted(e.getMessage(), command));
            return Outcome.MALFORMED;
        }
        if (words.contains("MIRROR")) {
            violations.accept("a printed command does not name its mirror: " + command);
            return Outcome.MALFORMED;
        }
        List<List<String>> lines = new Placeholders(cluster, printed, mirrorctl)
                .fill(words).stream()
                        .flatMap(line -> parse(line).harmless().stream())
                        .toList();
        for (List<String> line : lines) {
            Outcome outcome = judge(command, line, tried.computeIfAbsent(line, mirrorctl));
            if (outcome != Outcome.REJECTED) {
                return outcome;
            }
        }
        if (lines.isEmpty() && command.hasPrecondition()) {
            return Outcome.PRECONDITION;
        }
        // The daemons change the state too, so the query must print the command both before and after a rejection.
        if (query.isPresent()
                && !PrintedCommand.in(mirrorctl.apply(query.get())).contains(command)) {
            lines.forEach(tried::remove);
            return Outcome.WITHDRAWN;
        }
        if (lines.isEmpty()) {
            violations.accept("a printed command has no harmless form, or a placeholder without a value: " + command);
            return Outcome.UNCHECKED;
        }
        List<String> line = lines.get(0);
        Console result = tried.computeIfAbsent(line, mirrorctl);
        violations.accept("a printed command is rejected: %s%nmirrorctl %s: exit %d%n%s%s"
                .formatted(command, String.join(" ", line), result.exitCode(), result.err(), result.out()));
        return Outcome.REJECTED;
    }

    private static Outcome judge(PrintedCommand command, List<String> line, Console result) {
        if (!REJECTED.contains(result.exitCode())) {
            return NO_RESPONSE.contains(result.exitCode()) ? Outcome.NO_RESPONSE : Outcome.ACCEPTED;
        }
        if (result.exitCode() != REFUSED) {
            return Outcome.REJECTED;
        }
        if (line.contains("rpo") && result.err().contains(NOT_CONFIRMED)) {
            return Outcome.ACCEPTED;
        }
        // The dry run of a planned move also tests the links, which a fault may have broken.
        if ((line.contains("plan") || (result.out() + result.err()).contains("failed the source check"))
                && namesObstacle(result)) {
            return Outcome.OBJECTED;
        }
        return command.hasPrecondition() ? Outcome.PRECONDITION : Outcome.REJECTED;
    }

    private static boolean namesObstacle(Console plan) {
        // A plan that has printed its report was not rejected as a command.
        return !plan.err().contains("mirrorctl: KM")
                || (OBJECTION.matcher(plan.err()).find()
                        && !WRONG_MOVE.matcher(plan.err()).find());
    }

    /** A command without a cluster is for the one that printed it. */
    static List<String> on(String cluster, List<String> words) {
        return words.contains("--cluster") || words.contains("--bootstrap-server")
                ? words
                : join(List.of("--cluster", cluster), words);
    }

    /** Returns whether a line with {@code --cluster} can change something. */
    boolean changes(List<String> words) {
        return parse(words).changes();
    }

    /** Adds an option to a line, if its command has that option and the line lacks it. */
    List<String> adding(List<String> words, String... option) {
        OptionSpec known = parser.parseArgs(words.toArray(String[]::new))
                .asCommandLineList()
                .getLast()
                .getCommandSpec()
                .findOption(option[0]);
        return known == null || known.hidden() || words.contains(option[0]) ? words : join(words, List.of(option));
    }

    /** Returns the names of all commands, such as {@code plan failover}. */
    List<String> commands() {
        return parser.getSubcommands().values().stream()
                .flatMap(command -> command.getSubcommands().isEmpty()
                        ? Stream.of(command.getCommandName())
                        : command.getSubcommands().keySet().stream().map(sub -> command.getCommandName() + " " + sub))
                .toList();
    }

    private Parsed parse(List<String> words) {
        List<CommandLine> path = parser.parseArgs(words.toArray(String[]::new)).asCommandLineList();
        String verb = path.stream().skip(1).map(CommandLine::getCommandName).collect(Collectors.joining(" "));
        ParseResult given = path.get(path.size() - 1).getParseResult();
        OptionSpec dryRun = given.commandSpec().findOption("--dry-run");
        List<String> line = new ArrayList<>(words);
        boolean prepares = line.remove("--prepare");

        if (QUERIES.contains(verb) || given.hasMatchedOption("--dry-run") || given.hasMatchedOption("--status")) {
            return new Parsed(prepares, Optional.of(line));
        }
        if (dryRun != null && !dryRun.hidden()) {
            return new Parsed(true, Optional.of(join(line, List.of("--dry-run"))));
        }
        // It changes no cluster, but needs a directory of its own.
        if (verb.equals("salvage export") && line.contains("--to")) {
            line.set(line.indexOf("--to") + 1, "target/it/export-" + UUID.randomUUID());
            return new Parsed(false, Optional.of(line));
        }
        // These check the state on both clusters before their prompt, which a history never confirms.
        if (verb.startsWith("rpo ")) {
            line.remove("--yes");
            return new Parsed(true, Optional.of(line));
        }
        // These are rejected for an unknown mirror or topic, as describe is.
        if (verb.equals("sync") || verb.equals("verify")) {
            Collections.replaceAll(line, verb, "describe");
            int timeout = line.indexOf("--timeout");
            if (timeout >= 0) {
                line.subList(timeout, timeout + 2).clear();
            }
            return new Parsed(true, Optional.of(line));
        }
        return new Parsed(true, Optional.empty());
    }

    private static List<String> join(List<String> first, List<String> second) {
        List<String> all = new ArrayList<>(first);
        all.addAll(second);
        return all;
    }
}
