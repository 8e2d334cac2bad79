// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.drawing;

import io.kmirrord.testkit.drawing.Svg.Anchor;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Draws curves over time, with axes and a legend.
 *
 * @param unit of the values
 * @param from first second shown, since 1970
 * @param to last second shown
 * @param step seconds between two points; where one is missing the curve has a gap
 * @param stacked shows areas on top of each other instead of curves
 */
public record TimeChart(Unit unit, long from, long to, int step, boolean stacked) {
    private static final List<String> COLORS = List.of(
            "#2e9e44", "#d98c00", "#1f6feb", "#c4314b", "#7b4fb5", "#0e8a8a", "#a3518f", "#8c6d31", "#5f6b76",
            "#e8710a");
    private static final DateTimeFormatter CLOCK =
            DateTimeFormatter.ofPattern("HH:mm", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final int SIZE = 12;
    private static final int MINUTE = 60;
    private static final int TICKS = 4;
    /** The overlap of columns, in pixels, so that their edges are not visible. */
    private static final double OVERLAP = 0.6;

    /** Returns the colour of a curve by its place in the list. */
    static String color(int index) {
        return COLORS.get(index % COLORS.size());
    }

    /** Draws the chart into a part of a picture. */
    public void draw(Svg svg, Box box, List<Line> lines) {
        double highest = highest(lines);
        Unit.Scale scale = unit.scale(highest);
        double tick = tick(highest / scale.one()) * scale.one();
        double top = Math.max(1, Math.ceil(highest / tick - 1e-9)) * tick;
        Box plot = box.without(70, 8, 12, 44);
        for (double value = 0; value <= top * 1.001; value += tick) {
            double y = plot.bottom() - value / top * plot.height();
            svg.line(plot.x(), y, plot.right(), y, Svg.PALE);
            svg.text(plot.x() - 6, y + 4, SIZE, Anchor.END, Svg.GREY, scale.text(value));
        }
        for (long minute = (from / MINUTE + 1) * MINUTE; minute <= to; minute += MINUTE) {
            double x = x(plot, (double) minute);
            svg.line(x, plot.y(), x, plot.bottom(), Svg.PALE);
            svg.text(x, plot.bottom() + 16, SIZE, Anchor.MIDDLE, Svg.GREY, CLOCK.format(Instant.ofEpochSecond(minute)));
        }
        Map<Double, Double> below = new HashMap<>();
        for (int i = 0; i < lines.size(); i++) {
            if (stacked) {
                svg.area(columns(plot, lines.get(i), top, below), color(i));
            } else {
                svg.curve(curve(plot, lines.get(i), top), color(i));
            }
        }
        legend(svg, plot.x(), plot.bottom() + 36, lines.stream().map(Line::name).toList());
    }

    private double highest(List<Line> lines) {
        Map<Double, Double> highest = new HashMap<>();
        for (Line line : lines) {
            line.points().forEach((time, value) -> highest.merge(time, value, stacked ? Double::sum : Math::max));
        }
        return highest.values().stream().mapToDouble(value -> value).max().orElse(0);
    }

    /** Returns 1, 2 or 5 times a power of ten, so that about four of them make the highest value. */
    private static double tick(double highest) {
        double least = highest > 0 ? highest / TICKS : 1;
        double power = Math.pow(10, Math.floor(Math.log10(least)));
        return power * (least <= power ? 1 : least <= 2 * power ? 2 : least <= 5 * power ? 5 : 10);
    }

    private double x(Box plot, double time) {
        return plot.x() + (time - from) / (to - from) * plot.width();
    }

    private String curve(Box plot, Line line, double top) {
        StringBuilder path = new StringBuilder();
        double last = Double.NEGATIVE_INFINITY;
        for (Map.Entry<Double, Double> point : line.points().entrySet()) {
            boolean gap = point.getKey() - last > 1.5 * step;
            double y = plot.bottom() - point.getValue() / top * plot.height();
            path.append(String.format(Locale.ROOT, "%s%.1f %.1f", gap ? "M" : "L", x(plot, point.getKey()), y));
            last = point.getKey();
        }
        return path.toString();
    }

    /** Returns a column for each point, stacked on the columns of the previous lines, and adds to their heights. */
    private String columns(Box plot, Line line, double top, Map<Double, Double> below) {
        StringBuilder path = new StringBuilder();
        line.points().forEach((time, value) -> {
            double sum = below.merge(time, value, Double::sum);
            double bottom = plot.bottom() - (sum - value) / top * plot.height();
            double height = value / top * plot.height();
            double width = Math.min(step, to - time) / (to - from) * plot.width() + OVERLAP;
            path.append(String.format(
                    Locale.ROOT, "M%.1f %.1fh%.1fv-%.1fh-%.1fz", x(plot, time), bottom, width, height, width));
        });
        return path.toString();
    }

    /** Writes names with their colours, beside each other. */
    static void legend(Svg svg, double left, double y, List<String> names) {
        double x = left;
        for (int i = 0; i < names.size(); i++) {
            svg.box(new Box(x, y - 6, 14, 3), color(i), "none");
            svg.text(x + 19, y, SIZE, Anchor.START, Svg.BLACK, names.get(i));
            x += 19 + Svg.widthOf(names.get(i), SIZE) + 16;
        }
    }
}
