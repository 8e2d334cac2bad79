// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.cleanup;

import io.kmirrord.model.view.RecordKey;
import java.util.List;

/** The rule by which a record of the state topic is removed. Each type of key declares one, so that none accumulates unnoticed. */
enum Lifetime {
    /** Never removed: there is one per state topic, or per import. */
    PERMANENT(RecordKey.Magic.class, RecordKey.RestoredFrom.class),
    /** Each node overwrites its own. */
    NODE(RecordKey.Heartbeat.class, RecordKey.RpoReport.class),
    /** Removed when the request, salvage or leader move that it describes ends, which can be after its mirror. */
    SUBJECT(
            RecordKey.Request.class,
            RecordKey.RequestOutcome.class,
            RecordKey.Salvage.class,
            RecordKey.ReplicaOrder.class),
    /** Only the newest revision stays. */
    DEFINITION(RecordKey.Mirror.class),
    /** The newest entries stay, and those that later commands read. */
    HISTORY(RecordKey.Operation.class, RecordKey.OperationOutcome.class),
    /** Maintained by its writer, and removed with its mirror. */
    MIRROR(
            RecordKey.Lineage.class,
            RecordKey.AclSync.class,
            RecordKey.SyncReport.class,
            RecordKey.JournalStart.class,
            RecordKey.RpoPolicy.class,
            RecordKey.RpoProof.class),
    /** Removed with its mirror, or when the mirror forgets its topic. */
    TOPIC(
            RecordKey.OfTopic.class,
            RecordKey.MirrorTopic.class,
            RecordKey.MirrorPartitionState.class,
            RecordKey.Verification.class);

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
    private final List<Class<?>> keys;

    Lifetime(Class<?>... keys) {
        this.keys = List.of(keys);
    }

    boolean covers(Class<?> keyType) {
        return keys.stream().anyMatch(type -> type.isAssignableFrom(keyType));
    }

    static boolean endsWithMirror(RecordKey key) {
        return MIRROR.covers(key.getClass()) || TOPIC.covers(key.getClass());
    }
}
