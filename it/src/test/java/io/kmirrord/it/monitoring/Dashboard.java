// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kmirrord.testkit.drawing.Line;
import io.kmirrord.testkit.drawing.Svg;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A dashboard that is shipped. Immutable. */
record Dashboard(JsonNode json) {
    private static final int WIDTH = 1200;
    private static final int MARGIN = 4;
    private static final Path FOLDER = Path.of("..", "deploy", "grafana");
    private static final Pattern LABEL_VALUES = Pattern.compile("label_values\\((.+), (\\w+)\\)");

    static List<Dashboard> all() throws IOException {
        try (Stream<Path> files = Files.list(FOLDER)) {
            ObjectMapper mapper = new ObjectMapper();
            return files.filter(file -> file.toString().endsWith(".json"))
                    .sorted()
                    .map(file -> new Dashboard(read(mapper, file)))
                    .toList();
        }
    }

    private static JsonNode read(ObjectMapper mapper, Path file) {
        try {
            return mapper.readTree(file.toFile());
        } catch (IOException e) {
            throw new AssertionError(file + " is no JSON", e);
        }
    }

    /** Returns the panels, with the variable values that a user sees on opening the dashboard. */
    List<Panel> panels(Prometheus prometheus) throws IOException {
        Map<String, String> variables = variables(prometheus);
        return json.path("panels")
                .valueStream()
                .map(panel -> new Panel(json.path("title").asText(), panel, variables))
                .toList();
    }

    /** Returns the name of its picture: {@code kmirrord-overview}. */
    String name() {
        return json.path("uid").asText();
    }

    /**
     * Draws the dashboard for a time range, in epoch seconds.
     *
     * @param empty receives the names of the queries that returned nothing
     */
    Svg draw(Prometheus prometheus, long from, long to, Set<String> empty) throws IOException {
        List<Panel> panels = panels(prometheus);
        double height =
                panels.stream().mapToDouble(panel -> panel.box().bottom()).max().orElse(0);
        Svg svg = new Svg(WIDTH, (int) height + MARGIN);
        for (Panel panel : panels) {
            List<Line> lines = new ArrayList<>();
            for (Panel.Query query : panel.queries()) {
                List<Line> found = prometheus.lines(query, from, to);
                if (found.isEmpty()) {
                    empty.add(query.name());
                }
                lines.addAll(found);
            }
            panel.draw(svg, lines, from, to);
        }
        return svg;
    }

    /** Returns a value for each variable: all values if the variable allows that, and otherwise the first. */
    private Map<String, String> variables(Prometheus prometheus) throws IOException {
        Map<String, String> variables = new LinkedHashMap<>(Map.of("__rate_interval", "30s"));
        for (JsonNode variable : json.path("templating").path("list")) {
            String query = variable.path("query").path("query").asText();
            Matcher values = LABEL_VALUES.matcher(filled(query, variables));
            if (variable.path("type").asText().equals("query")) {
                assertThat(values.matches()).as(query).isTrue();
                List<String> found = prometheus.labelValues(values.group(1), values.group(2));
                assertThat(found).as(query).isNotEmpty();
                variables.put(
                        variable.path("name").asText(),
                        variable.path("allValue").asText(found.get(0)));
            }
        }
        return variables;
    }

    /** Puts the values of variables into a query. */
    static String filled(String query, Map<String, String> variables) {
        String filled = query;
        for (Map.Entry<String, String> variable : variables.entrySet()) {
            filled = filled.replace("$" + variable.getKey(), variable.getValue());
        }
        return filled;
    }
}
