// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.it.fixture.Console;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Replaces the words in capitals in a printed command, as the operator of a history would. For one thread.
 *
 * @param printer the cluster that printed the command
 * @param printed the result that contains the command
 * @param mirrorctl runs a complete command line
 */
record Placeholders(String printer, Console printed, Function<List<String>, Console> mirrorctl) {
    private static final Pattern PLACEHOLDER = Pattern.compile("(?<=^|[=,])([A-Z][A-Z_]+)(,\\.\\.\\.)?$");

    /**
     * Returns the lines among which the operator can choose; none if a placeholder has no value in this history.
     *
     * @param words with {@code --cluster}
     */
    List<List<String>> fill(List<String> words) {
        for (int at = 1; at < words.size(); at++) {
            Matcher found = PLACEHOLDER.matcher(words.get(at));
            // The codes after --accept are values.
            if (found.find() && !words.get(at - 1).equals("--accept")) {
                List<List<String>> lines = new ArrayList<>();
                for (String value : values(found.group(1), words.get(at - 1), words)) {
                    List<String> line = new ArrayList<>(words);
                    line.set(at, words.get(at).substring(0, found.start()) + value);
                    lines.addAll(fill(line));
                }
                return Collections.unmodifiableList(lines);
            }
        }
        return List.of(words);
    }

    private List<String> values(String placeholder, String previous, List<String> words) {
        String cluster = words.get(words.indexOf("--cluster") + 1);
        return switch (previous) {
            case "--cluster" -> List.of(other(printer));
            case "--peer" -> List.of(other(cluster));
            case "create" -> List.of("another");
            case "--remove-exclude" ->
                mirrors(cluster, words)
                        .flatMap(mirror -> Operator.elements(mirror.path("excludes")).stream())
                        .map(JsonNode::asText)
                        .toList();
            default ->
                switch (placeholder) {
                    case "TOPIC", "TOPICS", "PATTERN" -> topics(cluster, words);
                    case "SOURCE_TOPICS" ->
                        topics(printer, words).stream()
                                .map(topic -> topic.replace(Option.TOPIC_PREFIX, ""))
                                .toList();
                    case "ITEM" -> List.of("drill");
                    default -> List.of();
                };
        };
    }

    private static String other(String cluster) {
        return cluster.equals("west") ? "east" : "west";
    }

    /** Those that the result names come first, because the command is usually about one of them. */
    private List<String> topics(String cluster, List<String> words) {
        List<String> all = mirrors(cluster, words)
                .flatMap(mirror -> Operator.elements(mirror.path("topics")).stream())
                .map(topic -> topic.path("topic").asText())
                .toList();
        String text = printed.err() + printed.out();
        return Stream.concat(all.stream().filter(text::contains), all.stream())
                .distinct()
                .toList();
    }

    /** Returns the mirror of a command; all mirrors for {@code explain}, which names none. */
    private Stream<JsonNode> mirrors(String cluster, List<String> words) {
        Console described = mirrorctl.apply(List.of("--cluster", cluster, "describe", "-o", "json"));
        return Operator.elements(Operator.json(described).path("mirrors")).stream()
                .filter(mirror -> words.contains("explain")
                        || words.subList(words.indexOf("--cluster") + 2, words.size())
                                .contains(mirror.path("mirror").asText()));
    }
}
