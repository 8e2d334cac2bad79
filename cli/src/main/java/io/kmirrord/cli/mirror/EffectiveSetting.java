// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mirror;

import io.kmirrord.model.settings.MirrorSetting;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.Setting;
import io.kmirrord.model.view.Editions;
import io.kmirrord.model.view.RecordValue;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The value that a setting has for one mirror. Immutable.
 *
 * @param value as {@code --set} takes it; empty if the setting is unset and no value has the same effect
 */
public record EffectiveSetting(String key, String value, Origin origin) {
    private static final String REPLICATION_FACTOR = "replication.factor";

    /** The reason for a value. */
    public enum Origin {
        SET,
        DEFAULT,
        /** The default of the earlier release that created the mirror. */
        OLDER_DEFAULT
    }

    /** Returns all settings, sorted by key. The values are not parsed, so that invalid and unknown ones are shown too. */
    static List<EffectiveSetting> of(RecordValue.Mirror mirror) {
        Map<String, EffectiveSetting> settings = new TreeMap<>();
        for (Setting<?> row : MirrorSetting.TABLE.rows()) {
            if (!row.key().endsWith("KEY")) {
                settings.put(row.key(), byDefault(row, mirror));
            }
        }
        mirror.config().forEach((key, value) -> settings.put(key, new EffectiveSetting(key, value, Origin.SET)));
        return List.copyOf(settings.values());
    }

    private static EffectiveSetting byDefault(Setting<?> row, RecordValue.Mirror mirror) {
        if (row.key().equals(MirrorSettings.FETCH_INTERVAL) && mirror.edition() <= Editions.WITHOUT_ROUNDS) {
            return new EffectiveSetting(row.key(), "0", Origin.OLDER_DEFAULT);
        }
        if (row.key().equals(REPLICATION_FACTOR)) {
            return Editions.followsReplicationFactor(mirror)
                    ? new EffectiveSetting(row.key(), "", Origin.DEFAULT)
                    : new EffectiveSetting(row.key(), row.byDefault(), Origin.OLDER_DEFAULT);
        }
        return new EffectiveSetting(row.key(), row.byDefault(), Origin.DEFAULT);
    }
}
