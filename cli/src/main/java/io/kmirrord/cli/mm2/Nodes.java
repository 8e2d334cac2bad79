// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mm2;

import io.kmirrord.cli.apply.YamlNode;
import io.kmirrord.cli.apply.YamlNode.Kind;
import io.kmirrord.cli.mm2.Connector.Entry;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Navigates JSON and YAML documents. Pure. */
final class Nodes {
    private static final YamlNode ABSENT = new YamlNode(Kind.NOTHING, 0, "", "", List.of());

    private Nodes() {}

    /** Returns the value at a path of keys, of kind NOTHING if there is none. The last of duplicate keys wins. */
    static YamlNode at(YamlNode node, String... path) {
        YamlNode found = node;
        for (String key : path) {
            found = found.children().stream()
                    .filter(child -> child.key().equals(key))
                    .reduce(ABSENT, (first, second) -> second);
        }
        return found;
    }

    static boolean has(YamlNode node, String... path) {
        return at(node, path).kind() != Kind.NOTHING;
    }

    /** Returns a scalar, or a list of scalars with commas; empty if there is none. */
    static String text(YamlNode node, String... path) {
        YamlNode found = at(node, path);
        return switch (found.kind()) {
            case TEXT -> found.text();
            case LIST -> found.children().stream().map(Nodes::text).collect(Collectors.joining(","));
            case NOTHING, ALIAS, MAP -> "";
        };
    }

    /** Returns the values of a map that are not null, each labelled with the prefix and its key. */
    static Map<String, Entry> entries(YamlNode map, String labelPrefix) {
        Map<String, Entry> entries = new TreeMap<>();
        map.children().stream()
                .filter(Nodes::has)
                .forEach(child -> entries.put(child.key(), new Entry(labelPrefix + child.key(), text(child))));
        return entries;
    }
}
