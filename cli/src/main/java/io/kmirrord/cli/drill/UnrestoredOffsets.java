// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.drill;

import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.model.settings.Printable;
import io.kmirrord.model.view.DrillEnd;
import io.kmirrord.model.view.DrillOffsets;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.StateView;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The group offsets from before a drill that its end has not restored. Immutable. */
public record UnrestoredOffsets(Map<RecordKey.DrillOffsets, DrillOffsets> saved) {
    /** Reads the offsets of topics whose current generation ends a drill. Call it on the view's thread. */
    public static UnrestoredOffsets of(StateView view, String mirror, List<String> topics) {
        MirrorSnapshot facts = MirrorSnapshot.of(view, mirror);
        Map<RecordKey.DrillOffsets, DrillOffsets> saved = new HashMap<>();
        for (String topic : topics) {
            StateView.DesiredTopic desired = facts.topics().get(topic);
            if (desired == null) {
                continue;
            }
            Optional<DrillEnd> end = DrillEnd.of(view, mirror, topic, desired.generation());
            for (int partition : facts.statesOf(desired.topicId()).keySet()) {
                for (boolean share : List.of(false, true)) {
                    RecordKey.DrillOffsets key = new RecordKey.DrillOffsets(mirror, topic, partition, share);
                    end.flatMap(one -> DrillOffsets.of(view, key, one.stopEpoch()))
                            .ifPresent(offsets -> saved.put(key, offsets));
                }
            }
        }
        return new UnrestoredOffsets(Map.copyOf(saved));
    }

    public Set<String> topics() {
        return saved.keySet().stream().map(RecordKey.DrillOffsets::topic).collect(Collectors.toSet());
    }

    /** Returns a note for each offset, in order. */
    public List<String> notes() {
        List<String> notes = new ArrayList<>();
        saved.forEach((key, offsets) -> offsets.groups()
                .forEach(one -> notes.add(
                        "before the drill, group " + Printable.line(URLDecoder.decode(one.id(), StandardCharsets.UTF_8))
                                + (one.offset() < 0 ? " had no offset" : " had offset " + one.offset()) + " in "
                                + key.topic() + "-" + key.partition())));
        return notes.stream().sorted().toList();
    }
}
