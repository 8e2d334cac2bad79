// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.configs;

import io.kmirrord.model.settings.ConfigSettings;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateView;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The settings and the record of the configs of a mirror topic. Immutable.
 *
 * @param memory of the topic's current generation
 */
public record DeclaredConfigs(ConfigSettings settings, RecordValue.ConfigSync memory) {
    /** Reads a view, on its thread. Returns them by topic; none if the mirror's settings are invalid. */
    public static Map<String, DeclaredConfigs> read(StateView view, String mirror, Set<String> topics) {
        Map<String, DeclaredConfigs> found = new HashMap<>();
        view.mirror(mirror)
                .flatMap(definition -> MirrorSettings.usable(definition.config()))
                .ifPresent(settings -> {
                    for (String topic : topics) {
                        RecordValue.ConfigSync memory = view.desired(mirror, topic)
                                .flatMap(desired ->
                                        view.get(new RecordKey.ConfigSync(mirror, topic, desired.generation())))
                                .map(RecordValue.ConfigSync.class::cast)
                                .orElse(ConfigPlan.NOTHING_TAKEN);
                        found.put(topic, new DeclaredConfigs(settings.configs(), memory));
                    }
                });
        return found;
    }

    /** Returns whether the destination compacts the topic, and is expected to. */
    public boolean compactsAsExpected(TopicConfigs source, TopicConfigs here) {
        return here.isCompacted()
                && ExpectedConfigs.of(source, here, settings, memory.origins())
                        .appliedTo(here)
                        .isCompacted();
    }

    /** Returns whether an undeclared retention deletes records sooner than the source does. */
    public boolean deletesEarly(TopicConfigs source, TopicConfigs here) {
        return ExpectedConfigs.of(source, here, settings, memory.origins()).harms(here).stream()
                .anyMatch(harm -> harm.effect() == ExpectedConfigs.Effect.DELETES);
    }

    /** Returns whether such a retention was seen, and the topic has not been found complete since. */
    public boolean deletedEarly() {
        return memory.drift().removals().stream().anyMatch(removal -> !removal.compacts());
    }

    /** Returns whether retention applied although the source keeps the latest record of every key. */
    public boolean deletedKeys() {
        return memory.drift().removals().stream()
                .anyMatch(removal -> !removal.compacts() && removal.key().equals(ConfigValues.CLEANUP));
    }
}
