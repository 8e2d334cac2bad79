// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import io.kmirrord.model.settings.NameList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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

    /** Key among the details: the cause of each line. */
    private static final String CAUSES = "obstacle causes";

    private static final String LEFT_BEHIND = "left";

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
        NameList left = NameList.parse(
                outcome.details().getOrDefault(LEFT_BEHIND, "").lines().toList());
        List<String> lines = left.names();
        if (lines.isEmpty() || !ComparisonCode.LAG.isOf(outcome)) {
            return NONE;
        }
        int count = lines.size();
        List<String> stored = outcome.details().getOrDefault(CAUSES, "").lines().toList();
        List<String> causes = stored.size() == count ? stored : lines;
        return new ObstacleLines(
                IntStream.range(0, count)
                        .mapToObj(at -> new Line(causes.get(at), lines.get(at)))
                        .toList(),
                left.omitted());
    }

    /** Returns the items that a failed comparison found left behind, whatever its code; its message if it lists nothing. */
    public static List<String> leftBehind(RecordValue.Outcome outcome) {
        return outcome.details()
                .getOrDefault(LEFT_BEHIND, outcome.message())
                .lines()
                .toList();
    }

    /** Returns the details of an outcome with this code, as {@link #of} reads them. */
    public Map<String, String> details(ComparisonCode code) {
        return new Rejection(
                        code.name(),
                        Map.of(
                                LEFT_BEHIND,
                                new NameList(texts(), omitted).joined("\n"),
                                CAUSES,
                                lines.stream().map(Line::cause).collect(Collectors.joining("\n"))))
                .details();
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
