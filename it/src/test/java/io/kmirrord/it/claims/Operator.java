// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.it.fixture.Console;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.StreamSupport;

/** Runs {@code mirrorctl} for one mirror of a named cluster, enters each command and its output in the history, and checks the printed commands. */
record Operator(Path namedClusters, String cluster, String mirror, History history) {
    /** The consent with which a stop or failover rewinds nothing. */
    static final String TORN = "TORN_TRANSACTIONS";

    private static final int INTERNAL_ERROR = 1;
    private static final int USAGE_ERROR = 2;

    /** No handler of the command catches it, so the command undoes nothing, as after SIGKILL. */
    private static final class Killed extends Error {
        private static final long serialVersionUID = 1L;
    }

    /** The command is one or two words, such as {@code plan failover}. */
    Console run(String command, String... options) {
        return runWith(text -> {}, command, options);
    }

    /** As {@link #run}; the command waits while the listener handles a progress line. */
    Console runWith(Consumer<String> listener, String command, String... options) {
        return runLine(listener, line(command, options));
    }

    /** Ends the command at the first progress line that contains a text; returns the result if it ended without that line. */
    Optional<Console> runUntil(String progress, String command, String... options) {
        return runUntil(text -> text.contains(progress), line(command, options));
    }

    /** As the other overload, for a line that names its mirror if it has one. */
    Optional<Console> runUntil(Predicate<String> last, List<String> line) {
        StringBuilder printed = new StringBuilder();
        Consumer<String> killer = text -> {
            printed.append(text);
            if (last.test(text)) {
                throw new Killed();
            }
        };
        try {
            return Optional.of(runLine(killer, line));
        } catch (Killed e) {
            history.add("mirrorctl --cluster %s %s: killed%n%s".formatted(cluster, String.join(" ", line), printed));
            return Optional.empty();
        }
    }

    private Console runLine(Consumer<String> listener, List<String> line) {
        Console result = execute(listener, line);
        history.add("mirrorctl --cluster %s %s: exit %d%n%s%s"
                .formatted(
                        cluster,
                        String.join(" ", line),
                        result.exitCode(),
                        result.err(),
                        result.out().startsWith("{") ? json(result) : result.out()));
        return checked(line, result);
    }

    /** Returns what {@code describe} says of the mirror. For polling, so it is not recorded. */
    JsonNode describe() {
        return report("describe", mirror).path("mirrors").path(0);
    }

    /** Returns the JSON of a command that takes no mirror or names its own; not recorded. */
    JsonNode report(String... words) {
        List<String> line = new ArrayList<>(List.of(words));
        line.addAll(List.of("-o", "json"));
        return json(checked(line, execute(text -> {}, line)));
    }

    private Console checked(List<String> line, Console result) {
        // A second operator can name the wrong cluster, and then gets the right command, or can have deleted the
        // mirror.
        boolean redirected = result.err().contains("KM1018")
                && (result.err().contains("if you mean mirror") || result.err().contains("has no such mirror"));
        if (result.exitCode() == INTERNAL_ERROR || (result.exitCode() == USAGE_ERROR && !redirected)) {
            history.violation(line + " exits with " + result.exitCode() + ": " + result.err() + result.out());
        } else {
            history.advice().check(cluster, line, result, this::quietly);
        }
        return result;
    }

    /** Runs a complete command line, which is neither recorded nor checked. */
    Console quietly(List<String> arguments) {
        return mirrorctl(text -> {}, arguments);
    }

    Operator of(String otherCluster, String otherMirror) {
        return new Operator(namedClusters, otherCluster, otherMirror, history);
    }

    private List<String> line(String command, String... options) {
        List<String> line = new ArrayList<>(List.of(command.split(" ")));
        line.add(mirror);
        line.addAll(List.of(options));
        return line;
    }

    private Console execute(Consumer<String> progress, List<String> line) {
        List<String> arguments = new ArrayList<>(List.of("--cluster", cluster));
        arguments.addAll(line);
        return mirrorctl(progress, arguments);
    }

    private Console mirrorctl(Consumer<String> progress, List<String> arguments) {
        return Console.script(
                Map.of("MIRRORCTL_CLUSTERS", namedClusters.toString()), progress, arguments.toArray(String[]::new));
    }

    static JsonNode json(Console result) {
        try {
            return result.json();
        } catch (IOException e) {
            throw new UncheckedIOException("Not JSON: " + result.out(), e);
        }
    }

    static List<JsonNode> elements(JsonNode array) {
        return StreamSupport.stream(array.spliterator(), false).toList();
    }
}
