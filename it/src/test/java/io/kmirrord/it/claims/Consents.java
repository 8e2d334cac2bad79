// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import io.kmirrord.it.fixture.Console;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A failover or stop that starts without any consent. The operator then gives only those that the command prints.
 *
 * @param attempts the results, of which all but the last have asked for a consent
 */
record Consents(List<Console> attempts, Set<String> accepted) {
    static final String SOURCE_RUNNING = "SOURCE_RUNNING";
    private static final String READ_ONLY = "still read-only";
    private static final Pattern OLDER_POINT =
            Pattern.compile("older recovery point, run `[^`]* --confirm-loss (\\d+)");

    /**
     * Repeats a command until it asks for nothing new.
     *
     * @param command takes the further options
     * @param withheld checks each result that asks for a consent, before it is given
     */
    static Consents give(Function<List<String>, Console> command, Consumer<Console> withheld) {
        List<Console> attempts = new ArrayList<>();
        Set<String> accepted = new TreeSet<>();
        List<String> loss = List.of();
        while (true) {
            List<String> options = new ArrayList<>(loss);
            if (!accepted.isEmpty()) {
                options.addAll(List.of("--accept", String.join(",", accepted)));
            }
            Console result = command.apply(options);
            attempts.add(result);
            String text = result.out() + result.err();
            Matcher older = OLDER_POINT.matcher(text);
            boolean offersTorn = leavesReadOnly(result) && text.contains(Operator.TORN);
            if (offersTorn && loss.isEmpty() && older.find()) {
                loss = List.of("--confirm-loss", older.group(1));
            } else if (offersTorn && accepted.add(Operator.TORN)) {
                loss = List.of();
            } else if (!(isBesideRunningSource(result) && accepted.add(SOURCE_RUNNING))) {
                return new Consents(List.copyOf(attempts), Set.copyOf(accepted));
            }
            withheld.accept(result);
        }
    }

    /** As the other overload, for a command whose plan is not checked. */
    static Consents give(Operator operator, String command, String... options) {
        return give(more -> operator.run(command, with(List.of(options), more)), _ -> {});
    }

    static String[] with(List<String> options, List<String> more) {
        return Stream.concat(options.stream(), more.stream()).toArray(String[]::new);
    }

    static boolean leavesReadOnly(Console result) {
        return result.exitCode() == 7 && result.out().contains(READ_ONLY);
    }

    static boolean isBesideRunningSource(Console result) {
        return result.exitCode() == 3 && (result.out() + result.err()).contains("--accept " + SOURCE_RUNNING);
    }

    /** Returns the topics that a result in JSON has left read-only. */
    static List<String> readOnly(Console result) {
        return Operator.elements(Operator.json(result).path("partitions")).stream()
                .filter(row -> row.path("reason").asText().startsWith("read-only"))
                .map(row -> row.path("topic").asText())
                .toList();
    }

    Console last() {
        return attempts.getLast();
    }

    boolean tears() {
        return accepted.contains(Operator.TORN);
    }

    boolean insists() {
        return accepted.contains(SOURCE_RUNNING);
    }
}
