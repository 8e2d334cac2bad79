// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.node.monitoring.metrics.Metric;
import io.kmirrord.statemachine.StateName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Alert rules, dashboards and runbooks refer only to existing metrics, labels, states and codes. */
final class MetricNamesTest {
    /** Set by Prometheus for what it scrapes; {@code cluster} by the operator's scrape config. */
    private static final Set<String> OF_PROMETHEUS = Set.of("instance", "job", "cluster");

    private static final Pattern METRIC = Pattern.compile("\\b(kmirrord_\\w+)(?:\\{([^}]*)\\})?");
    private static final Pattern LABEL = Pattern.compile("(\\w+) ?(?:=~|!~|!=|=)");
    private static final Pattern GROUPING = Pattern.compile("\\bby \\(([^)]*)\\)");
    private static final Pattern STATES = Pattern.compile("\\bstate=~?\\\\?\"([A-Z_|]+)");

    private static final Pattern WORD = Pattern.compile("\\b([A-Z][A-Z_]+)\\b");
    private static final Pattern CODE = Pattern.compile("\\b([A-Z]+(?:_[A-Z]+)+)\\b");
    private static final Pattern REASONS = Pattern.compile("\\b(?:reason|code)=~? ?\"([A-Z_|]+)");

    private final Map<String, Set<String>> labels = new HashMap<>();

    MetricNamesTest() {
        for (Metric metric : Metric.values()) {
            Set<String> own = new HashSet<>(metric.labels());
            own.addAll(OF_PROMETHEUS);
            labels.put(metric.exposedName(), own);
            if (metric.kind() == Metric.Kind.TIMER) {
                Set<String> ofBuckets = new HashSet<>(own);
                ofBuckets.add("le");
                labels.put(metric.exposedName() + "_bucket", ofBuckets);
            }
        }
    }

    /** Returns lines that each contain whole expressions. Rules are wrapped, so their file is returned as one line. */
    private static List<String> expressions() throws IOException {
        List<String> found = new ArrayList<>();
        for (String rule :
                Files.readString(Path.of("prometheus", "kmirrord.rules.yml")).split("- alert: ", -1)) {
            found.add(rule.replaceAll("\\s+", " "));
        }
        try (Stream<Path> files = Files.list(Path.of("grafana"))) {
            for (Path file : files.toList()) {
                Files.readAllLines(file).stream()
                        .filter(line -> line.contains("kmirrord_"))
                        .forEach(found::add);
            }
        }
        return found;
    }

    @Test
    void everyMetricAndLabelIsExportedByTheDaemon() throws IOException {
        Set<String> seen = new HashSet<>();
        for (String expression : expressions()) {
            Set<String> allowed = new HashSet<>(OF_PROMETHEUS);
            Matcher metrics = METRIC.matcher(expression);
            while (metrics.find()) {
                String name = metrics.group(1);
                assertThat(labels).as(expression).containsKey(name);
                seen.add(name);
                allowed.addAll(labels.get(name));
                if (metrics.group(2) != null) {
                    assertThat(labels.get(name)).as(expression).containsAll(all(LABEL, metrics.group(2)));
                }
            }
            for (String grouping : all(GROUPING, expression)) {
                assertThat(allowed).as(expression).containsAll(Arrays.asList(grouping.split(", ", -1)));
            }
        }
        assertThat(seen).hasSizeGreaterThan(20);
    }

    @Test
    void everyStateIsAPartitionState() throws IOException {
        List<String> known = Arrays.stream(StateName.values()).map(Enum::name).toList();
        List<String> named = new ArrayList<>();
        for (String expression : expressions()) {
            all(STATES, expression).forEach(states -> named.addAll(Arrays.asList(states.split("\\|", -1))));
        }
        assertThat(named).isNotEmpty().isSubsetOf(known);
    }

    /** The codes of failures, unsynced items and rejections are spread over the source files. */
    @Test
    void everyCodeInRulesAndRunbooksIsOneThatKmirrordReports() throws IOException {
        StringBuilder sources = new StringBuilder();
        for (String module : List.of("cli", "daemon", "statemachine")) {
            sources.append(text(Path.of("..", module, "src", "main", "java")));
        }
        List<String> named = new ArrayList<>(all(CODE, text(Path.of("..", "docs", "runbooks"))));
        for (String expression : expressions()) {
            all(REASONS, expression).forEach(reasons -> named.addAll(Arrays.asList(reasons.split("\\|", -1))));
        }
        assertThat(named).hasSizeGreaterThan(10).isSubsetOf(new HashSet<>(all(WORD, sources.toString())));
    }

    private static String text(Path folder) throws IOException {
        StringBuilder text = new StringBuilder();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                text.append(Files.readString(file));
            }
        }
        return text.toString();
    }

    private static List<String> all(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).toList();
    }
}
