// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.readiness;

import io.kmirrord.daemon.sync.acls.AclTexts;
import io.kmirrord.statemachine.assessment.ReadinessItem;
import io.kmirrord.statemachine.assessment.ReadinessItem.Place;
import io.kmirrord.statemachine.assessment.ReadinessItem.Step;
import io.kmirrord.statemachine.assessment.Risk;
import io.kmirrord.statemachine.permission.Feature;
import io.kmirrord.statemachine.permission.Grant;
import io.kmirrord.statemachine.permission.Permission;
import io.kmirrord.statemachine.permission.Resource;
import io.kmirrord.statemachine.permission.Role;
import io.kmirrord.statemachine.permission.Scope;
import io.kmirrord.statemachine.settings.MirrorSettings;
import io.kmirrord.statemachine.settings.OrderSetting;
import io.kmirrord.statetopic.OrderAdvice;
import io.kmirrord.statetopic.TopicOrder;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Evaluates the items that need a consistent failover. Blocks.
 *
 * @param transactional the topics in which this coordinator has seen transactions, because Kafka forgets an idle producer after a day
 */
record ConsistencyRules(Reads reads, Set<String> transactional) {
    /** The destination builds its producer state from the mirrored batches, so the source need not be queried. */
    ReadinessItem transactions() {
        if (isEnabled()) {
            return ReadinessItem.of(Risk.NONE);
        }
        transactional.retainAll(reads.facts.running());
        Set<String> unread = new TreeSet<>(reads.facts.running());
        unread.removeAll(reads.topics().keySet());
        Set<TopicPartition> partitions = reads.topics().values().stream()
                .filter(topic -> !transactional.contains(topic.name()))
                .flatMap(topic -> topic.partitions().stream()
                        .map(partition -> new TopicPartition(topic.name(), partition.number())))
                .collect(Collectors.toSet());
        Map<TopicPartition, Boolean> found = reads.destination(
                Reads.Permission.TOPICS,
                parts -> parts.destination()
                        .transactional(partitions, reads.left().dividedBy(2)));
        for (TopicPartition partition : partitions) {
            Boolean has = found.get(partition);
            if (has == null) {
                unread.add(partition.topic());
            } else if (has) {
                transactional.add(partition.topic());
            }
        }
        return transactional.isEmpty()
                ? ReadinessItem.ifAny(Risk.DESTINATION_UNREAD, unread, List.of())
                : enabling(Risk.TORN_TRANSACTIONS, transactional, Map.of());
    }

    ReadinessItem order() {
        MirrorSettings settings = reads.facts.settings();
        // A topic that is stopped for a drill keeps its place in the order.
        Set<String> topics = new TreeSet<>(reads.facts.running());
        topics.addAll(reads.facts.stopped());
        OrderAdvice advice = new OrderAdvice(reads.calls.mirror(), settings, topics);
        if (settings.order().equals(OrderSetting.NONE)) {
            return advice.suggestedOrder()
                    .map(order -> enabling(Risk.NO_ORDER, advice.recognized(), Map.of(OrderSetting.KEY, order)))
                    .orElse(ReadinessItem.of(Risk.NONE));
        }
        if (!isEnabled()) {
            return enabling(Risk.NO_ORDER, advice.recognized(), Map.of());
        }
        TopicPatterns named = TopicPatterns.parse(settings.order().entries().stream()
                .filter(entry -> !entry.equals(OrderSetting.REST))
                .toList());
        return ReadinessItem.ifAny(
                Risk.ORDER_INCOMPLETE,
                advice.recognized().stream()
                        .filter(topic -> !named.matches(topic))
                        .toList(),
                new TopicOrder(settings.order()).unmatchedBy(topics));
    }

    private boolean isEnabled() {
        return reads.facts.settings().consistentWindowMs() > 0;
    }

    private ReadinessItem enabling(Risk risk, Collection<String> topics, Map<String, String> more) {
        Map<String, String> settings = new HashMap<>(more);
        List<Step> grants = new ArrayList<>();
        if (!isEnabled()) {
            settings.put(MirrorSettings.CONSISTENT, "true");
            grants.addAll(sourceGrants());
            grants.addAll(destinationGrants());
        }
        return ReadinessItem.of(risk, topics, List.of()).resolvedBy(grants, settings);
    }

    private List<Step> sourceGrants() {
        return unlessGranted(Place.SOURCE, Role.MIRROR);
    }

    /** DELETE is added only to group patterns that have an ACL: the first ACL on a resource can lock out other principals. */
    private List<Step> destinationGrants() {
        List<Step> grants = new ArrayList<>(unlessGranted(Place.DESTINATION, Role.DAEMON));
        List<AclBinding> own = ownAcls(Place.DESTINATION);
        for (AclBinding acl : own) {
            if (acl.pattern().resourceType() == ResourceType.GROUP
                    && acl.entry().operation() == AclOperation.READ
                    && own.stream()
                            .noneMatch(other -> other.pattern().equals(acl.pattern())
                                    && other.entry().operation() == AclOperation.DELETE)) {
                grants.add(ToolCommands.grant(
                        Place.DESTINATION,
                        acl.entry().principal(),
                        List.of(Permission.DELETE_GROUPS.on(new Resource(
                                Resource.Type.GROUP,
                                acl.pattern().name(),
                                acl.pattern().patternType() == PatternType.PREFIXED)))));
            }
        }
        return grants;
    }

    private List<Step> unlessGranted(Place place, Role role) {
        List<AclBinding> own = ownAcls(place);
        Scope added = Scope.of(List.of(), List.of(), Set.of(Feature.CONSISTENT_FAILOVER));
        List<Grant> missing = Permission.grants(added, role).stream()
                .filter(grant -> !own.isEmpty()
                        && grant.operations().stream()
                                .anyMatch(operation -> own.stream()
                                        .noneMatch(acl -> acl.pattern()
                                                        .name()
                                                        .equals(grant.resource().name())
                                                && (acl.entry().operation() == AclOperation.ALL
                                                        || acl.entry().operation()
                                                                == AclOperation.valueOf(operation.name())))))
                .toList();
        return missing.isEmpty()
                ? List.of()
                : List.of(ToolCommands.grant(place, own.get(0).entry().principal(), missing));
    }

    /** Returns none if they are unknown. Once the setting is enabled, the source check and the health name a missing permission. */
    private List<AclBinding> ownAcls(Place place) {
        return Reads.optional(() -> {
                    String principal = reads.principal(place).orElse("");
                    return AclTexts.sorted(reads.acls(place).orElse(Set.of()).stream()
                            .filter(acl -> acl.entry().principal().equals(principal)
                                    && acl.entry().permissionType() == AclPermissionType.ALLOW)
                            .toList());
                })
                .orElse(List.of());
    }
}
