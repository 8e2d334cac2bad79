// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.readiness;

import io.kmirrord.daemon.coordinator.job.DestinationAccess;
import io.kmirrord.daemon.sync.configs.TopicConfigs;
import io.kmirrord.daemon.sync.groups.GroupList;
import io.kmirrord.daemon.sync.groups.GroupOffsets;
import io.kmirrord.daemon.sync.groups.GroupScope;
import io.kmirrord.statemachine.OffsetGaps;
import io.kmirrord.statemachine.assessment.ReadinessItem;
import io.kmirrord.statemachine.assessment.ReadinessItem.Place;
import io.kmirrord.statemachine.assessment.Risk;
import io.kmirrord.statemachine.settings.Precaution;
import io.kmirrord.statetopic.GapConflicts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/** Evaluates whether consumers would skip records. Thread-safe; blocks. */
final class ConsumerRules {
    private static final long SUGGESTED_GAP = 1_000_000_000;

    private final Reads reads;

    private final Reads.Once<ReadinessItem> offsetGap = new Reads.Once<>();

    ConsumerRules(Reads reads) {
        this.reads = reads;
    }

    /** Spark leaves no trace in Kafka, so only the operator's choice makes this item ready. */
    ReadinessItem offsetGap() {
        return offsetGap.get(() -> {
            GroupScope scope = scope();
            if (reads.facts.gap().isPresent()) {
                return ReadinessItem.of(Risk.NONE);
            }
            GroupList listed = reads.source(
                    Reads.Permission.GROUPS, admin -> admin.groups().list(scope));
            Set<String> standalone = new HashSet<>(scope.of(listed));
            standalone.removeAll(listed.joined());
            ReadinessItem found = readers(Risk.REUSED_OFFSETS, standalone);
            return found.risk() == Risk.NONE
                    ? ReadinessItem.of(Risk.EXTERNAL_OFFSETS)
                    : found.resolvedBy(List.of(), Map.of(OffsetGaps.SETTING, Long.toString(SUGGESTED_GAP)));
        });
    }

    /** Includes a gap that this report suggests, so that its side effects are shown together with it. */
    long gap() {
        return reads.facts
                .gap()
                .orElseGet(() -> !Precaution.dismissed(reads.facts.config()).contains(Precaution.OFFSET_GAP)
                                && Reads.optional(this::offsetGap)
                                        .filter(item -> item.risk() == Risk.REUSED_OFFSETS)
                                        .isPresent()
                        ? SUGGESTED_GAP
                        : 0);
    }

    ReadinessItem stateLogs() {
        List<String> found = new ArrayList<>();
        List<String> unread = new ArrayList<>();
        for (String name : new GapConflicts(reads.facts.settings(), gap()).undecided(reads.facts.running())) {
            Optional<Boolean> stateLog = isStateLog(name);
            if (stateLog.isEmpty()) {
                unread.add(name);
            } else if (stateLog.get()) {
                found.add(name);
            }
        }
        return found.isEmpty()
                ? ReadinessItem.ifAny(Risk.DESTINATION_UNREAD, unread, List.of())
                : ReadinessItem.of(Risk.STATE_LOG_WITHOUT_GAP, found, List.of());
    }

    /** Returns whether a running topic looks like a state log; empty if it cannot be read. */
    Optional<Boolean> isStateLog(String name) {
        DestinationAccess.Topic topic = reads.topics().get(name);
        Optional<TopicConfigs> configs = reads.configs(name);
        if (topic == null || configs.isEmpty()) {
            return Optional.empty();
        }
        Map<String, String> effective = new HashMap<>(configs.get().inherited());
        effective.putAll(configs.get().own());
        return Optional.of(GapConflicts.isStateLog(topic.partitions().size(), effective));
    }

    ReadinessItem changelogs() {
        List<String> changelogs = reads.facts.running().stream()
                .filter(topic -> topic.endsWith("-changelog"))
                .toList();
        return ReadinessItem.ifAny(Risk.IDLE_CHANGELOGS, gap() > 0 ? changelogs : List.of(), List.of());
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
