// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.statemachine.Desired;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * A source's record of the time when it mirrored a topic from the cluster that now mirrors it. Immutable.
 *
 * @param ownConfigs configs of the source's topic that did not come from the other cluster's topic
 * @param followsDefaults see {@link ConfigOrigins}
 * @param synced the configs that the mirror had set on the source's topic
 * @param declared the mirror's {@code topic.config.*} settings
 */
public record FormerMirror(
        Map<String, String> ownConfigs,
        boolean followsDefaults,
        Map<String, String> synced,
        Map<String, String> declared) {
    public FormerMirror {
        ownConfigs = Map.copyOf(ownConfigs);
        synced = Map.copyOf(synced);
        declared = Map.copyOf(declared);
    }

    /**
     * Reads the source's state topic, on the view's thread.
     *
     * @param clusterId of the former source
     * @param topics under the names of the view's cluster, with their ids
     * @return by topic; those that no stopped mirror had from that cluster are left out
     */
    public static Map<String, FormerMirror> read(StateView view, String clusterId, Map<String, UUID> topics) {
        Map<String, FormerMirror> found = new HashMap<>();
        topics.forEach((topic, id) -> view.mirrors().stream()
                .filter(mirror -> view.mirror(mirror)
                        .filter(definition -> clusterId.equals(definition.sourceClusterId()))
                        .isPresent())
                .flatMap(mirror -> view.desiredTopic(mirror, topic).stream())
                .filter(desired -> desired.state() == Desired.STOPPED && id.equals(desired.topicId()))
                .max(Comparator.comparingLong(StateView.DesiredTopic::generation))
                .ifPresent(desired -> found.put(topic, of(view, desired))));
        return found;
    }

    /** The overrides are added because the records of earlier releases do not list them, and a record can be an interval old. */
    private static FormerMirror of(StateView view, StateView.DesiredTopic desired) {
        Optional<RecordValue> stored =
                view.get(new RecordKey.ConfigSync(desired.mirror(), desired.topic(), desired.generation()));
        ConfigOrigins origins =
                stored.orElse(null) instanceof RecordValue.ConfigSync sync ? sync.origins() : ConfigOrigins.NONE;
        Map<String, String> own = new HashMap<>(origins.destinationOwn());
        Map<String, String> declared = view.mirror(desired.mirror())
                .flatMap(definition -> MirrorSettings.usable(definition.config()))
                .map(settings -> settings.configs().overrides())
                .orElse(Map.of());
        declared.forEach(own::putIfAbsent);
        Map<String, String> synced = stored.orElse(null) instanceof RecordValue.ConfigSync sync ? sync.set() : Map.of();
        return new FormerMirror(own, origins.followsDefaults(), synced, declared);
    }
}
