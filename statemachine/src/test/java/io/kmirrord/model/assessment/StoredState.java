// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.assessment;

import io.kmirrord.model.view.BridgeCondition;
import io.kmirrord.model.view.HeldTopics;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Rehearsal;
import io.kmirrord.model.view.RpoPolicy;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.Memory;
import io.kmirrord.statemachine.StateName;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** The state topic of a cluster with the mirror "west", which tests fill record by record. */
final class StoredState {
    static final String MIRROR = "west";

    final StateView view = new StateView();
    private int revision;

    StoredState() {
        put(
                new RecordKey.Mirror(MIRROR, 1, "create"),
                new RecordValue.Mirror(Map.of(), List.of(), List.of(), null, 0, false, 1));
    }

    static UUID id(String topic) {
        return new UUID(7, topic.hashCode());
    }

    StoredState put(RecordKey key, RecordValue value) {
        view.apply(new StateRecord(key, value));
        return this;
    }

    StoredState topic(String name, long generation, Desired desired) {
        return put(
                new RecordKey.MirrorTopic(MIRROR, name, generation, revision++, "start"),
                new RecordValue.MirrorTopic(id(name), desired, false, false, Map.of(), Map.of(), 1));
    }

    StoredState partition(String topic, int partition, Memory memory) {
        return put(
                new RecordKey.MirrorPartitionState(MIRROR, id(topic), partition, 1, 1),
                new RecordValue.MirrorPartitionState(topic, Samples.recorded(StateName.MIRRORING, memory, null, null)));
    }

    StoredState heartbeat(int node, long atMs, HeldTopics... holds) {
        return put(
                new RecordKey.Heartbeat(node),
                new RecordValue.Heartbeat(
                        atMs,
                        "host",
                        "1",
                        true,
                        atMs,
                        "",
                        null,
                        List.of(),
                        Map.of(),
                        List.of(),
                        List.of(holds),
                        List.of(),
                        Rehearsal.NONE,
                        BridgeCondition.NONE,
                        -1));
    }

    /** Returns the evidence of a mirror that is caught up, with the stored reports. */
    Evidence evidence(Map<String, RpoPolicy.Rule> wanted) {
        return Samples.reported(Samples.caughtUp(), MirrorReports.of(view, MIRROR, wanted));
    }

    List<Finding> findings(Map<String, RpoPolicy.Rule> wanted) {
        return Assessment.of(evidence(wanted), Samples.NOW_MS).findings();
    }
}
