// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.access;

import io.kmirrord.model.permission.Feature;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.permission.Role;
import io.kmirrord.model.permission.Target;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.ResourcePattern;

/**
 * The principals that have one of kmirrord's roles on a cluster, and that the first ACL on a resource must not lock out. Their ACLs on
 * kmirrord's own topics show the role. Immutable.
 *
 * @param roles by principal; operators count as viewers, because they need the same on other resources
 */
public record OwnPrincipals(Map<String, Role> roles) {
    static final String EVERYONE = "User:*";

    public OwnPrincipals {
        roles = Map.copyOf(roles);
    }

    /**
     * Derives the roles. If everyone can use the state topic, everyone is a viewer, and so can read no records.
     *
     * @param daemon the principal of this daemon, which needs no ACL on a cluster that allows everyone; empty if it is unknown
     */
    public static OwnPrincipals of(AclIndex acls, String stateTopic, String progressTopic, String daemon) {
        Set<AccessControlEntry> state = acls.naming(AclIndex.topic(stateTopic));
        Set<AccessControlEntry> progress = acls.naming(AclIndex.topic(progressTopic));
        Set<String> viewers = allowed(progress, AclOperation.READ);
        Set<String> writers = allowed(state, AclOperation.WRITE);
        Map<String, Role> roles = new TreeMap<>();
        for (String principal : allowed(state, AclOperation.READ)) {
            boolean views = progress.isEmpty() || viewers.contains(principal) || viewers.contains(EVERYONE);
            roles.put(principal, views ? Role.VIEWER : writers.contains(principal) ? Role.RECOVERY : Role.MIRROR);
        }
        allowed(progress, AclOperation.WRITE).forEach(principal -> roles.put(principal, Role.DAEMON));
        if (state.isEmpty() || roles.containsKey(EVERYONE)) {
            roles.put(EVERYONE, Role.VIEWER);
        }
        if (!daemon.isEmpty()) {
            roles.put(daemon, Role.DAEMON);
        }
        return new OwnPrincipals(roles);
    }

    private static Set<String> allowed(Set<AccessControlEntry> entries, AclOperation operation) {
        return entries.stream()
                .filter(entry -> entry.permissionType() == AclPermissionType.ALLOW && covers(entry, operation))
                .map(AccessControlEntry::principal)
                .collect(Collectors.toSet());
    }

    static boolean covers(AccessControlEntry entry, AclOperation operation) {
        return entry.operation() == operation || entry.operation() == AclOperation.ALL;
    }

    /** Returns whether a principal's role must read the mirror topics. */
    boolean reads(String principal) {
        return roles.getOrDefault(principal, Role.VIEWER) != Role.VIEWER;
    }

    /** Returns the entries that the roles need on the resources of some targets. */
    public Set<AccessControlEntry> entries(Target... targets) {
        Set<AccessControlEntry> entries = new HashSet<>();
        roles.forEach((principal, role) ->
                Stream.of(targets).forEach(target -> entries.addAll(entries(principal, role, target))));
        return entries;
    }

    /**
     * Returns the ACLs that keep the roles working when a pattern gets its first ACL.
     *
     * @param includesOurs whether the pattern also covers kmirrord's own topics or transactional ids
     */
    public List<AclBinding> on(ResourcePattern pattern, boolean includesOurs) {
        Set<AccessControlEntry> entries = switch (pattern.resourceType()) {
            case TOPIC -> entries(Target.TOPICS);
            case GROUP -> entries(Target.GROUPS, Target.ALL_GROUPS);
            default -> entries(Target.ALL_TRANSACTIONS);
        };
        roles.forEach((principal, role) -> {
            if (includesOurs && role == Role.DAEMON) {
                entries.add(allow(principal, AclOperation.ALL));
            }
        });
        return entries.stream().map(entry -> new AclBinding(pattern, entry)).toList();
    }

    /** Only the daemons keep what they need on demand, because no operator is present to grant it. */
    static Set<AccessControlEntry> entries(String principal, Role role, Target target) {
        Set<Role> acting = role == Role.VIEWER ? Set.of(Role.VIEWER, Role.OPERATOR) : Set.of(role);
        return Stream.of(Permission.values())
                .filter(permission -> permission.target() == target)
                .filter(permission -> permission.uses().stream()
                        .anyMatch(use -> acting.contains(use.role())
                                && (role == Role.DAEMON || use.feature() != Feature.ON_DEMAND)))
                .map(permission -> allow(
                        principal, AclOperation.valueOf(permission.operation().name())))
                .collect(Collectors.toSet());
    }

    static AccessControlEntry allow(String principal, AclOperation operation) {
        return new AccessControlEntry(principal, "*", operation, AclPermissionType.ALLOW);
    }
}
