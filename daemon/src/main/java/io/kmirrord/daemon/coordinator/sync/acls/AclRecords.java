// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.acls;

import io.kmirrord.model.codec.RecordSize;
import io.kmirrord.model.view.Acl;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** ACLs as the state topic has them: one record for each resource pattern. Pure. */
final class AclRecords {
    private static final Comparator<Acl> ORDER = Comparator.comparing(Acl::principal)
            .thenComparing(Acl::host)
            .thenComparing(Acl::operation)
            .thenComparing(Acl::permission);

    /** The JSON of an ACL without its principal and host, and that of a delay without its principal. */
    private static final int ACL_BYTES = 80;

    private static final int DELAY_BYTES = 16;
    /** The key of a record without its resource name, and the other components. */
    private static final int OTHER_BYTES = 1_000;

    private AclRecords() {}

    /**
     * Returns the new ACLs that do not fit into the record of their resource pattern, which would fail the write of all records.
     * DENY entries get the room first.
     */
    static List<AclBinding> excess(Set<AclBinding> recorded, Collection<AclBinding> added) {
        Map<ResourcePattern, Long> used = new HashMap<>();
        Set<Map.Entry<ResourcePattern, String>> principals = new HashSet<>();
        List<AclBinding> ordered = new ArrayList<>(recorded);
        AclTexts.sorted(added).stream()
                .filter(acl -> !recorded.contains(acl))
                .sorted(Comparator.comparing(acl -> acl.entry().permissionType() != AclPermissionType.DENY))
                .forEach(ordered::add);
        List<AclBinding> excess = new ArrayList<>();
        for (AclBinding acl : ordered) {
            long principal = RecordSize.bytes(acl.entry().principal());
            long delay =
                    principals.add(Map.entry(acl.pattern(), acl.entry().principal())) ? DELAY_BYTES + principal : 0;
            long bytes = used.merge(
                    acl.pattern(),
                    ACL_BYTES + principal + RecordSize.bytes(acl.entry().host()) + delay,
                    Long::sum);
            if (bytes + OTHER_BYTES + RecordSize.bytes(acl.pattern().name()) > RecordSize.MAX_BYTES
                    && !recorded.contains(acl)) {
                excess.add(acl);
            }
        }
        return excess;
    }

    /**
     * Returns the ACLs in records. ACLs that a later release wrote with values unknown to this one are omitted, so they are never removed.
     */
    static Set<AclBinding> acls(Map<RecordKey.AclSync, RecordValue.AclSync> records) {
        Set<AclBinding> found = new HashSet<>();
        records.forEach((key, value) -> {
            ResourceType type = ResourceType.fromString(key.resourceType());
            PatternType pattern = PatternType.fromString(key.patternType());
            if (type.isUnknown() || !pattern.isSpecific()) {
                return;
            }
            ResourcePattern resource = new ResourcePattern(type, key.resourceName(), pattern);
            value.acls().forEach(acl -> {
                AclOperation operation = AclOperation.fromString(acl.operation());
                AclPermissionType permission = AclPermissionType.fromString(acl.permission());
                if (!operation.isUnknown() && !permission.isUnknown()) {
                    found.add(new AclBinding(
                            resource, new AccessControlEntry(acl.principal(), acl.host(), operation, permission)));
                }
            });
        });
        return found;
    }

    /**
     * Returns the writes that record these ACLs; none if they are already recorded.
     *
     * @param before the current records
     */
    static List<StateRecord> changes(
            String mirror,
            long sinceGeneration,
            Map<RecordKey.AclSync, RecordValue.AclSync> before,
            Set<AclBinding> acls,
            Map<AclBinding, Long> vanished,
            long nowMs) {
        Map<RecordKey.AclSync, Map<String, Long>> delays = new HashMap<>();
        vanished.forEach((acl, sinceMs) -> {
            if (acls.contains(acl)) {
                delays.computeIfAbsent(key(mirror, sinceGeneration, acl), key -> new HashMap<>())
                        .merge(acl.entry().principal(), sinceMs, Math::max);
            }
        });
        Map<RecordKey.AclSync, List<Acl>> wanted = new HashMap<>();
        acls.forEach(acl -> wanted.computeIfAbsent(key(mirror, sinceGeneration, acl), key -> new ArrayList<>())
                .add(new Acl(
                        acl.entry().principal(),
                        acl.entry().host(),
                        acl.entry().operation().name(),
                        acl.entry().permissionType().name())));
        List<StateRecord> records = new ArrayList<>();
        before.keySet().stream()
                .filter(key -> !wanted.containsKey(key))
                .forEach(key -> records.add(new StateRecord(key, null)));
        wanted.forEach((key, list) -> {
            list.sort(ORDER);
            RecordValue.AclSync present = before.get(key);
            Map<String, Long> delayed = delays.getOrDefault(key, Map.of());
            if (present == null
                    || !present.acls().equals(list)
                    || !present.vanishedMs().equals(delayed)) {
                long revision = present == null ? 1 : present.revision() + 1;
                records.add(new StateRecord(key, new RecordValue.AclSync(revision, list, nowMs, delayed)));
            }
        });
        return records;
    }

    private static RecordKey.AclSync key(String mirror, long sinceGeneration, AclBinding acl) {
        return new RecordKey.AclSync(
                mirror,
                sinceGeneration,
                acl.pattern().resourceType().name(),
                acl.pattern().patternType().name(),
                acl.pattern().name());
    }

    /** Returns since when removals are delayed. A principal's ACLs on one resource pattern share a delay. */
    static Map<AclBinding, Long> vanished(Map<RecordKey.AclSync, RecordValue.AclSync> records) {
        Map<AclBinding, Long> vanished = new HashMap<>();
        records.forEach((key, value) -> acls(Map.of(key, value)).forEach(acl -> {
            Long sinceMs = value.vanishedMs().get(acl.entry().principal());
            if (sinceMs != null) {
                vanished.put(acl, sinceMs);
            }
        }));
        return vanished;
    }
}
