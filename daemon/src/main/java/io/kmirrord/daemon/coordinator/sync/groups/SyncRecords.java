// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import io.kmirrord.daemon.coordinator.sync.groups.GroupType.Synced;
import io.kmirrord.model.stage.MirroredTopics;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;

/**
 * A mirror's records of one type of group sync. A drill or a plain stop moves no application, so a generation starts with the local groups
 * of the previous one, unless a move has ended that.
 *
 * @param current by topic
 * @param outdated keys of earlier generations that are no longer needed
 */
record SyncRecords(Map<String, RecordValue.GroupSync> current, List<RecordKey> outdated) {
    /** Reads a view, on its thread. */
    static SyncRecords read(StateView view, String mirror, GroupType type) {
        Map<Synced, RecordValue.GroupSync> all = type.recorded(view, mirror);
        Map<String, Long> newest = new HashMap<>();
        all.keySet().forEach(key -> newest.merge(key.topic(), key.generation(), Math::max));
        Map<String, StateView.DesiredTopic> topics = view.topics(mirror);
        long since =
                view.mirror(mirror).map(RecordValue.Mirror::sinceGeneration).orElse(0L);
        BiPredicate<StateView.DesiredTopic, Long> moved = MirroredTopics.movedSince(view, mirror);
        SyncRecords records = new SyncRecords(new HashMap<>(), new ArrayList<>());
        all.forEach((key, sync) -> {
            StateView.DesiredTopic topic = topics.get(key.topic());
            if (topic != null && topic.generation() == key.generation()) {
                records.current.put(key.topic(), sync);
            } else if (topic != null
                    && !sync.localGroups().isEmpty()
                    && key.generation() >= since
                    && key.generation() < topic.generation()
                    && key.generation() == newest.getOrDefault(key.topic(), -1L)
                    && !moved.test(topic, key.generation())) {
                records.current.put(
                        key.topic(),
                        new RecordValue.GroupSync(
                                0,
                                List.of(),
                                List.of(),
                                List.of(),
                                List.of(),
                                List.of(),
                                0,
                                sync.localGroups(),
                                Map.of()));
            } else {
                records.outdated.add(key.key());
            }
        });
        return records;
    }
}
