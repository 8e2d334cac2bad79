// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server.access;

import io.kmirrord.model.settings.Printable;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;

/** Warns about ACLs that were meant for topics, and also grant every mirror. Thread-safe. */
public final class BroadAcls {
    /** A wildcard or a short prefix matches this name, but no ACL that names mirrors does. */
    private static final String BESIDE_MIRRORS = "__mirror_ac";

    private static final String REMEDY = "Narrow it, or deny ALTER on the topic prefix " + Permissions.resource("")
            + " to principals that own no mirror; see docs/operate/admin-api.md";
    private static final int MAX_REMEMBERED = 10_000;

    private final Set<String> checked = ConcurrentHashMap.newKeySet();

    /** Returns a warning for each ACL of that kind that no DENY cancels. */
    static List<String> of(Collection<AclBinding> acls) {
        Set<String> denied = acls.stream()
                .filter(acl -> decides(acl, AclPermissionType.DENY, Permissions.resource(""))
                        && acl.entry().host().equals("*"))
                .map(acl -> acl.entry().principal())
                .collect(Collectors.toSet());
        return acls.stream()
                .filter(acl -> decides(acl, AclPermissionType.ALLOW, BESIDE_MIRRORS))
                .filter(acl -> !denied.contains(acl.entry().principal()) && !denied.contains("User:*"))
                .map(acl -> Printable.line("Warning: the ACL that allows "
                        + acl.entry().principal() + " " + acl.entry().operation()
                        + " on the topic " + (acl.pattern().patternType() == PatternType.PREFIXED ? "prefix '" : "'")
                        + acl.pattern().name() + "' grants every mirror. " + REMEDY))
                .sorted()
                .toList();
    }

    private static boolean decides(AclBinding acl, AclPermissionType type, String prefix) {
        return acl.entry().permissionType() == type
                && (acl.entry().operation() == AclOperation.ALTER || acl.entry().operation() == AclOperation.ALL)
                && (acl.pattern().patternType() == PatternType.PREFIXED
                        ? prefix.startsWith(acl.pattern().name())
                        : acl.pattern().name().equals(ResourcePattern.WILDCARD_RESOURCE));
    }

    /** Tests each principal once, which also works if the server may not list ACLs. Blocks, and fails as {@link Permissions} does. */
    public Optional<String> ofCaller(String principal, Permissions caller) {
        if (caller.isAdministrator() || checked.size() >= MAX_REMEMBERED || checked.contains(principal)) {
            return Optional.empty();
        }
        boolean broad = caller.mayAlter(Set.of(BESIDE_MIRRORS));
        return checked.add(principal) && broad
                ? Optional.of(
                        "warning: an ACL on topic * or a prefix such as _, or allow.everyone.if.no.acl.found, grants "
                                + principal + " mirrors that it does not name. " + REMEDY)
                : Optional.empty();
    }
}
