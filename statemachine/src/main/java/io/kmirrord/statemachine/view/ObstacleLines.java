// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine.view;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The obstacles of a comparison with the source. Only for display. Immutable.
 *
 * @param omitted the number of further obstacles
 */
public record ObstacleLines(List<Line> lines, int omitted) {
    public static final ObstacleLines NONE = new ObstacleLines(List.of(), 0);

    /** Key among the details: the cause of each line. Releases up to 0.4.0 lack it, so their lines are not grouped. */
    private static final String CAUSES = "obstacle causes";

    /** The last line of a shortened list, in the stored format of every release. */
    private static final Pattern MORE = Pattern.compile("and ([0-9]{1,9}) more");

    /**
     * One obstacle. Neither component has a line break.
     *
     * @param cause equal for obstacles that differ only in names and figures; never printed
     */
    public record Line(String cause, String text) {}

    /** Returns the cause of the obstacles that stand for {@link Skipped} items. */
    public static String cause(String kind, String reason) {
        return kind + " " + reason;
    }

    /** Reads them from an outcome; none unless its code is LAG, because other messages have their own advice. */
    public static ObstacleLines of(RecordValue.Outcome outcome) {
        List<String> lines = outcome.details()
                .getOrDefault(DaemonRequest.PromotionCheck.LEFT_BEHIND, "")
                .lines()
                .toList();
        if (lines.isEmpty() || !ComparisonCode.LAG.isOf(outcome)) {
            return NONE;
        }
        Matcher more = MORE.matcher(lines.get(lines.size() - 1));
        boolean shortened = more.matches();
        int count = lines.size() - (shortened ? 1 : 0);
        List<String> stored = outcome.details().getOrDefault(CAUSES, "").lines().toList();
        List<String> causes = stored.size() == count ? stored : lines;
        return new ObstacleLines(
                IntStream.range(0, count)
                        .mapToObj(at -> new Line(causes.get(at), lines.get(at)))
                        .toList(),
                shortened ? Integer.parseInt(more.group(1)) : 0);
    }

    /** Returns the details of an outcome with this code, as {@link #of} reads them. */
    public Map<String, String> details(ComparisonCode code) {
        return Map.of(
                "code",
                code.name(),
                DaemonRequest.PromotionCheck.LEFT_BEHIND,
                String.join("\n", texts()) + (omitted > 0 ? "\nand " + omitted + " more" : ""),
                CAUSES,
                lines.stream().map(Line::cause).collect(Collectors.joining("\n")));
    }

    public List<String> texts() {
        return lines.stream().map(Line::text).toList();
    }

    /** Groups the lines by cause, in the order of its first occurrence. */
    public List<List<Line>> byCause() {
        return List.copyOf(lines.stream()
                .collect(Collectors.groupingBy(Line::cause, LinkedHashMap::new, Collectors.toList()))
                .values());
    }

    /** Keeps up to {@code limit} lines. If there are more, one of each cause comes first, so that a frequent cause does not displace a rare one. */
    public static ObstacleLines ranked(List<Line> lines, int limit) {
        if (lines.size() <= limit) {
            return new ObstacleLines(lines, 0);
        }
        List<List<Line>> causes = new ObstacleLines(lines, 0).byCause();
        return new ObstacleLines(
                Stream.concat(
                                causes.stream().map(same -> same.get(0)),
                                causes.stream().flatMap(same -> same.stream().skip(1)))
                        .limit(limit)
                        .toList(),
                lines.size() - limit);
    }
}
