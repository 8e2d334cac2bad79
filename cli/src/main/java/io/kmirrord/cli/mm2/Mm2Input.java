// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mm2;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A MirrorMaker 2 configuration of any format, as properties of the dedicated mode. Immutable.
 *
 * @param labels by key of {@code values}, its place in the operator's file; a derived value has none
 * @param settled by label, the result for places of the file that have no key in {@code values}
 * @param aliases by cluster name in {@code values}, the alias that MirrorMaker 2 used, where it differs
 * @param notes notes for the operator about the translation, by target cluster
 */
record Mm2Input(
        Map<String, String> values,
        Map<String, String> labels,
        Map<String, PropertyResult> settled,
        Map<String, String> aliases,
        Map<String, List<String>> notes) {

    static Mm2Input dedicated(Map<String, String> values, Map<String, String> labels) {
        return new Mm2Input(values, labels, Map.of(), Map.of(), Map.of());
    }

    /** Returns the results by label. Where several keys come from one place, the result that matters most is kept. */
    Map<String, PropertyResult> labelled(Map<String, PropertyResult> byKey) {
        Map<String, PropertyResult> results = new TreeMap<>();
        byKey.forEach((key, result) -> {
            String label = labels.get(key);
            if (label != null) {
                results.merge(label, result, (one, other) -> one.kind().compareTo(other.kind()) <= 0 ? one : other);
            }
        });
        settled.forEach(results::putIfAbsent);
        return results;
    }
}
