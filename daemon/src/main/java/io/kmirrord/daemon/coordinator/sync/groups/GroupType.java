// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import io.kmirrord.model.view.Coordinated;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateView;
import java.util.HashMap;
import java.util.Map;

/** The types of groups that are synced. Each is listed, read and written with its own requests, and recorded separately. */
public enum GroupType {
    /** Groups that commit an offset per partition: classic, of the consumer protocol, of Streams. */
    CONSUMER(Coordinated.GROUPS),
    /** Groups with a start offset per partition (KIP-932). */
    SHARE("share-groups");

    private final String subject;

    GroupType(String subject) {
        this.subject = subject;
    }

    /** The subject of reports. */
    public String subject() {
        return subject;
    }

    /** Returns the name of Kafka's tool for groups of this type. */
    public String tool() {
        return this == CONSUMER ? "kafka-consumer-groups.sh" : "kafka-share-groups.sh";
    }

    RecordKey key(String mirror, String topic, long generation) {
        return this == CONSUMER
                ? new RecordKey.GroupSync(mirror, topic, generation)
                : new RecordKey.ShareGroupSync(mirror, topic, generation);
    }

    /** A key of a record of a sync, whatever its type. */
    record Synced(RecordKey key, String topic, long generation) {}

    /** Returns the records of all generations. */
    Map<Synced, RecordValue.GroupSync> recorded(StateView view, String mirror) {
        Map<Synced, RecordValue.GroupSync> recorded = new HashMap<>();
        if (this == CONSUMER) {
            view.groupSyncs(mirror)
                    .forEach((key, value) -> recorded.put(new Synced(key, key.topic(), key.generation()), value));
        } else {
            view.shareGroupSyncs(mirror)
                    .forEach((key, value) -> recorded.put(new Synced(key, key.topic(), key.generation()), value));
        }
        return recorded;
    }
}
