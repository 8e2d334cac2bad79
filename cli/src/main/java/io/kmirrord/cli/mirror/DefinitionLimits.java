// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mirror;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.plan.Plan;
import io.kmirrord.cli.base.plan.StateQuota;
import io.kmirrord.model.codec.RecordSize;
import io.kmirrord.model.settings.AclSettings;
import io.kmirrord.model.settings.MirrorSetting;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.Printable;
import io.kmirrord.model.settings.Setting;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Releases;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Bounds the definitions that operators write. A value that is already stored stays valid, and a failover or reversal copies a definition
 * unchecked. Pure.
 */
public final class DefinitionLimits {
    private static final int MAX_KEY = 250;
    private static final int MAX_VALUE = 1_000;
    private static final int MAX_LIST = 100_000;

    /** The size limit of a started definition, which lists its topics twice. The margin is for the source's id and the times. */
    private static final int MAX_BYTES = RecordSize.MAX_BYTES - 1_000;

    private DefinitionLimits() {}

    /**
     * Returns a plan whose definition is within the limits and the mirror's quota.
     *
     * @throws io.kmirrord.cli.base.io.CliException BAD_SETTINGS, STATE_QUOTA
     */
    public static Plan checked(StateView view, Plan plan) {
        for (StateRecord record : plan.records()) {
            if (record.key() instanceof RecordKey.Mirror key && record.value() instanceof RecordValue.Mirror next) {
                check(view, key, next);
            }
        }
        return plan;
    }

    private static void check(StateView view, RecordKey.Mirror key, RecordValue.Mirror next) {
        Optional<RecordValue.Mirror> present = view.mirror(key.mirror());
        Map<String, String> changed = new TreeMap<>(next.config());
        present.ifPresent(stored -> changed.entrySet().removeAll(stored.config().entrySet()));
        requireLengths(key.mirror(), changed);
        requireRelease(view, key.mirror(), next, changed);
        long before = present.map(stored -> bytesOnceStarted(key, stored)).orElse(0L);
        long after = bytesOnceStarted(key, next);
        if (after > MAX_BYTES && after > before) {
            throw CliError.BAD_SETTINGS.withRemedy(
                    "replace lists of names with patterns, or divide the topics among several mirrors",
                    key.mirror(),
                    " its settings, topics and exclude patterns would take " + after + " bytes; accepted: up to "
                            + MAX_BYTES);
        }
        // The removal of an oversized value is the remedy for an exceeded quota.
        if (after > before / 2) {
            StateQuota.of(view, key.mirror(), next.atMs()).require();
        }
    }

    /** A daemon of the previous release stops replicating a mirror whose settings it cannot use. */
    private static void requireRelease(
            StateView view, String mirror, RecordValue.Mirror next, Map<String, String> changed) {
        List<String> older = Releases.componentsBefore(view, Releases.CURRENT, next.atMs());
        boolean withoutRules = MirrorSettings.usable(next.config())
                .filter(settings ->
                        settings.acls().enabled() && settings.acls().includes().isEmpty())
                .isPresent();
        if (!older.isEmpty() && (withoutRules || changed.containsKey(AclSettings.WIDER_ACCESS))) {
            throw CliError.BAD_SETTINGS.withRemedy(
                    "finish the upgrade, then retry",
                    mirror,
                    " " + (withoutRules ? "acls.sync.enabled without acls.include" : AclSettings.WIDER_ACCESS)
                            + " needs release " + Releases.CURRENT + ", but the cluster has " + older.getFirst());
        }
    }

    /** Throws BAD_SETTINGS if a key or value is too long. */
    public static void requireLengths(String mirror, Map<String, String> settings) {
        settings.forEach((key, value) -> {
            requireLength(mirror, "the key " + Printable.shortLine(key), key, MAX_KEY);
            requireLength(
                    mirror, key, value, MirrorSetting.TABLE.hasForm(key, Setting.Form.LIST) ? MAX_LIST : MAX_VALUE);
        });
    }

    private static void requireLength(String mirror, String name, String text, int limit) {
        if (text.length() > limit) {
            throw CliError.BAD_SETTINGS.with(
                    mirror, " " + name + " has " + text.length() + " characters; accepted: up to " + limit);
        }
    }

    private static long bytesOnceStarted(RecordKey.Mirror key, RecordValue.Mirror definition) {
        return RecordSize.of(new StateRecord(
                key,
                new RecordValue.Mirror(
                        definition.config(), definition.includes(), definition.excludes(), "", 0, false, 0)));
    }
}
