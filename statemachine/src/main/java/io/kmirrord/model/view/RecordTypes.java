// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import static java.util.Map.entry;

import java.util.Map;

/** Maps key types to value types. */
final class RecordTypes {
    private static final Map<Class<? extends RecordKey>, Class<? extends RecordValue>> VALUES = Map.ofEntries(
            entry(RecordKey.Magic.class, RecordValue.Magic.class),
            entry(RecordKey.Mirror.class, RecordValue.Mirror.class),
            entry(RecordKey.MirrorTopic.class, RecordValue.MirrorTopic.class),
            entry(RecordKey.MirrorPartitionState.class, RecordValue.MirrorPartitionState.class),
            entry(RecordKey.Request.class, DaemonRequest.class),
            entry(RecordKey.RequestOutcome.class, RecordValue.Outcome.class),
            entry(RecordKey.Operation.class, RecordValue.Operation.class),
            entry(RecordKey.OperationOutcome.class, RecordValue.Outcome.class),
            entry(RecordKey.RestoredFrom.class, RecordValue.RestoredFrom.class),
            entry(RecordKey.Salvage.class, RecordValue.Salvage.class),
            entry(RecordKey.MarkDelivery.class, MarkDelivery.class),
            entry(RecordKey.Lineage.class, RecordValue.Lineage.class),
            entry(RecordKey.GroupSync.class, RecordValue.GroupSync.class),
            entry(RecordKey.ShareGroupSync.class, RecordValue.GroupSync.class),
            entry(RecordKey.ConfigSync.class, RecordValue.ConfigSync.class),
            entry(RecordKey.AclSync.class, RecordValue.AclSync.class),
            entry(RecordKey.SyncReport.class, RecordValue.SyncReport.class),
            entry(RecordKey.Verification.class, RecordValue.Verification.class),
            entry(RecordKey.Drill.class, RecordValue.Drill.class),
            entry(RecordKey.TombstoneHistory.class, TombstoneHistory.class),
            entry(RecordKey.Takeover.class, Takeover.class),
            entry(RecordKey.DrillEnd.class, DrillEnd.class),
            entry(RecordKey.DrillOffsets.class, DrillOffsets.class),
            entry(RecordKey.RpoLimit.class, RpoLimit.class),
            entry(RecordKey.RpoPolicy.class, RpoPolicy.class),
            entry(RecordKey.TransactionUse.class, TransactionUse.class),
            entry(RecordKey.JournalStart.class, JournalStart.class),
            entry(RecordKey.RpoProof.class, RpoProof.class),
            entry(RecordKey.RpoReport.class, RpoReport.class),
            entry(RecordKey.ReplicaOrder.class, ReplicaOrder.class),
            entry(RecordKey.Heartbeat.class, RecordValue.Heartbeat.class));

    private RecordTypes() {}

    static Class<? extends RecordValue> of(RecordKey key) {
        Class<? extends RecordValue> type = VALUES.get(key.getClass());
        if (type == null) {
            throw new IllegalStateException("no type of values for " + key.getClass());
        }
        return type;
    }
}
