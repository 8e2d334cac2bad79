// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import io.kmirrord.it.fixture.Console;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The shell of either operator in a history with two. After each change, the applications write to their cluster. Not thread-safe.
 *
 * @param operator provides the clusters and the history
 */
record Shell(Operator operator, Production production, List<String> topics) {
    /** How many printed commands are followed in a row. */
    private static final int DEPTH = 3;

    private static final Pattern FAILBACK_OPTIONS = Pattern.compile("run failback with (--.*?) for the same topics");

    /** Runs a line that starts with {@code --cluster NAME}, and confirms its prompt. */
    Console run(List<String> words) {
        return run(words, false, _ -> false).orElseThrow();
    }

    /** As the other overload; the command is killed at the first progress text that matches, and the result is then empty. */
    Optional<Console> run(List<String> words, boolean advised, Predicate<String> last) {
        Advice advice = operator.history().advice();
        List<String> complete = advice.adding(advice.adding(words, "--yes"), "--timeout", "60s");
        int at = complete.indexOf("--cluster");
        String cluster = complete.get(at + 1);
        List<String> line = new ArrayList<>(complete);
        line.subList(at, at + 2).clear();
        if (!advice.changes(complete)) {
            return operator.of(cluster, "").runUntil(last, line);
        }
        IntConsumer ending = production.ordered(cluster, line, advised);
        Optional<Console> result = operator.of(cluster, "").runUntil(last, line);
        ending.accept(result.map(Console::exitCode).orElse(-1));
        production.resume((advised ? "the advice " : "") + String.join(" ", complete));
        return result;
    }

    /** Runs a command, and then what it prints. If it prints no command or is killed, the operator looks at {@code describe}. */
    void runAndFollow(List<String> words, Predicate<String> last, int choice) {
        Set<List<String>> done = new HashSet<>(List.of(words));
        List<String> line = words;
        Optional<Console> result = run(words, false, last);
        for (int left = DEPTH; left > 0; left--) {
            List<String> printer = line;
            List<List<String>> advice = result.map(printed -> advice(printer, printed)).orElse(List.of()).stream()
                    .filter(next -> !done.contains(next))
                    .toList();
            line = advice.isEmpty()
                    ? List.of("--cluster", cluster(printer), "describe")
                    : advice.get(choice % advice.size());
            if (!done.add(line)) {
                return;
            }
            result = run(line, !advice.isEmpty(), _ -> false);
        }
    }

    /** The operator tries every query, and every change without a precondition. */
    private List<List<String>> advice(List<String> printer, Console printed) {
        List<List<String>> lines = new ArrayList<>();
        failback(printer, printed).ifPresent(lines::add);
        for (PrintedCommand command : PrintedCommand.in(printed)) {
            if (!command.isReference() && !command.words().contains("MIRROR")) {
                new Placeholders(cluster(printer), printed, operator::quietly)
                        .fill(Advice.on(cluster(printer), command.words())).stream()
                                .limit(1)
                                .filter(line -> !command.hasPrecondition()
                                        || !operator.history().advice().changes(line))
                                .forEach(lines::add);
            }
        }
        return lines;
    }

    /** Returns the failback with the options that it or its plan has printed, unless they name the wrong cluster as the active one. */
    Optional<List<String>> failback(List<String> printer, Console printed) {
        Matcher options = FAILBACK_OPTIONS.matcher((printed.out() + printed.err()).replaceAll("\\s+", " "));
        if (!printer.contains("failback") || !options.find()) {
            return Optional.empty();
        }
        List<String> line = new ArrayList<>(printer);
        line.remove("plan");
        int loss = line.indexOf("--confirm-loss");
        if (loss >= 0 && options.group(1).contains("--confirm-loss")) {
            line.subList(loss, loss + 2).clear();
        }
        line.addAll(List.of(options.group(1).split(" ")));
        int active = line.indexOf("--active");
        boolean isTrue = active < 0
                || topics.stream()
                        .filter(topic -> Production.selects(line, topic))
                        .allMatch(topic -> production.active(topic).equals(line.get(active + 1)));
        return isTrue ? Optional.of(line) : Optional.empty();
    }

    private static String cluster(List<String> words) {
        return words.get(words.indexOf("--cluster") + 1);
    }

    /** Returns a cluster's mirrors. */
    List<String> mirrors(String cluster) {
        return Operator.elements(operator.of(cluster, "").report("list").path("mirrors")).stream()
                .map(mirror -> mirror.path("mirror").asText())
                .toList();
    }

    /** Returns the words of a line without quotes, for a cluster. */
    static List<String> on(String cluster, String line) {
        return Advice.on(cluster, List.of(line.split(" ")));
    }
}
