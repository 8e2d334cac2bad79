// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.acls;

import io.kmirrord.statetopic.access.FollowedAcls;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** The topic permissions of a cluster, to find out whether narrower ACLs replace one that is not synced. Immutable; pure. */
public final class TopicGrants {
    private static final String ANY = "*";

    private final Map<AccessControlEntry, Set<ResourcePattern>> patterns;

    /** @param acls all ACLs of the cluster */
    public TopicGrants(Set<AclBinding> acls) {
        patterns = acls.stream()
                .collect(Collectors.groupingBy(
                        AclBinding::entry, Collectors.mapping(AclBinding::pattern, Collectors.toSet())));
    }

    /** Returns the topics that a pattern matches; none for a pattern of another resource type. */
    public static NavigableSet<String> matching(ResourcePattern pattern, NavigableSet<String> topics) {
        return FollowedAcls.matching(pattern, topics);
    }

    /** Returns the topics for which an ALLOW of another cluster grants more than this cluster does, in order. */
    public NavigableSet<String> lacking(AclBinding allow, NavigableSet<String> topics) {
        AccessControlEntry entry = allow.entry();
        NavigableSet<String> lacking = new TreeSet<>(matching(allow.pattern(), topics));
        for (String host : List.of(entry.host(), ANY)) {
            for (AclOperation operation : List.of(entry.operation(), AclOperation.ALL)) {
                patterns.getOrDefault(
                                new AccessControlEntry(entry.principal(), host, operation, AclPermissionType.ALLOW),
                                Set.of())
                        .forEach(pattern -> matching(pattern, topics).forEach(lacking::remove));
            }
        }
        return lacking;
    }

    /** Returns whether a DENY restricts an ALLOW on one of the topics that the ALLOW matches. */
    public static boolean isLimited(AclBinding allow, String topic, Collection<AclBinding> denies) {
        AclBinding narrow =
                new AclBinding(new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL), allow.entry());
        return denies.stream().anyMatch(deny -> AclOverlap.limits(deny, narrow));
    }
}
