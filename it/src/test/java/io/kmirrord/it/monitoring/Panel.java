// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.monitoring;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.testkit.drawing.Box;
import io.kmirrord.testkit.drawing.Line;
import io.kmirrord.testkit.drawing.Svg;
import io.kmirrord.testkit.drawing.Svg.Anchor;
import io.kmirrord.testkit.drawing.TimeChart;
import io.kmirrord.testkit.drawing.Unit;
import java.util.List;
import java.util.Map;

/**
 * A panel of a dashboard: its queries, and a picture of it much as Grafana draws it. Immutable.
 *
 * @param dashboard its title
 * @param variables values by name
 */
record Panel(String dashboard, JsonNode json, Map<String, String> variables) {
    private static final int COLUMN = 50;
    private static final int ROW = 30;
    private static final int GAP = 4;
    private static final int TITLE = 14;
    private static final int FIGURE = 34;
    private static final Map<String, String> COLORS = Map.of("green", "#2e9e44", "red", "#c4314b");

    /**
     * A Prometheus query for one value or for many.
     *
     * @param name the names of the dashboard, panel and query
     * @param legend the legend, with label names in double braces
     * @param instant whether only the last value counts
     */
    record Query(String name, String expression, String legend, boolean instant) {}

    /** Returns the queries that Grafana would send. */
    List<Query> queries() {
        String name = dashboard + ", " + json.path("id").asText() + " " + title() + ", ";
        return json.path("targets")
                .valueStream()
                .map(target -> new Query(
                        name + target.path("refId").asText(),
                        Dashboard.filled(target.path("expr").asText(), variables),
                        target.path("legendFormat").asText(),
                        target.path("instant").asBoolean()))
                .toList();
    }

    /** Returns the panel's position in the picture of its dashboard. */
    Box box() {
        JsonNode place = json.path("gridPos");
        return new Box(
                        place.path("x").asInt() * COLUMN,
                        place.path("y").asInt() * ROW,
                        place.path("w").asInt() * COLUMN,
                        place.path("h").asInt() * ROW)
                .without(GAP, GAP, GAP, GAP);
    }

    /** Draws the panel with the lines that its queries returned for a time range, in epoch seconds. */
    void draw(Svg svg, List<Line> lines, long from, long to) {
        Box box = box();
        svg.box(box, "#ffffff", Svg.PALE);
        if (lines.isEmpty()) {
            svg.text(middle(box), box.y() + box.height() / 2 + 10, TITLE, Anchor.MIDDLE, Svg.GREY, "No data");
        } else if (json.path("type").asText().equals("stat")) {
            figure(svg, box, lines.get(0));
        } else {
            boolean stacked = json.at("/fieldConfig/defaults/custom/stacking").isObject();
            new TimeChart(unit(), from, to, Prometheus.STEP_SECONDS, stacked)
                    .draw(svg, box.without(0, 28, 0, 0), lines);
        }
        svg.text(box.x() + 10, box.y() + 20, TITLE, Anchor.START, Svg.BLACK, title());
    }

    private void figure(Svg svg, Box box, Line line) {
        double value = line.points().lastEntry().getValue();
        boolean named = json.at("/options/textMode").asText().equals("name");
        String text = named ? line.name() : unit().scale(value).text(value);
        String color = Svg.BLACK;
        for (JsonNode step : json.at("/fieldConfig/defaults/thresholds/steps")) {
            if (step.path("value").isNull() || value >= step.path("value").asDouble()) {
                color = COLORS.getOrDefault(step.path("color").asText(), Svg.BLACK);
            }
        }
        svg.text(middle(box), box.y() + 76, named ? FIGURE / 2 : FIGURE, Anchor.MIDDLE, color, text);
    }

    private String title() {
        return json.path("title").asText();
    }

    private Unit unit() {
        return Unit.named(json.at("/fieldConfig/defaults/unit").asText());
    }

    private static double middle(Box box) {
        return box.x() + box.width() / 2;
    }
}
