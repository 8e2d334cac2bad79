// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.settings;

import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The declared orders of topics, such as {@code _schemas>orders,payments>connect-offsets}. Immutable.
 *
 * <p>Earlier releases reject the unknown key, so that none of them can plan a failover that ignores it.
 *
 * @param orders each a list of stages, and each stage a list of destination topic names and RE2 patterns
 */
public record OrderSetting(List<List<List<String>>> orders) {
    public static final String KEY = "consistent.failover.order";

    /** The entry for the topics that no other stage has. */
    public static final String REST = ".*";

    public static final OrderSetting NONE = new OrderSetting(List.of());

    private static final int MOST_ENTRIES = 1_000;

    /**
     * Checks the syntax, but not the patterns.
     *
     * @throws IllegalArgumentException naming the text and the accepted syntax
     */
    public static OrderSetting parse(String text) {
        OrderSetting setting = new OrderSetting(split(text, ";")
                .map(order -> split(order, ">")
                        .map(stage -> split(stage, ",").toList())
                        .toList())
                .toList());
        for (List<List<String>> order : setting.orders()) {
            List<String> entries = order.stream().flatMap(List::stream).toList();
            if (order.size() < 2 || entries.contains("") || Set.copyOf(entries).size() < entries.size()) {
                throw new IllegalArgumentException("'" + text + "'; accepted: two or more stages of comma-separated"
                        + " topic names and RE2 patterns, none of them empty or repeated, in quotes for the shell,"
                        + " such as '_schemas>orders,payments>connect-offsets'");
            }
        }
        if (setting.entries().size() > MOST_ENTRIES) {
            throw new IllegalArgumentException(
                    setting.entries().size() + " names and patterns; accepted: at most " + MOST_ENTRIES);
        }
        return setting;
    }

    private static Stream<String> split(String text, String separator) {
        return Stream.of(text.split(separator, -1)).map(String::strip);
    }

    /** Returns the names and patterns of all stages. */
    public List<String> entries() {
        return orders.stream().flatMap(List::stream).flatMap(List::stream).toList();
    }

    /** Returns the setting's value, with each name and pattern replaced. */
    public String text(UnaryOperator<String> replace) {
        return orders.stream()
                .map(order -> order.stream()
                        .map(stage -> stage.stream().map(replace).collect(Collectors.joining(",")))
                        .collect(Collectors.joining(">")))
                .collect(Collectors.joining(";"));
    }
}
