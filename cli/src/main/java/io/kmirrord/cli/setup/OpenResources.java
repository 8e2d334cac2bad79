// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.setup;

import io.kmirrord.model.permission.Grant;
import io.kmirrord.model.permission.Operation;
import io.kmirrord.model.permission.Resource;
import io.kmirrord.model.permission.Scope;
import io.kmirrord.model.permission.Target;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;

/**
 * Finds the grants that are safe under {@code allow.everyone.if.no.acl.found=true}. A resource without any ACL is open to every principal
 * there, including ours, and its first ACL would lock out all others. Immutable.
 *
 * @param closed the patterns that have an ACL, with Kafka's text for each
 * @param own kmirrord's own resources, which no one uses yet
 */
record OpenResources(Map<Resource, String> closed, List<Resource> own) {
    static OpenResources of(ClusterFacts cluster) {
        return of(cluster, Set.of(), cluster.hasStateTopic());
    }

    /** Returns the resources as they are once kmirrord is uninstalled, and its principals have no ACLs. */
    static OpenResources without(ClusterFacts cluster, Set<String> principals) {
        return of(cluster, principals, false);
    }

    private static OpenResources of(ClusterFacts cluster, Set<String> ignored, boolean inUse) {
        Map<Resource, String> closed = new LinkedHashMap<>();
        cluster.acls().orElse(Set.of()).stream()
                .filter(acl -> !ignored.contains(acl.entry().principal()))
                .map(AclBinding::pattern)
                .sorted(Comparator.comparing(ResourcePattern::toString))
                .forEach(pattern -> resource(pattern).ifPresent(resource -> closed.put(resource, pattern.toString())));
        Scope scope = new Scope(cluster.stateTopic(), cluster.progressTopic(), List.of(), List.of(), Set.of());
        return new OpenResources(
                closed,
                Stream.of(Target.STATE_TOPIC, Target.PROGRESS_TOPIC, Target.OWN_TRANSACTIONS, Target.JOURNALS)
                        .filter(_ -> !inUse)
                        .flatMap(target -> scope.resources(target).stream())
                        .toList());
    }

    /** Returns nothing for a type of resource that kmirrord does not use. */
    static Optional<Resource> resource(ResourcePattern pattern) {
        return Stream.of(Resource.Type.values())
                .filter(type -> type.name().equals(pattern.resourceType().name()))
                .map(type -> new Resource(type, pattern.name(), pattern.patternType() == PatternType.PREFIXED))
                .findFirst();
    }

    /** Returns Kafka's text for a pattern whose ACL closes all of a resource. */
    Optional<String> closedBy(Resource resource) {
        if (closed.containsKey(resource)) {
            return Optional.of(closed.get(resource));
        }
        return closed.entrySet().stream()
                .filter(entry -> entry.getKey().covers(resource))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    /** Returns whether an ACL on the resource could lock out a client. */
    boolean isOpen(Resource resource) {
        return !own.contains(resource) && closedBy(resource).isEmpty();
    }

    /** Returns the parts of the grants that lock out no client. All other resources of the grants stay open. */
    List<Grant> safe(List<Grant> grants) {
        List<Grant> safe = new ArrayList<>();
        for (Grant grant : grants) {
            if (isOpen(grant.resource())) {
                // No role needs only DESCRIBE on our own topics, so that is no reason to close one.
                boolean describes = grant.operations().equals(Set.of(Operation.DESCRIBE));
                Stream<Resource> ours = own.stream().filter(part -> part.type() == Resource.Type.TOPIC && !describes);
                Stream.concat(closed.keySet().stream(), ours)
                        .filter(grant.resource()::covers)
                        .forEach(part -> safe.add(new Grant(part, grant.operations())));
            } else {
                safe.add(grant);
            }
        }
        return Grant.least(safe);
    }
}
