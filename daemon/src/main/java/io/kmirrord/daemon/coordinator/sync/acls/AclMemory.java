// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.acls;

import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AclBinding;

/**
 * ACLs that mirrors added on the destination. Immutable.
 *
 * @param own of this mirror
 * @param before of mirrors whose names sort before its name
 * @param after of mirrors whose names sort after it
 */
public record AclMemory(Set<AclBinding> own, Set<AclBinding> before, Set<AclBinding> after) {
    static final AclMemory NONE = new AclMemory(Set.of(), Set.of(), Set.of());

    public AclMemory {
        own = Set.copyOf(own);
        before = Set.copyOf(before);
        after = Set.copyOf(after);
    }

    /** Returns the ACLs that match a condition. */
    AclMemory only(Predicate<AclBinding> condition) {
        return new AclMemory(only(own, condition), only(before, condition), only(after, condition));
    }

    private static Set<AclBinding> only(Set<AclBinding> acls, Predicate<AclBinding> condition) {
        return acls.stream().filter(condition).collect(Collectors.toUnmodifiableSet());
    }

    /** Returns whether some other mirror has an ACL. */
    boolean isOthers(AclBinding acl) {
        return before.contains(acl) || after.contains(acl);
    }
}
