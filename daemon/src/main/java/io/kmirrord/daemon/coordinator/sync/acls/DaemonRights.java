// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.acls;

import java.util.EnumSet;
import java.util.HashSet;
import java.util.Set;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;

/**
 * The permissions that daemons need on the destination, and the principals that have them. A daemon cannot query its own principal, so any
 * principal to which operators granted permissions that only daemons and operators need counts as a daemon. A DENY that locked a daemon out
 * of the state topic could never be undone by a sync, which must write to that topic first. Immutable; pure.
 *
 * @param topics names of the state topic and related topics
 * @param principals that may be daemons, with {@code User:*} if any principal may be one
 */
record DaemonRights(Set<String> topics, Set<String> principals) {
    private static final String ANY = "*";
    private static final String EVERYONE = "User:*";
    /** The prefix of the daemons' transactional ids. The name of the state topic follows it. */
    private static final String TRANSACTIONS = "kmirrord-";

    private static final Set<AclOperation> ON_TOPICS = EnumSet.of(AclOperation.ALL, AclOperation.WRITE);
    private static final Set<AclOperation> ON_CLUSTER =
            EnumSet.of(AclOperation.ALL, AclOperation.ALTER, AclOperation.ALTER_CONFIGS, AclOperation.CLUSTER_ACTION);

    DaemonRights {
        topics = Set.copyOf(topics);
        principals = Set.copyOf(principals);
    }

    /**
     * @param here all ACLs of the destination
     * @param added the ACLs that mirrors have added, which do not identify a daemon
     */
    static DaemonRights of(Set<AclBinding> here, AclMemory added, Set<String> topics) {
        Set<String> principals = new HashSet<>();
        for (AclBinding acl : here) {
            if (acl.entry().permissionType() == AclPermissionType.ALLOW
                    && !added.own().contains(acl)
                    && !added.isOthers(acl)
                    && isNeeded(acl, topics)) {
                principals.add(acl.entry().principal());
            }
        }
        return new DaemonRights(topics, principals);
    }

    private static boolean isNeeded(AclBinding acl, Set<String> topics) {
        AclOperation operation = acl.entry().operation();
        return switch (acl.pattern().resourceType()) {
            case TOPIC -> ON_TOPICS.contains(operation) && (isAll(acl.pattern()) || names(acl.pattern(), topics));
            case CLUSTER -> ON_CLUSTER.contains(operation);
            default -> false;
        };
    }

    /**
     * Returns whether an ACL may deny a permission that a daemon needs. Hosts and operations are ignored: the sync does not know the
     * daemons' hosts, and daemons need nearly all operations.
     */
    boolean areTakenBy(AclBinding acl) {
        return acl.entry().permissionType() == AclPermissionType.DENY
                && (principals.contains(EVERYONE)
                        || principals.contains(acl.entry().principal()))
                && reaches(acl.pattern());
    }

    /**
     * Daemons commit offsets for the source's groups, so a pattern for all groups affects their permissions, but one for specific groups
     * does not.
     */
    private boolean reaches(ResourcePattern pattern) {
        return switch (pattern.resourceType()) {
            case TOPIC -> isAll(pattern) || areNamedBy(pattern);
            case TRANSACTIONAL_ID -> reachesTransactions(pattern);
            case GROUP -> isAll(pattern);
            default -> false;
        };
    }

    /** Returns whether a topic pattern matches one of the daemons' own topics, by name or prefix. */
    boolean areNamedBy(ResourcePattern pattern) {
        return names(pattern, topics);
    }

    private static boolean names(ResourcePattern pattern, Set<String> topics) {
        return pattern.patternType() == PatternType.PREFIXED
                ? topics.stream().anyMatch(topic -> topic.startsWith(pattern.name()))
                : topics.contains(pattern.name());
    }

    private boolean reachesTransactions(ResourcePattern pattern) {
        String name = pattern.name();
        return isAll(pattern)
                || topics.stream()
                        .map(topic -> TRANSACTIONS + topic)
                        .anyMatch(own -> name.startsWith(own)
                                || (pattern.patternType() == PatternType.PREFIXED && own.startsWith(name)));
    }

    private static boolean isAll(ResourcePattern pattern) {
        return pattern.patternType() == PatternType.LITERAL && pattern.name().equals(ANY);
    }
}
