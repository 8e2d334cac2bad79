// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** A table in Markdown whose rows and columns appear in the order in which they were first used. Not thread-safe. */
final class Table {
    private final String corner;
    private final Set<String> columns = new LinkedHashSet<>();
    private final Map<String, Map<String, String>> rows = new LinkedHashMap<>();

    /** Creates a table without rows; {@code corner} is the heading of the row names. */
    Table(String corner) {
        this.corner = corner;
    }

    /** Fills a cell. */
    Table put(String row, String column, String cell) {
        columns.add(column);
        rows.computeIfAbsent(row, name -> new LinkedHashMap<>()).put(column, cell);
        return this;
    }

    /** Fills a cell with a number; NaN stands for one that was not measured, and leaves the cell empty. */
    Table put(String row, String column, double value, int decimals) {
        return put(row, column, Double.isNaN(value) ? "" : String.format(Locale.ROOT, "%." + decimals + "f", value));
    }

    @Override
    public String toString() {
        var text = new StringBuilder("| ").append(corner).append(" |");
        columns.forEach(column -> text.append(' ').append(column).append(" |"));
        text.append("\n|---|").append("---:|".repeat(columns.size())).append('\n');
        rows.forEach((name, cells) -> {
            text.append("| ").append(name).append(" |");
            columns.forEach(column ->
                    text.append(' ').append(cells.getOrDefault(column, "")).append(" |"));
            text.append('\n');
        });
        return text.toString();
    }
}
