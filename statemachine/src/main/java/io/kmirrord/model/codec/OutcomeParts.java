// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.codec;

import io.kmirrord.model.view.RecordValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Stores a text of any length with the outcome of a request or an operation. Each part is an outcome of its own, whose id
 * is that of the whole with a suffix; earlier releases ignore it. Pure.
 */
public final class OutcomeParts {
    /** A character takes at most three bytes in a record, so a part stays well below the limit of a record. */
    private static final int PART_CHARS = 200_000;

    private static final String SUFFIX = ".part-";
    private static final String COUNT = "parts";
    private static final String LINES = "lines";

    private OutcomeParts() {}

    /** Returns the id of a part, counted from 0. */
    public static String id(String whole, int part) {
        return whole + SUFFIX + part;
    }

    /** Returns the id of the whole that an id belongs to, which is the id itself if it is not that of a part. */
    public static String whole(String id) {
        int at = id.lastIndexOf(SUFFIX);
        return at < 0 ? id : id.substring(0, at);
    }

    /**
     * Splits lines into parts.
     *
     * @param lines printable, without line breaks, and each far shorter than a record
     */
    public static List<RecordValue.Outcome> split(List<String> lines, int nodeId, long atMs) {
        List<StringBuilder> texts = new ArrayList<>();
        for (String line : lines) {
            if (texts.isEmpty() || texts.getLast().length() + line.length() > PART_CHARS) {
                texts.add(new StringBuilder());
            }
            texts.getLast().append(line).append('\n');
        }
        return texts.stream()
                .map(text -> new RecordValue.Outcome(true, "", nodeId, atMs, Map.of(LINES, text.toString())))
                .toList();
    }

    /** Returns the details by which the whole announces its parts. */
    public static Map<String, String> announced(int parts) {
        return Map.of(COUNT, Integer.toString(parts));
    }

    /**
     * Returns the lines of all parts that an outcome announces.
     *
     * @param parts looks a part up by its number
     * @throws IllegalArgumentException if the outcome announces no parts, or one is missing
     */
    public static List<String> join(RecordValue.Outcome whole, Function<Integer, Optional<RecordValue>> parts) {
        int count = Integer.parseInt(whole.details().getOrDefault(COUNT, ""));
        List<String> lines = new ArrayList<>();
        for (int number = 0; number < count; number++) {
            if (!(parts.apply(number).orElse(null) instanceof RecordValue.Outcome part)) {
                throw new IllegalArgumentException("part " + (number + 1) + " of " + count + " is missing");
            }
            part.details().getOrDefault(LINES, "").lines().forEach(lines::add);
        }
        return lines;
    }
}
