// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.settings;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Settings of the ACL sync: scope and interval (KIP-1279 8.7). Immutable.
 *
 * @param includes the declared scope; empty for the ACLs of the mirror's applications
 * @param excludes in the same form; they take precedence
 * @param intervalMs between two rounds
 */
public record AclSettings(
        boolean enabled, List<AclRule> includes, List<AclRule> excludes, long intervalMs, Writes writes) {
    public static final String WRITE_SCOPE = "acls.write.scope";
    public static final String WIDER_ACCESS = "acls.wider.access.accepted";

    /** The exclusions that {@code migrate-mm2} generated before 0.7.0, which keep every producer out after a failover. */
    private static final List<AclRule> MIGRATION_EXCLUDES = AclRule.list("topic;*;WRITE;ALLOW;*,topic;*;ALL;ALLOW;*");

    /** The rules that select every ACL that can be synced. */
    public static final String ALL = "topic;*;*;*;*,group;*;*;*;*,transactional-id;*;*;*;*";

    /** The topics that a synced WRITE or ALL permission may cover. */
    public enum Writes {
        ALL,
        MIRRORED
    }

    public AclSettings {
        includes = List.copyOf(includes);
        excludes = List.copyOf(excludes);
    }

    /** Creates settings that sync every selected write permission. */
    public AclSettings(boolean enabled, List<AclRule> includes, List<AclRule> excludes, long intervalMs) {
        this(enabled, includes, excludes, intervalMs, Writes.ALL);
    }

    /** Returns these settings as {@code migrate-mm2} generates them today, if they have the exclusions of its earlier releases. */
    public Optional<AclSettings> withoutMigrationExcludes() {
        List<AclRule> rest = excludes.stream()
                .filter(rule -> !MIGRATION_EXCLUDES.contains(rule))
                .toList();
        return excludes.containsAll(MIGRATION_EXCLUDES)
                ? Optional.of(new AclSettings(enabled, includes, rest, intervalMs, Writes.MIRRORED))
                : Optional.empty();
    }

    /** Returns whether the sync selects the ACLs itself, because no rule does. */
    public boolean followsApplications() {
        return enabled && includes.isEmpty();
    }

    /** Returns these settings, with a scope of all syncable ACLs if none is declared. */
    public AclSettings declaredOrAll() {
        return includes.isEmpty() ? new AclSettings(enabled, AclRule.list(ALL), excludes, intervalMs, writes) : this;
    }

    /** Returns whether the operator has accepted that the destination is more open than the source. */
    public static boolean acceptsWiderAccess(Map<String, String> config) {
        return new SettingsReader(config).get(MirrorSetting.ACLS_WIDER_ACCESS);
    }

    static AclSettings from(SettingsReader reader) {
        reader.get(MirrorSetting.ACLS_WIDER_ACCESS);
        return new AclSettings(
                reader.get(MirrorSetting.ACLS_ENABLED),
                reader.get(MirrorSetting.ACLS_INCLUDE),
                reader.get(MirrorSetting.ACLS_EXCLUDE),
                reader.get(MirrorSetting.ACLS_INTERVAL),
                reader.get(MirrorSetting.ACLS_WRITE_SCOPE));
    }
}
