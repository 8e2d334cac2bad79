// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.watch;

import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.model.view.Hop;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the chain of mirrors through which the source received its topics, for clusters that mirror from this one. If the chain includes
 * this cluster, two concurrent starts have formed a cycle that neither could detect. The record then makes the partitions FAIL on every
 * daemon. Confined to one thread; blocks.
 */
public record LineageWatch(MirrorCalls calls) {
    private static final Logger LOG = LoggerFactory.getLogger(LineageWatch.class);

    /** The desired state, and the recorded lineage. */
    private record Facts(Map<String, UUID> topics, Map<String, RecordValue.Lineage> written) {
        static Facts read(StateView view, String mirror) {
            Map<String, UUID> topics = new HashMap<>();
            view.topics(mirror).forEach((name, desired) -> {
                if (desired.topicId() != null && desired.state() != Desired.STOPPED) {
                    topics.put(name, desired.topicId());
                }
            });
            return new Facts(topics, view.lineages(mirror));
        }
    }

    /**
     * Checks once; returns the time until the next check. The recorded lineage is kept if the source does not respond, because it may still
     * be mirroring.
     */
    public Duration run() {
        Facts facts = calls.state().readOwn(view -> Facts.read(view, calls.mirror()));
        Map<String, List<Hop>> upstream =
                facts.topics().isEmpty() ? Map.of() : calls.source().upstream(facts.topics());
        List<StateRecord> records = new ArrayList<>();
        upstream.forEach((topic, hops) -> {
            RecordValue.Lineage before = facts.written().get(topic);
            if (before == null || !before.hops().equals(hops)) {
                LOG.info("mirror {}: its source has {} by {}", calls.mirror(), topic, hops);
                records.add(new StateRecord(
                        new RecordKey.Lineage(calls.mirror(), topic), new RecordValue.Lineage(hops, calls.nowMs())));
            }
        });
        facts.written().keySet().stream()
                .filter(topic -> !upstream.containsKey(topic))
                .forEach(topic -> records.add(new StateRecord(new RecordKey.Lineage(calls.mirror(), topic), null)));
        calls.state().write(records);
        return calls.parts().timing().discovery();
    }
}
