// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.topics;

import io.kmirrord.daemon.coordinator.sync.configs.RetentionConfigs;
import io.kmirrord.daemon.coordinator.sync.configs.TopicConfigs;
import io.kmirrord.model.settings.ConfigSettings;
import io.kmirrord.model.settings.NameList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Warns operators before a start if new topics retain less than the source, or more than the destination's default. Confined to one thread.
 */
final class RetentionNotes {
    private static final int MOST = 10;

    private final ConfigSettings settings;
    private final Map<String, String> defaults;
    private final Map<String, Set<String>> topicsByNote = new TreeMap<>();

    /** @param defaults of the destination's topics */
    RetentionNotes(ConfigSettings settings, Map<String, String> defaults) {
        this.settings = settings;
        this.defaults = defaults;
    }

    /** @param configs of the source topic, with the defaults that the new topic gets from it */
    void add(String topic, TopicConfigs source, Map<String, String> configs) {
        TopicConfigs created = new TopicConfigs(settings.wanted(configs), defaults);
        for (String key : RetentionConfigs.less(created, source)) {
            note(
                    topic,
                    "the destination retains less, with " + key + "=" + created.effective(key) + " instead of "
                            + source.effective(key) + " (" + cause(key) + ")");
        }
        for (String key : RetentionConfigs.KEYS) {
            if (configs.containsKey(key) && !source.own().containsKey(key)) {
                note(
                        topic,
                        "the source's default " + key + "=" + configs.get(key)
                                + " replaces the destination's default of " + defaults.getOrDefault(key, "unknown")
                                + " (set topic.config." + key + " to retain less)");
            }
        }
    }

    private String cause(String key) {
        if (settings.overrides().containsKey(key)) {
            return "set by topic.config." + key;
        }
        return settings.takes(key)
                ? "its default; set topic.config." + key + " to retain more"
                : "its default, because of topic.properties.exclude";
    }

    private void note(String topic, String text) {
        topicsByNote.computeIfAbsent(text, same -> new TreeSet<>()).add(topic);
    }

    /** Returns one line, or an empty string if there is no note. */
    String text() {
        List<String> notes = topicsByNote.entrySet().stream()
                .map(note ->
                        note.getKey() + " for " + NameList.of(note.getValue()).stored())
                .toList();
        return NameList.first(notes, MOST).joined("; ");
    }
}
