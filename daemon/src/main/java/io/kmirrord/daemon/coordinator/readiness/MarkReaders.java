// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.readiness;

import io.kmirrord.daemon.sync.groups.GroupList;
import io.kmirrord.daemon.sync.groups.GroupMember;
import io.kmirrord.daemon.sync.groups.GroupOffsets;
import io.kmirrord.daemon.sync.groups.GroupScope;
import io.kmirrord.statemachine.assessment.ReadinessItem;
import io.kmirrord.statemachine.assessment.ReadinessItem.Place;
import io.kmirrord.statemachine.assessment.Risk;
import io.kmirrord.statemachine.settings.Commands;
import io.kmirrord.statemachine.settings.MarkSettings;
import io.kmirrord.statetopic.GapConflicts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/** Finds the consumers that deliver control records, and therefore the mark, to their applications. Thread-safe; blocks. */
record MarkReaders(Reads reads, ConsumerRules consumers) {
    /** By library, its default client id. kafka-python skips control batches since 2.0.6; kafka-go 0.4.50 does not. */
    private static final Map<String, Pattern> CLIENT_IDS = Map.of(
            "kafka-go", Pattern.compile(".* \\(github\\.com/segmentio/kafka-go\\)"),
            "kafka-python", Pattern.compile("kafka-python-([01]\\.[0-9]+\\.[0-9]+|2\\.0\\.[0-5])([^0-9].*)?"));

    /** Keeps the outcome small. For more topics, the operator needs patterns. */
    private static final int MOST_CHARACTERS = 25_000;

    ReadinessItem item() {
        GroupScope scope = new GroupScope(reads.facts.settings().groups());
        GroupList listed =
                reads.source(Reads.Permission.GROUPS, admin -> admin.groups().list(scope));
        // Sources before 2.6 do not list whether a group has members.
        Set<String> groups = new HashSet<>(scope.of(listed));
        groups.removeIf(group -> listed.groups().get(group) != GroupList.Kind.ACTIVE
                && !listed.joined().contains(group));
        Map<String, List<GroupMember>> members =
                reads.source(Reads.Permission.GROUPS, admin -> admin.groups().members(groups));
        Map<String, String> libraries = new HashMap<>();
        members.forEach((group, all) -> library(all).ifPresent(library -> libraries.put(group, library)));
        // Offsets show a group's topics during a rebalance too, and whether a group was left out for lack of a
        // permission.
        Set<String> suspects = groups.stream()
                .filter(group -> libraries.containsKey(group) || !members.containsKey(group))
                .collect(Collectors.toSet());
        GroupOffsets offsets =
                reads.source(Reads.Permission.GROUPS, admin -> admin.groups().offsets(suspects));
        Set<String> topics = new TreeSet<>();
        Set<String> readers = new HashSet<>();
        libraries.forEach((group, library) -> {
            List<String> read = marked(Stream.concat(
                    members.getOrDefault(group, List.of()).stream().flatMap(member -> member.assigned().stream()),
                    offsets.offsets().getOrDefault(group, Map.of()).keySet().stream()));
            if (!read.isEmpty()) {
                topics.addAll(read);
                readers.add(library + " in group " + group);
            }
        });
        if (topics.isEmpty() && !(listed.isComplete() && offsets.failed().isEmpty())) {
            throw listed.problems().isEmpty() && offsets.unreadNow().isEmpty()
                    ? reads.denied(Place.SOURCE, Reads.Permission.GROUPS)
                    : reads.failed(Place.SOURCE, listed.problems() + " " + offsets.failed());
        }
        return topics.isEmpty() ? ReadinessItem.of(Risk.NONE) : open(topics, readers);
    }

    private static Optional<String> library(List<GroupMember> members) {
        return CLIENT_IDS.entrySet().stream()
                .filter(library -> members.stream()
                        .anyMatch(member ->
                                library.getValue().matcher(member.clientId()).matches()))
                .map(Map.Entry::getKey)
                .sorted()
                .findFirst();
    }

    /** Returns the running topics of these partitions in which a stop would write the mark. */
    private List<String> marked(Stream<TopicPartition> partitions) {
        Set<String> topics = partitions
                .map(TopicPartition::topic)
                .filter(reads.facts.running()::contains)
                .collect(Collectors.toSet());
        boolean omitsStateLogs = reads.facts.settings().marks().stateLogs();
        return GapConflicts.notListed(reads.facts.settings(), topics).stream()
                .filter(topic -> !(omitsStateLogs && consumers.isStateLog(topic).orElse(false)))
                .toList();
    }

    private ReadinessItem open(Set<String> topics, Set<String> readers) {
        List<String> entries = new ArrayList<>(reads.facts.settings().marks().topics());
        entries.addAll(topics);
        String value = String.join(",", entries);
        // A topic without the mark gets no offset gap, so the operator must choose between them.
        boolean losesGap = consumers.gap() > 0;
        ReadinessItem item =
                ReadinessItem.of(losesGap ? Risk.MARK_DELIVERED_WITH_GAP : Risk.MARK_DELIVERED, topics, readers);
        if (value.length() > MOST_CHARACTERS) {
            return item;
        }
        String command = "mirrorctl config " + reads.calls.mirror() + " --set "
                + Commands.word(MarkSettings.TOPICS + "=" + value);
        return losesGap
                ? item.resolvedBy(List.of(new ReadinessItem.Step(Place.DESTINATION, command)), Map.of())
                : item.resolvedBy(List.of(), Map.of(MarkSettings.TOPICS, value));
    }
}
