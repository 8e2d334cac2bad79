// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.watch;

import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.model.assessment.FindingCode;
import io.kmirrord.model.settings.TopicNames;
import io.kmirrord.model.view.RpoLimit;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds running topics whose source enforces an RPO limit that no destination confirms and that this mirror has no record of, as after
 * the destination was rebuilt. Replication is healthy, with nothing to replicate. Thread-safe; blocks.
 */
public record OrphanedLimits(MirrorCalls calls) implements PeriodicCheck.Work<Map<String, String>> {
    /** Returns the running topics without a recorded limit, by their names on the source. */
    @Override
    public Map<String, String> read(StateView view) {
        TopicNames names = view.mirror(calls.mirror())
                .map(definition -> TopicNames.of(definition.config()))
                .orElse(TopicNames.SAME);
        Map<String, RpoLimit> limits = view.rpoLimits(calls.mirror());
        Map<String, String> topics = new HashMap<>();
        view.topics(calls.mirror()).forEach((topic, desired) -> {
            if (desired.state() != Desired.STOPPED && !limits.containsKey(topic)) {
                topics.put(names.source(topic).orElse(topic), topic);
            }
        });
        return topics;
    }

    @Override
    public List<Skipped> find(Map<String, String> topics) {
        List<Skipped> found = new ArrayList<>();
        if (!topics.isEmpty()) {
            calls.parts().source().unconfirmedLimits(calls.mirror()).forEach((name, owner) -> {
                String topic = topics.get(name);
                if (topic != null) {
                    found.add(new Skipped("topic", topic, "UNCONFIRMED", FindingCode.RPO_ORPHANED.remedy(owner)));
                }
            });
        }
        return found;
    }
}
