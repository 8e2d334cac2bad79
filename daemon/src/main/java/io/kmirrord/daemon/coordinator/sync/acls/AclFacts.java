// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.acls;

import io.kmirrord.daemon.coordinator.sync.RemovalDelay;
import io.kmirrord.daemon.coordinator.sync.SyncReports;
import io.kmirrord.model.settings.AclSettings;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.acl.AclBinding;
import org.jspecify.annotations.Nullable;

/**
 * Input of a mirror's ACL sync from the state topic, copied out of the view. Immutable.
 *
 * @param settings null if the mirror's settings cannot be used
 * @param sourceClusterId of the only cluster whose ACLs count, null until a daemon has queried the source
 * @param sinceGeneration of the mirror's definition
 * @param mirroring the desired state of some topic of the mirror is MIRRORING
 * @param records of the ACLs that this mirror added, without those of earlier mirrors of its name
 * @param memory the same, and other mirrors'
 * @param outdated keys of earlier mirrors of its name, which are no longer needed
 * @param reports about ACLs, one of each daemon that ever coordinated the mirror
 */
public record AclFacts(
        @Nullable AclSettings settings,
        @Nullable String sourceClusterId,
        long sinceGeneration,
        boolean mirroring,
        Map<RecordKey.AclSync, RecordValue.AclSync> records,
        AclMemory memory,
        List<RecordKey> outdated,
        Map<RecordKey.SyncReport, RecordValue.SyncReport> reports,
        RemovalDelay delay) {
    static final AclFacts NONE =
            new AclFacts(null, null, 0, false, Map.of(), AclMemory.NONE, List.of(), Map.of(), RemovalDelay.KEEP);

    public AclFacts {
        records = Map.copyOf(records);
        outdated = List.copyOf(outdated);
        reports = Map.copyOf(reports);
    }

    /** Returns whether a sync may change anything: it is enabled, and the source is known and mirrored. */
    boolean syncs() {
        return settings != null && settings.enabled() && mirroring && sourceClusterId != null;
    }

    /** Returns whether a plan made from other facts may be applied: the mirror has not changed since. */
    boolean stillSyncs(AclFacts before) {
        return syncs()
                && before.settings() != null
                && before.settings().equals(settings)
                && before.sinceGeneration() == sinceGeneration;
    }

    /** Returns these facts with the records written since. */
    AclFacts with(List<StateRecord> written) {
        Map<RecordKey.AclSync, RecordValue.AclSync> now = new HashMap<>(records);
        for (StateRecord record : written) {
            if (record.key() instanceof RecordKey.AclSync key) {
                if (record.value() instanceof RecordValue.AclSync value) {
                    now.put(key, value);
                } else {
                    now.remove(key);
                }
            }
        }
        AclMemory others = new AclMemory(AclRecords.acls(now), memory.before(), memory.after());
        return new AclFacts(
                settings, sourceClusterId, sinceGeneration, mirroring, now, others, outdated, reports, delay);
    }

    /** Reads a view, on its thread; empty if the mirror does not exist. */
    static Optional<AclFacts> read(StateView view, String mirror) {
        return view.mirror(mirror).map(definition -> {
            Map<RecordKey.AclSync, RecordValue.AclSync> own = present(view, mirror, definition);
            List<RecordKey> outdated = new ArrayList<>(view.aclSyncs(mirror).keySet());
            outdated.removeIf(key -> ((RecordKey.AclSync) key).sinceGeneration() == definition.sinceGeneration());
            boolean mirroring =
                    view.topics(mirror).values().stream().anyMatch(desired -> desired.state() == Desired.MIRRORING);
            return new AclFacts(
                    MirrorSettings.usable(definition.config())
                            .map(MirrorSettings::acls)
                            .orElse(null),
                    definition.sourceClusterId(),
                    definition.sinceGeneration(),
                    mirroring,
                    own,
                    new AclMemory(
                            AclRecords.acls(own),
                            others(view, name -> name.compareTo(mirror) < 0),
                            others(view, name -> name.compareTo(mirror) > 0)),
                    outdated,
                    SyncReports.of(view, mirror, AclSync.SUBJECT),
                    RemovalDelay.of(definition));
        });
    }

    private static Map<RecordKey.AclSync, RecordValue.AclSync> present(
            StateView view, String mirror, RecordValue.Mirror definition) {
        Map<RecordKey.AclSync, RecordValue.AclSync> records = view.aclSyncs(mirror);
        records.keySet()
                .removeIf(key -> key.sinceGeneration() != definition.sinceGeneration()
                        || key.resourceType().equals(RestrictionRecords.TYPE));
        return records;
    }

    private static Set<AclBinding> others(StateView view, Predicate<String> which) {
        Set<AclBinding> found = new HashSet<>();
        view.mirrors().stream()
                .filter(which)
                .forEach(name -> view.mirror(name)
                        .ifPresent(definition -> found.addAll(AclRecords.acls(present(view, name, definition)))));
        return found;
    }
}
