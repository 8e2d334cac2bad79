// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.monitoring.metrics;

import io.kmirrord.testkit.junit.Golden;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** Generates the guide's table of metrics. */
final class MetricsTableTest {
    private static final Path GUIDE = Path.of("..", "docs", "reference", "metrics.md");
    private static final String BEGIN =
            "<!-- generated from Metric.java: run MetricsTableTest with -Dgolden.update=true -->\n";
    private static final String END = "<!-- end of the generated table -->\n";

    private static String table() {
        StringBuilder rows = new StringBuilder("| name | kind | labels | meaning |\n|---|---|---|---|\n");
        for (Metric metric : Metric.values()) {
            rows.append("| `")
                    .append(metric.exposedName())
                    .append("` | ")
                    .append(metric.kind().name().toLowerCase(Locale.ROOT))
                    .append(" | ")
                    .append(String.join(", ", metric.labels()))
                    .append(" | ")
                    .append(metric.help())
                    .append(" |\n");
        }
        return rows.toString();
    }

    @Test
    void theGuideListsEveryMetric() throws IOException {
        Golden.checkPart(GUIDE, BEGIN, END, table());
    }
}
