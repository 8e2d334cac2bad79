// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.assessment.SyncReason;
import io.kmirrord.model.settings.NameList;
import io.kmirrord.model.settings.StreamsTopics;
import io.kmirrord.model.settings.TopicNames;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statetopic.kafka.Problems;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Warns about synced Kafka Streams applications whose internal topics no mirror replicates under their own names: such an
 * application would resume at its offsets with empty state. Its group id is its application id, and starts those names. Confined to one thread at a time; blocks.
 */
final class StreamsCheck {
    private static final String MISSING = SyncReason.STREAMS_TOPICS_MISSING.name();
    private static final String PREFIXED = SyncReason.STREAMS_TOPICS_PREFIXED.name();

    /** A listing of all topics is large, and applications rarely add one. */
    private static final long LISTING_MS = 30_000;

    private static final int SHOWN = 5;

    private final GroupSync.Parts parts;
    private List<String> internal = List.of();
    private long dueMs;

    StreamsCheck(GroupSync.Parts parts) {
        this.parts = parts;
    }

    List<Skipped> run(GroupRound round) {
        Set<String> followed = round.followed();
        if (parts.type() != GroupType.CONSUMER || followed.isEmpty()) {
            return List.of();
        }
        try {
            return warnings(owned(round, followed));
        } catch (NoAnswerException e) {
            return List.of(new Skipped(
                    "groups",
                    Skipped.ALL,
                    SyncReason.UNREADABLE.name(),
                    "not checked for missing Kafka Streams topics: " + Problems.text(e.reason())));
        }
    }

    /** Returns the source's names of the internal topics of followed groups, by group. */
    private Map<String, List<String>> owned(GroupRound round, Set<String> followed) {
        long nowMs = parts.state().nowMs();
        if (nowMs >= dueMs) {
            ClusterGroups source = parts.source().get();
            internal = source.topics().stream()
                    .filter(StreamsTopics::isInternal)
                    .sorted()
                    .toList();
            dueMs = nowMs + LISTING_MS;
        }
        Map<String, List<String>> byGroup = new TreeMap<>();
        for (String topic : internal) {
            owner(topic, round.source().groups().keySet())
                    .filter(followed::contains)
                    .ifPresent(group -> byGroup.computeIfAbsent(group, name -> new ArrayList<>())
                            .add(topic));
        }
        return byGroup;
    }

    private List<Skipped> warnings(Map<String, List<String>> owned) {
        if (owned.isEmpty()) {
            return List.of();
        }
        Mirrored mirrored =
                parts.state().read(view -> Mirrored.of(view, parts.state().mirror()));
        List<Skipped> warnings = new ArrayList<>();
        owned.forEach((group, topics) -> {
            Map<Boolean, List<String>> byRenamed = topics.stream()
                    .filter(topic -> !mirrored.topics().contains(topic))
                    .collect(Collectors.partitioningBy(mirrored::isRenamed));
            warning(group, MISSING, byRenamed.getOrDefault(false, List.of()), "are not mirrored", mirrored.remedy())
                    .ifPresent(warnings::add);
            warning(
                            group,
                            PREFIXED,
                            byRenamed.getOrDefault(true, List.of()),
                            "it will not find, because " + mirrored.names().text() + " renames them",
                            "replace them with the topics of a mirror without a prefix")
                    .ifPresent(warnings::add);
        });
        return Collections.unmodifiableList(warnings);
    }

    /**
     * The destination's side.
     *
     * @param names of this mirror
     * @param topics of all mirrors
     */
    private record Mirrored(TopicNames names, Set<String> topics) {
        static Mirrored of(StateView view, String mirror) {
            return new Mirrored(
                    view.mirror(mirror).map(one -> TopicNames.of(one.config())).orElse(TopicNames.SAME),
                    view.mirrors().stream()
                            .flatMap(name -> view.topics(name).keySet().stream())
                            .collect(Collectors.toSet()));
        }

        boolean isRenamed(String sourceName) {
            return names.local(sourceName).filter(topics::contains).isPresent();
        }

        String remedy() {
            return names.hasPrefix() ? "add them to a mirror without a prefix" : "add them to the mirror";
        }
    }

    /** Returns the longest group id that prefixes the topic: the topics of "app-2" are not those of "app". */
    private static Optional<String> owner(String topic, Set<String> groups) {
        for (int end = topic.lastIndexOf('-'); end > 0; end = topic.lastIndexOf('-', end - 1)) {
            if (groups.contains(topic.substring(0, end))) {
                return Optional.of(topic.substring(0, end));
            }
        }
        return Optional.empty();
    }

    private static Optional<Skipped> warning(
            String group, String reason, List<String> topics, String problem, String remedy) {
        if (topics.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Skipped(
                "group",
                group,
                reason,
                "has Kafka Streams topics that " + problem + ", so the application would resume with incomplete state: "
                        + NameList.first(topics, SHOWN).text() + "; " + remedy
                        + ", or add the group to groups.exclude"));
    }
}
