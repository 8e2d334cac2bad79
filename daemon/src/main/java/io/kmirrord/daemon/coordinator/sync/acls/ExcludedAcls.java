// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.acls;

import io.kmirrord.model.assessment.SyncReason;
import io.kmirrord.model.settings.Names;
import io.kmirrord.model.settings.Printable;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;

/** ACLs that are never synced, whatever the scope says. Pure. */
final class ExcludedAcls {
    private static final Set<ResourceType> SYNCED =
            Set.of(ResourceType.TOPIC, ResourceType.GROUP, ResourceType.TRANSACTIONAL_ID);
    private static final String EVERYONE = "User:*";
    private static final String INTERNAL = "__";

    private ExcludedAcls() {}

    /**
     * Returns why an ACL is blocked; empty if it is not.
     *
     * @param daemons the daemons' permissions on the destination, and their possible principals
     */
    static Optional<SyncReason> of(AclBinding acl, AclSituation situation, DaemonRights daemons) {
        // Unprintable characters would not be read back from the records unchanged.
        if (acl.isUnknown() || !Printable.line(acl.toString()).equals(acl.toString())) {
            return Optional.of(SyncReason.UNSUPPORTED);
        }
        if (!SYNCED.contains(acl.pattern().resourceType())) {
            return Optional.of(SyncReason.RESOURCE_NEVER_SYNCED);
        }
        if (!situation.policy().allows(acl)) {
            return Optional.of(SyncReason.NOT_ALLOWED);
        }
        if (acl.pattern().resourceType() == ResourceType.TOPIC && isInternal(acl, daemons)) {
            return Optional.of(SyncReason.INTERNAL_TOPIC);
        }
        if (isDenyForEveryone(acl)) {
            return Optional.of(SyncReason.DENY_EVERYONE);
        }
        if (daemons.areTakenBy(acl)) {
            return Optional.of(SyncReason.DENY_DAEMONS);
        }
        if (!AclOverlap.isForRange(acl) || (situation.rangesThere() && situation.rangesHere())) {
            return Optional.empty();
        }
        return Optional.of(situation.rangesThere() ? SyncReason.ADDRESS_RANGE : SyncReason.WITHOUT_EFFECT);
    }

    /**
     * Returns whether a mirror may ever have added an ACL. Records claim that it did, but any writer of the state topic can forge that
     * claim for an operator's ACL.
     */
    static boolean canBeAdded(AclBinding acl, AclSituation situation) {
        DaemonRights names = new DaemonRights(situation.ownTopics(), Set.of());
        return SYNCED.contains(acl.pattern().resourceType())
                && situation.policy().allows(acl)
                && !(acl.pattern().resourceType() == ResourceType.TOPIC && isInternal(acl, names))
                && !isDenyForEveryone(acl);
    }

    private static boolean isDenyForEveryone(AclBinding acl) {
        return acl.entry().permissionType() == AclPermissionType.DENY
                && acl.entry().principal().equals(EVERYONE);
    }

    /** A prefix that all internal topics start with applies to them too; {@code *} applies to topics in general. */
    private static boolean isInternal(AclBinding acl, DaemonRights daemons) {
        String name = acl.pattern().name();
        boolean prefix = acl.pattern().patternType() == PatternType.PREFIXED;
        return Names.isInternal(name) || (prefix && INTERNAL.startsWith(name)) || daemons.areNamedBy(acl.pattern());
    }
}
