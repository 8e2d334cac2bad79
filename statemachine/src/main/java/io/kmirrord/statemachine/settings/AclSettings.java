// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine.settings;

import java.util.List;

/**
 * Settings of the ACL sync: scope and interval (KIP-1279 8.7). Immutable.
 *
 * @param includes the declared scope, not empty if the sync is enabled
 * @param excludes in the same form; they take precedence
 * @param intervalMs between two rounds
 */
public record AclSettings(boolean enabled, List<AclRule> includes, List<AclRule> excludes, long intervalMs) {
    private static final String ALL = "topic;*;*;*;*,group;*;*;*;*,transactional-id;*;*;*;*";

    public AclSettings {
        includes = List.copyOf(includes);
        excludes = List.copyOf(excludes);
    }

    /** Returns these settings, with a scope of all syncable ACLs if none is declared. */
    public AclSettings declaredOrAll() {
        return includes.isEmpty() ? new AclSettings(enabled, AclRule.list(ALL), excludes, intervalMs) : this;
    }

    static AclSettings from(SettingsReader reader) {
        boolean enabled = reader.get(MirrorSetting.ACLS_ENABLED);
        if (enabled) {
            // It has no default: the operator declares the scope.
            reader.require(MirrorSetting.ACLS_INCLUDE);
        }
        return new AclSettings(
                enabled,
                reader.get(MirrorSetting.ACLS_INCLUDE),
                reader.get(MirrorSetting.ACLS_EXCLUDE),
                reader.get(MirrorSetting.ACLS_INTERVAL));
    }
}
