// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.readiness;

import io.kmirrord.daemon.sync.groups.GroupList;
import io.kmirrord.daemon.sync.groups.GroupOffsets;
import io.kmirrord.daemon.sync.groups.GroupScope;
import io.kmirrord.statemachine.assessment.ReadinessItem;
import io.kmirrord.statemachine.assessment.Risk;
import io.kmirrord.statemachine.settings.Names;
import io.kmirrord.statemachine.settings.TopicNames;
import io.kmirrord.statemachine.view.RecordValue;
import io.kmirrord.statemachine.view.StateView;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/** Finds the source topics that the mirror's consumers also read, and that it does not exclude and no mirror has. Thread-safe; blocks. */
record ForgottenTopics(Reads reads) {
    ReadinessItem item() {
        GroupScope scope = new GroupScope(reads.facts.settings().groups());
        GroupList listed =
                reads.source(Reads.Permission.GROUPS, admin -> admin.groups().list(scope));
        GroupOffsets offsets =
                reads.source(Reads.Permission.GROUPS, admin -> admin.groups().offsets(scope.of(listed)));
        Set<String> synced = offsets.in(partition -> reads.facts.running().contains(partition.topic()));
        // Kafka hides the offsets in a topic that the mirror's principal cannot describe, but not the assignments of a
        // classic group.
        Set<String> active = synced.stream()
                .filter(group -> listed.groups().get(group) == GroupList.Kind.ACTIVE)
                .collect(Collectors.toSet());
        Map<String, Set<TopicPartition>> assigned =
                reads.source(Reads.Permission.GROUPS, admin -> admin.groups().assignments(active));
        Predicate<String> covered = reads.destination(
                Reads.Permission.TOPICS, parts -> parts.topic().read(this::covered));
        Set<String> topics = new HashSet<>();
        Set<String> readers = new HashSet<>();
        for (String group : synced) {
            Stream.concat(
                            offsets.offsets().getOrDefault(group, Map.of()).keySet().stream(),
                            assigned.getOrDefault(group, Set.of()).stream())
                    .map(TopicPartition::topic)
                    .distinct()
                    .filter(covered.negate())
                    .forEach(topic -> {
                        topics.add(topic);
                        readers.add("group " + group);
                    });
        }
        if (topics.isEmpty() && !(listed.isComplete() && offsets.failed().isEmpty())) {
            throw listed.problems().isEmpty() && offsets.unreadNow().isEmpty()
                    ? reads.denied(ReadinessItem.Place.SOURCE, Reads.Permission.GROUPS)
                    : reads.failed(ReadinessItem.Place.SOURCE, listed.problems() + " " + offsets.failed());
        }
        return ReadinessItem.ifAny(Risk.FORGOTTEN_TOPICS, topics, readers);
    }

    /** Returns a test of names as this mirror would give them. Other mirrors can have other prefixes, so the source's name connects them. */
    private Predicate<String> covered(StateView view) {
        Optional<String> cluster = view.mirror(reads.calls.mirror()).map(RecordValue.Mirror::sourceClusterId);
        List<Predicate<String>> tests = new ArrayList<>();
        tests.add(name -> Names.isInternal(name) && !Names.isLeftBehind(name));
        for (String mirror : view.mirrors()) {
            view.mirror(mirror)
                    .filter(definition -> cluster.equals(Optional.ofNullable(definition.sourceClusterId())))
                    .ifPresent(definition -> {
                        Set<String> topics = Set.copyOf(view.topics(mirror).keySet());
                        // Another mirror may exclude a topic only because it expects this one to have it.
                        TopicPatterns excluded = TopicPatterns.parse(
                                mirror.equals(reads.calls.mirror()) ? definition.excludes() : List.of());
                        TopicNames names = TopicNames.of(definition.config());
                        tests.add(name -> names.local(name)
                                .filter(local -> topics.contains(local) || excluded.matches(local))
                                .isPresent());
                    });
        }
        TopicNames own = TopicNames.of(reads.facts.config());
        return topic ->
                tests.stream().anyMatch(test -> test.test(own.source(topic).orElse(topic)));
    }
}
