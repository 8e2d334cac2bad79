// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.acls;

import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.resource.ResourceType;

/**
 * The ACLs that a mirror has copied to restrict its topics. They are stored like those of the sync, under a resource type of their own,
 * so that neither removes the other's. Immutable.
 */
public record RestrictionRecords(
        String mirror, long sinceGeneration, Map<RecordKey.AclSync, RecordValue.AclSync> records) {
    static final String TYPE = "RESTRICTED_TOPIC";

    /** Reads a view, on its thread. */
    public static RestrictionRecords read(StateView view, String mirror, long sinceGeneration) {
        Map<RecordKey.AclSync, RecordValue.AclSync> records = new HashMap<>();
        view.aclSyncs(mirror).forEach((key, value) -> {
            if (key.resourceType().equals(TYPE) && key.sinceGeneration() == sinceGeneration) {
                records.put(as(key, ResourceType.TOPIC.name()), value);
            }
        });
        return new RestrictionRecords(mirror, sinceGeneration, Map.copyOf(records));
    }

    private static RecordKey.AclSync as(RecordKey.AclSync key, String type) {
        return new RecordKey.AclSync(key.mirror(), key.sinceGeneration(), type, key.patternType(), key.resourceName());
    }

    public Set<AclBinding> acls() {
        return AclRecords.acls(records);
    }

    /** Returns the writes that record exactly these ACLs, as far as they fit. */
    public List<StateRecord> changes(Set<AclBinding> acls, long nowMs) {
        Set<AclBinding> fitting = new HashSet<>(acls);
        AclRecords.excess(Set.of(), acls).forEach(fitting::remove);
        return AclRecords.changes(mirror, sinceGeneration, records, fitting, Map.of(), nowMs).stream()
                .map(record -> new StateRecord(as((RecordKey.AclSync) record.key(), TYPE), record.value()))
                .toList();
    }
}
