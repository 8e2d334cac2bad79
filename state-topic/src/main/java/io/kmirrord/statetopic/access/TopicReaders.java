// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.access;

import static io.kmirrord.statetopic.access.OwnPrincipals.EVERYONE;
import static io.kmirrord.statetopic.access.OwnPrincipals.covers;

import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;

/**
 * The access to the topic that the records come from. Immutable.
 *
 * @param entries all that apply to the topic
 * @param closed whether the topic is closed to a principal that no entry names
 */
public record TopicReaders(Set<AccessControlEntry> entries, boolean closed) {
    private static final String ANY_HOST = "*";

    public TopicReaders {
        entries = Set.copyOf(entries);
    }

    /**
     * Derives the access from a topic's entries.
     *
     * @param closedWithoutAcl whether the cluster is known to deny access to a resource that has no ACL
     */
    public static TopicReaders of(Set<AccessControlEntry> entries, boolean closedWithoutAcl) {
        return new TopicReaders(
                entries,
                entries.isEmpty()
                        ? closedWithoutAcl
                        : reading(entries, AclPermissionType.ALLOW)
                                .noneMatch(entry -> entry.principal().equals(EVERYONE)
                                        && entry.host().equals(ANY_HOST)));
    }

    static Stream<AccessControlEntry> reading(Set<AccessControlEntry> entries, AclPermissionType type) {
        return entries.stream().filter(entry -> entry.permissionType() == type && covers(entry, AclOperation.READ));
    }

    /** Returns whether some principal cannot read the topic. */
    public boolean isRestricted() {
        return closed || !denies().isEmpty();
    }

    /** Returns whether an entry lets a principal read to whom no entry of this topic allows it. */
    public boolean withholds(AccessControlEntry allow) {
        return closed
                && covers(allow, AclOperation.READ)
                && reading(entries, AclPermissionType.ALLOW)
                        .noneMatch(one -> (one.principal().equals(EVERYONE)
                                        || one.principal().equals(allow.principal()))
                                && (one.host().equals(ANY_HOST) || one.host().equals(allow.host())));
    }

    /** Returns the DENYs of READ. A DENY of WRITE or one for everyone closes a source, and must not close its standby. */
    Set<AccessControlEntry> denies() {
        return reading(entries, AclPermissionType.DENY)
                .filter(entry -> !entry.principal().equals(EVERYONE))
                .map(entry -> with(entry, entry.host(), AclOperation.READ))
                .collect(Collectors.toSet());
    }

    Set<AccessControlEntry> allows() {
        return entries.stream()
                .filter(entry -> entry.permissionType() == AclPermissionType.ALLOW && !entry.isUnknown())
                .collect(Collectors.toSet());
    }

    /** Returns the same without the permissions to change the topic or write to it. */
    TopicReaders readOnly() {
        Set<AccessControlEntry> kept = new HashSet<>(denies());
        for (AclOperation operation : Set.of(AclOperation.READ, AclOperation.DESCRIBE, AclOperation.DESCRIBE_CONFIGS)) {
            allows().stream()
                    .filter(entry -> covers(entry, operation))
                    .forEach(entry -> kept.add(with(entry, entry.host(), operation)));
        }
        return new TopicReaders(kept, closed);
    }

    /**
     * Returns entries that allow no more on a cluster that treats address ranges differently. A release before 4.4 stores a range, but
     * never matches it.
     */
    public static Set<AccessControlEntry> portable(
            Set<AccessControlEntry> entries, boolean rangesOnSource, boolean rangesOnDestination) {
        Set<AccessControlEntry> portable = new HashSet<>();
        for (AccessControlEntry entry : entries) {
            if (!entry.host().contains("/") || (rangesOnSource && rangesOnDestination)) {
                portable.add(entry);
            } else if (rangesOnSource && entry.permissionType() == AclPermissionType.DENY) {
                portable.add(with(entry, ANY_HOST, entry.operation()));
            }
        }
        return portable;
    }

    private static AccessControlEntry with(AccessControlEntry entry, String host, AclOperation operation) {
        return new AccessControlEntry(entry.principal(), host, operation, entry.permissionType());
    }
}
