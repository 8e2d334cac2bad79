// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.readiness;

import io.kmirrord.daemon.sync.groups.GroupList;
import io.kmirrord.daemon.sync.groups.GroupOffsets;
import io.kmirrord.daemon.sync.groups.GroupScope;
import io.kmirrord.statemachine.assessment.ReadinessItem;
import io.kmirrord.statemachine.assessment.ReadinessItem.Place;
import io.kmirrord.statemachine.assessment.Risk;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/** Evaluates whether consumers would skip records. Thread-safe; blocks. */
final class ConsumerRules {
    private final Reads reads;

    ConsumerRules(Reads reads) {
        this.reads = reads;
    }

    ReadinessItem groups() {
        GroupScope scope = scope();
        GroupList local = reads.destination(
                Reads.Permission.GROUPS, parts -> parts.groups().list(scope));
        Set<String> active = new HashSet<>(scope.of(local));
        active.removeIf(group -> local.groups().get(group) != GroupList.Kind.ACTIVE);
        ReadinessItem found = readers(Risk.GROUP_ON_BOTH, active);
        if (found.risk() == Risk.NONE && !local.isComplete()) {
            throw local.problems().isEmpty()
                    ? reads.denied(Place.DESTINATION, Reads.Permission.GROUPS)
                    : reads.failed(Place.DESTINATION, local.problems().toString());
        }
        return found;
    }

    /** Returns the risk for those of the groups that have offsets in the mirror's topics on the source. */
    private ReadinessItem readers(Risk risk, Set<String> groups) {
        if (groups.isEmpty()) {
            return ReadinessItem.of(Risk.NONE);
        }
        GroupOffsets offsets =
                reads.source(Reads.Permission.GROUPS, admin -> admin.groups().offsets(groups));
        Set<String> topics = offsets.offsets().values().stream()
                .flatMap(committed -> committed.keySet().stream())
                .map(TopicPartition::topic)
                .filter(reads.facts.running()::contains)
                .collect(Collectors.toSet());
        if (topics.isEmpty() && !offsets.failed().isEmpty()) {
            throw offsets.denied().isEmpty()
                    ? reads.failed(Place.SOURCE, offsets.failed().toString())
                    : reads.denied(Place.SOURCE, Reads.Permission.GROUPS);
        }
        return ReadinessItem.ifAny(
                risk,
                topics,
                offsets.in(partition -> topics.contains(partition.topic())).stream()
                        .map(group -> "group " + group)
                        .toList());
    }

    private GroupScope scope() {
        return new GroupScope(reads.facts.settings().groups());
    }
}
