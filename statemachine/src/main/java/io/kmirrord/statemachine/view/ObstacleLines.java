// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine.view;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The obstacles of a comparison with the source, which coordinators store as text. Only for display. Immutable.
 *
 * @param omitted the number of further obstacles
 */
public record ObstacleLines(List<String> lines, int omitted) {
    public static final ObstacleLines NONE = new ObstacleLines(List.of(), 0);

    private static final Pattern MORE = Pattern.compile("and ([0-9]{1,9}) more");
    private static final Pattern NAME_OR_FIGURE = Pattern.compile("'[^' ]*'|(?<!\\S)\\S*[0-9]\\S*|(?<=^group )\\S+");

    /** Reads them from an outcome; none unless its code is LAG, because other messages have their own advice. */
    public static ObstacleLines of(RecordValue.Outcome outcome) {
        List<String> lines = outcome.details()
                .getOrDefault(DaemonRequest.PromotionCheck.LEFT_BEHIND, "")
                .lines()
                .toList();
        if (lines.isEmpty() || !"LAG".equals(outcome.details().get("code"))) {
            return NONE;
        }
        Matcher more = MORE.matcher(lines.get(lines.size() - 1));
        return more.matches()
                ? new ObstacleLines(lines.subList(0, lines.size() - 1), Integer.parseInt(more.group(1)))
                : new ObstacleLines(lines, 0);
    }

    /** Groups the lines that differ only in names and figures, in the order of their first occurrence. */
    public List<List<String>> byCause() {
        return List.copyOf(lines.stream()
                .collect(Collectors.groupingBy(
                        line -> NAME_OR_FIGURE.matcher(line).replaceAll(""), LinkedHashMap::new, Collectors.toList()))
                .values());
    }

    /** Puts one line of each cause first if there are more than the limit, so that a frequent cause does not displace a rare one. */
    public static List<String> ranked(List<String> lines, int limit) {
        if (lines.size() <= limit) {
            return lines;
        }
        List<List<String>> causes = new ObstacleLines(lines, 0).byCause();
        return Stream.concat(
                        causes.stream().map(same -> same.get(0)),
                        causes.stream().flatMap(same -> same.stream().skip(1)))
                .toList();
    }
}
