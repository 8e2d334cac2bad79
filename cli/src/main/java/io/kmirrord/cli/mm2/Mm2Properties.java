// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mm2;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Properties of MirrorMaker 2, and the conversion result of each. For one thread. */
final class Mm2Properties {
    static final String NAMES = "names of mirrors and source profiles";

    private static final int LONGEST_NAME = 60;
    private static final String CLUSTERS = "clusters";
    private static final Pattern ENABLED = Pattern.compile("[^ ]+->[^ .]+\\.enabled");

    private final Mm2Text text;
    private final Map<String, String> values;
    private final Map<String, PropertyResult> fates = new TreeMap<>();

    Mm2Properties(Mm2Text text, Map<String, String> values) {
        this.text = text;
        this.values = new TreeMap<>(values);
    }

    /** A direction of replication, from one cluster to another, by their aliases. */
    record Flow(String source, String target) {
        boolean isReverseOf(Flow other) {
            return source.equals(other.target) && target.equals(other.source);
        }

        /** Returns the name of the mirror and of its source profile. */
        String name() {
            return safe(source);
        }

        /** An alias may contain characters that a name may not. */
        static String safe(String alias) {
            String name = alias.replaceAll("[^a-zA-Z0-9._-]|^\\.", "-");
            return name.substring(0, Math.min(name.length(), LONGEST_NAME));
        }

        String prefix() {
            return source + "->" + target + ".";
        }
    }

    List<String> clusters() {
        fates.put(CLUSTERS, PropertyResult.takenOver(NAMES));
        return list(value(CLUSTERS));
    }

    /** Returns the flows that are enabled, in the order of the clusters. */
    List<Flow> flows() {
        var clusters = clusters();
        return clusters.stream()
                .flatMap(source -> clusters.stream().map(target -> new Flow(source, target)))
                .filter(flow -> !flow.source().equals(flow.target()))
                .filter(flow -> isEnabled(flow.prefix() + "enabled"))
                .toList();
    }

    /** A flow that was evidently meant to be enabled must not be left out silently. */
    private boolean isEnabled(String key) {
        String written = values.getOrDefault(key, "").toLowerCase(Locale.ROOT);
        if (written.matches("(?s)[^a-z]*+true.*") && !flag(value(key)).orElse(false)) {
            throw text.error(
                    key,
                    "has other text around 'true', so the flow is not enabled",
                    "write only true, and put a comment on its own line");
        }
        return flag(written).orElse(false);
    }

    /**
     * Looks for the line that explains why there are no {@link #flows}.
     *
     * @throws io.kmirrord.cli.base.io.CliException BAD_FILE, if there is one
     */
    void rejectMistypedFlows() {
        values.forEach((key, value) -> {
            if (ENABLED.matcher(key).matches() && !value.trim().equalsIgnoreCase("false")) {
                throw isEnabled(key)
                        ? text.error(
                                key,
                                "enables a flow whose clusters are not both listed in the property clusters",
                                "list both aliases as clusters=A,B, with nothing else on that line")
                        : text.error(key, "is neither true nor false, so the flow is not enabled", "set it to true");
            }
        });
    }

    /**
     * Converts a property of a flow: its own value, or else the one for all flows.
     *
     * @param where its new location, for the operator
     */
    Optional<String> ofFlow(Flow flow, String key, String where) {
        return take(List.of(flow.prefix() + key, key), PropertyResult.takenOver(where));
    }

    /** Converts the alias that replaces the source's name in topic names, with the precedence of MirrorMaker 2. */
    Optional<String> sourceAlias(Flow flow, String where) {
        return take(
                List.of(flow.prefix() + Connector.SOURCE_ALIAS, flow.source() + ".alias", Connector.SOURCE_ALIAS),
                PropertyResult.takenOver(where));
    }

    /** Records the result of a property of a flow, where the result depends on its value. */
    void settle(Flow flow, String key, PropertyResult result) {
        take(List.of(flow.prefix() + key, key), result);
    }

    /** Converts a client property of a source, using the most specific value. */
    Optional<String> ofSource(Flow flow, String key, String where) {
        return take(sourceKeys(flow, key), PropertyResult.takenOver(where));
    }

    /** As {@link #ofSource}, without recording a result. */
    Optional<String> peek(Flow flow, String key) {
        return sourceKeys(flow, key).stream()
                .filter(values::containsKey)
                .findFirst()
                .map(this::value);
    }

    /** Records that a property of the clients of a source has no equivalent. */
    void unsupported(Flow flow, String key, String why) {
        take(sourceKeys(flow, key), PropertyResult.noEquivalent(why));
    }

    private static List<String> sourceKeys(Flow flow, String key) {
        return List.of(
                flow.prefix() + "source.consumer." + key,
                flow.prefix() + "consumer." + key,
                flow.prefix() + "source.cluster." + key,
                flow.source() + ".consumer." + key,
                flow.source() + "." + key,
                key);
    }

    private Optional<String> take(List<String> keys, PropertyResult result) {
        var found = keys.stream().filter(values::containsKey).toList();
        for (var key : found) {
            if (key.equals(found.get(0))) {
                fates.put(key, result);
            } else {
                // Another flow may have converted it.
                fates.putIfAbsent(key, PropertyResult.notNeeded(found.get(0) + " overrides it"));
            }
        }
        return found.stream().findFirst().map(this::value);
    }

    private String value(String key) {
        String value = values.getOrDefault(key, "").trim();
        Secrets.rejectJoined(text.file(), key, value);
        if (!Secrets.isSecretKey(key)) {
            text.requirePlain(key, value);
        }
        return value;
    }

    /** Returns the conversion result of every property, by key. */
    Map<String, PropertyResult> fates(UnconvertedProperties leftovers) {
        values.forEach((key, value) -> fates.computeIfAbsent(key, missing -> leftovers.of(key, value.trim())));
        return fates;
    }

    /** Splits a list as MirrorMaker 2 does. */
    static List<String> list(String text) {
        return Arrays.stream(text.split(",", -1))
                .map(String::trim)
                .filter(part -> !part.isEmpty())
                .toList();
    }

    static Optional<Boolean> flag(@Nullable String text) {
        return Optional.ofNullable(text).map(value -> value.trim().equalsIgnoreCase("true"));
    }
}
