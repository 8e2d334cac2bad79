// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.access;

import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** The ACLs of a cluster, by the resources to which they apply. Immutable. */
public final class AclIndex {
    private final Map<ResourcePattern, Set<AccessControlEntry>> entries;

    public AclIndex(Collection<AclBinding> acls) {
        entries = acls.stream()
                .collect(Collectors.groupingBy(
                        AclBinding::pattern, Collectors.mapping(AclBinding::entry, Collectors.toSet())));
    }

    /** Returns the pattern of one topic. */
    public static ResourcePattern topic(String name) {
        return new ResourcePattern(ResourceType.TOPIC, name, PatternType.LITERAL);
    }

    /** Returns the entries that apply to every resource of a pattern. Kafka treats a resource without any as having no ACL. */
    public Set<AccessControlEntry> covering(ResourcePattern pattern) {
        Set<AccessControlEntry> found = naming(pattern);
        found.addAll(on(pattern.resourceType(), ResourcePattern.WILDCARD_RESOURCE, PatternType.LITERAL));
        return found;
    }

    /** As {@link #covering}, without the entries for all resources of the type. */
    Set<AccessControlEntry> naming(ResourcePattern pattern) {
        Set<AccessControlEntry> found = new HashSet<>(entries.getOrDefault(pattern, Set.of()));
        for (int end = 1; end <= pattern.name().length(); end++) {
            found.addAll(on(pattern.resourceType(), pattern.name().substring(0, end), PatternType.PREFIXED));
        }
        return found;
    }

    private Set<AccessControlEntry> on(ResourceType type, String name, PatternType kind) {
        return entries.getOrDefault(new ResourcePattern(type, name, kind), Set.of());
    }
}
