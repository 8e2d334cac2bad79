// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.settings;

import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Maps topic names between a mirror's source and its destination, whose names are called local. The mapping is one to one.
 * {@link Names#isInternal Internal} topics have the same name on both sides. Immutable.
 *
 * @param sourcePrefix removed from source names; source topics without it have no local name. Empty: none
 * @param localPrefix added to the rest. Empty: none
 * @param kept other topics that have the same name on both sides
 */
public record TopicNames(String sourcePrefix, String localPrefix, Set<String> kept) {
    public static final String PREFIX = "topic.prefix";
    public static final String SOURCE_PREFIX = "source.topic.prefix";

    /** The mapping of a mirror without prefixes. */
    public static final TopicNames SAME = new TopicNames("", "");

    /** The first character keeps a prefixed name from becoming internal. */
    private static final Pattern VALID = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9._-]{0,99}");

    public TopicNames {
        kept = Set.copyOf(kept);
    }

    public TopicNames(String sourcePrefix, String localPrefix) {
        this(sourcePrefix, localPrefix, Set.of());
    }

    /** Returns the mapping of a mirror's settings without checking them, so that other invalid settings do not hide it. */
    public static TopicNames of(Map<String, String> config) {
        return new TopicNames(
                config.getOrDefault(SOURCE_PREFIX, "").trim(),
                config.getOrDefault(PREFIX, "").trim());
    }

    static TopicNames from(SettingsReader reader) {
        return new TopicNames(reader.get(MirrorSetting.SOURCE_TOPIC_PREFIX), reader.get(MirrorSetting.TOPIC_PREFIX));
    }

    /**
     * Checks a prefix.
     *
     * @throws IllegalArgumentException with the prefix and the accepted form
     */
    public static String prefix(String text) {
        if (!VALID.matcher(text).matches()) {
            throw new IllegalArgumentException("'" + text + "'; accepted: 1 to 100 of the characters a-z A-Z 0-9 . _ -,"
                    + " starting with a letter or digit, such as west.");
        }
        return text;
    }

    /** Returns whether the mirror has a prefix on either side. */
    public boolean hasPrefix() {
        return !sourcePrefix.isEmpty() || !localPrefix.isEmpty();
    }

    /** Returns the local name of a source topic, which can exceed Kafka's length limit; empty if the mirror cannot see the topic. */
    public Optional<String> local(String sourceName) {
        return replace(sourceName, sourcePrefix, localPrefix);
    }

    /** Returns the source's name of a local topic; empty if no source topic has this local name. */
    public Optional<String> source(String localName) {
        return replace(localName, localPrefix, sourcePrefix);
    }

    private Optional<String> replace(String name, String from, String to) {
        if (!hasPrefix() || isKept(name)) {
            return Optional.of(name);
        }
        if (!name.startsWith(from) || name.length() == from.length()) {
            return Optional.empty();
        }
        // Otherwise west.__consumer_offsets would stand for the internal topic.
        return Optional.of(to + name.substring(from.length())).filter(other -> !isKept(other));
    }

    private boolean isKept(String name) {
        return Names.isInternal(name) || kept.contains(name);
    }

    /** Returns this mapping with one more topic that keeps its name, such as a state topic without the leading underscores. */
    public TopicNames keeping(String topic) {
        Set<String> more = new HashSet<>(kept);
        more.add(topic);
        return new TopicNames(sourcePrefix, localPrefix, more);
    }

    /** Returns the mapping of the mirror in the opposite direction that restores the source's names. */
    public TopicNames reversed() {
        return new TopicNames(localPrefix, sourcePrefix, kept);
    }

    /** Returns the settings that define this mapping, sorted by key; none for {@link #SAME}. */
    public Map<String, String> settings() {
        Map<String, String> settings = new TreeMap<>(Map.of(SOURCE_PREFIX, sourcePrefix, PREFIX, localPrefix));
        settings.values().removeIf(String::isEmpty);
        return settings;
    }

    /** Returns {@link #settings} for a message, such as {@code topic.prefix=west.}. */
    public String text() {
        return hasPrefix() ? assignments("", " and ") : "no prefix";
    }

    /** Returns {@link #settings} as options of {@code mirrorctl create}, each with a leading space. */
    public String options() {
        return assignments(" --set ", "");
    }

    private String assignments(String before, String between) {
        return String.join(
                between,
                settings().entrySet().stream()
                        .map(setting -> before + setting.getKey() + "=" + setting.getValue())
                        .toList());
    }
}
