// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.readiness;

import io.kmirrord.daemon.coordinator.sync.groups.GroupList;
import io.kmirrord.daemon.coordinator.sync.groups.GroupOffsets;
import io.kmirrord.daemon.coordinator.sync.groups.GroupScope;
import io.kmirrord.model.assessment.ReadinessItem;
import io.kmirrord.model.assessment.ReadinessItem.Place;
import io.kmirrord.model.assessment.Risk;
import io.kmirrord.model.permission.Grant;
import io.kmirrord.model.permission.Needs;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.permission.Resource;
import io.kmirrord.model.settings.Names;
import io.kmirrord.model.settings.TopicNames;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;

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
        Predicate<String> covered = reads.state(this::covered);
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
        return topics.isEmpty() && !synced.isEmpty()
                ? hidden()
                : ReadinessItem.ifAny(Risk.FORGOTTEN_TOPICS, topics, readers);
    }

    /**
     * Kafka omits a topic that the principal may not describe from every list, without an error. Under
     * {@code allow.everyone.if.no.acl.found} only the topics with an ACL are hidden, and a grant on all topics would lock out the
     * clients of the others.
     */
    private ReadinessItem hidden() {
        List<Resource> hidden = hiddenAmong(Stream.of(Resource.literal(Resource.Type.TOPIC, Resource.WILDCARD)));
        if (hidden.isEmpty()) {
            hidden = hiddenAmong(Reads.optional(() -> reads.acls(Place.SOURCE)).flatMap(acls -> acls).stream()
                    .flatMap(Set::stream)
                    .map(AclBinding::pattern)
                    .filter(pattern ->
                            pattern.resourceType() == ResourceType.TOPIC && !Names.isInternal(pattern.name()))
                    .map(pattern -> new Resource(
                            Resource.Type.TOPIC, pattern.name(), pattern.patternType() == PatternType.PREFIXED)));
        }
        List<Grant> grants =
                hidden.stream().map(Permission.DESCRIBE_ALL_TOPICS::on).toList();
        return ReadinessItem.ifAny(
                        Risk.HIDDEN_TOPICS,
                        List.of(),
                        grants.stream().map(Grant::text).toList())
                .resolvedBy(
                        reads.principal(Place.SOURCE).stream()
                                .flatMap(name -> grants.stream()
                                        .map(grant -> ToolCommands.grant(Place.SOURCE, name, List.of(grant))))
                                .toList(),
                        Map.of());
    }

    private List<Resource> hiddenAmong(Stream<Resource> patterns) {
        Map<String, Resource> byName = new TreeMap<>();
        patterns.forEach(pattern -> byName.put(Needs.nameIn(pattern), pattern));
        byName.keySet().removeIf(name -> !Names.isTopic(name));
        reads.sourceMetadata().topics().forEach(topic -> byName.remove(String.valueOf(topic.name())));
        byName.keySet()
                .retainAll(reads.source(
                        Reads.Permission.TOPICS, admin -> admin.brokers().hiddenTopics(Set.copyOf(byName.keySet()))));
        return List.copyOf(byName.values());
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
