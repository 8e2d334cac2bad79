// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.access;

import io.kmirrord.statetopic.ApplicationAcls;
import java.util.Collections;
import java.util.HashSet;
import java.util.NavigableSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * The scope of a sync without rules: the ACLs of the mirror topics, and those of their applications' groups and transactional ids.
 * Immutable.
 *
 * @param acls to sync; a pattern that also covers other topics is replaced with the mirror topics' names
 * @param leftOut those that would affect other clients of the destination or the daemons, and have no narrower form
 */
public record FollowedAcls(Set<AclBinding> acls, Set<AclBinding> leftOut) {

    public FollowedAcls {
        acls = Set.copyOf(acls);
        leftOut = Set.copyOf(leftOut);
    }

    /**
     * The cluster that gets the ACLs.
     *
     * @param others its topics that it does not mirror from the source
     * @param allowsEveryone whether a resource without an ACL is open; called only if that matters
     */
    public record Destination(Set<AclBinding> acls, NavigableSet<String> others, BooleanSupplier allowsEveryone) {}

    /**
     * Selects among all ACLs of the source.
     *
     * @param topics those of the mirror
     */
    public static FollowedAcls of(
            ApplicationAcls applications,
            Set<AclBinding> source,
            NavigableSet<String> topics,
            Destination destination) {
        AclIndex present = new AclIndex(destination.acls());
        Set<AclBinding> acls = new HashSet<>();
        Set<AclBinding> leftOut = new HashSet<>();
        for (AclBinding acl :
                applications.among(source, pattern -> !matching(pattern, topics).isEmpty(), Set.of())) {
            ResourcePattern pattern = acl.pattern();
            boolean isTopic = pattern.resourceType() == ResourceType.TOPIC;
            boolean broad = isTopic
                    ? applications.includesOurs(pattern)
                            || !matching(pattern, destination.others()).isEmpty()
                    : (ApplicationAcls.isAllow(acl) && applications.includesOurs(pattern))
                            || (isWildcard(pattern)
                                    && present.covering(pattern).isEmpty()
                                    && destination.allowsEveryone().getAsBoolean());
            // One that exists stays: a topic that is created later must not cost clients their permission.
            if (!broad || destination.acls().contains(acl)) {
                acls.add(acl);
            } else if (canBeNarrowed(acl)) {
                matching(pattern, topics)
                        .forEach(topic -> acls.add(new AclBinding(AclIndex.topic(topic), acl.entry())));
            } else {
                leftOut.add(acl);
            }
        }
        return new FollowedAcls(acls, leftOut);
    }

    /** CREATE is meant for topics that do not exist yet, so no ACL on a mirror topic replaces it. */
    public static boolean canBeNarrowed(AclBinding acl) {
        return acl.pattern().resourceType() == ResourceType.TOPIC && acl.entry().operation() != AclOperation.CREATE;
    }

    private static boolean isWildcard(ResourcePattern pattern) {
        return pattern.patternType() == PatternType.LITERAL && pattern.name().equals(ResourcePattern.WILDCARD_RESOURCE);
    }

    /** Returns the topics that a pattern matches; none for a pattern of another resource type. */
    public static NavigableSet<String> matching(ResourcePattern pattern, NavigableSet<String> topics) {
        String name = pattern.name();
        if (pattern.resourceType() != ResourceType.TOPIC) {
            return Collections.emptyNavigableSet();
        }
        if (pattern.patternType() == PatternType.PREFIXED) {
            return topics.subSet(name, true, name + Character.MAX_VALUE, true);
        }
        return isWildcard(pattern) ? topics : topics.subSet(name, true, name, true);
    }
}
