// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.settings;

import java.util.List;

/**
 * Settings of the group sync: groups and interval (KIP-1279 "groups.include"). Immutable.
 *
 * @param includes group ids and RE2 patterns of whole ids
 * @param excludes in the same form; they take precedence
 * @param intervalMs between two rounds
 * @param configs group configs are synced too
 */
public record GroupSettings(List<String> includes, List<String> excludes, long intervalMs, boolean configs) {
    public GroupSettings {
        includes = List.copyOf(includes);
        excludes = List.copyOf(excludes);
    }

    static GroupSettings from(SettingsReader reader) {
        return new GroupSettings(
                reader.get(MirrorSetting.GROUPS_INCLUDE),
                reader.get(MirrorSetting.GROUPS_EXCLUDE),
                reader.get(MirrorSetting.GROUPS_INTERVAL),
                reader.get(MirrorSetting.GROUPS_CONFIGS));
    }
}
