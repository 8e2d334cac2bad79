// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.sync.groups;

import static io.kmirrord.daemon.shard.Calls.await;

import io.kmirrord.daemon.shard.NoAnswerException;
import io.kmirrord.statemachine.settings.StreamsTopics;
import io.kmirrord.statemachine.view.Skipped;
import io.kmirrord.statetopic.kafka.Problems;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Warns about synced Kafka Streams applications whose internal topics no mirror replicates: such an application would resume
 * at its offsets with empty state. Its group id is its application id. Confined to one thread at a time; blocks.
 */
final class StreamsCheck {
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
        Set<String> missing;
        try {
            missing = missing(round);
        } catch (NoAnswerException e) {
            return List.of(new Skipped(
                    "groups",
                    "all of them",
                    "UNREADABLE",
                    "not checked for missing Kafka Streams topics: " + Problems.text(e.reason())));
        }
        Map<String, List<String>> byGroup = new TreeMap<>();
        for (String topic : missing) {
            owner(topic, round.source().groups().keySet())
                    .filter(followed::contains)
                    .ifPresent(group -> byGroup.computeIfAbsent(group, name -> new ArrayList<>())
                            .add(topic));
        }
        return byGroup.entrySet().stream()
                .map(one -> warning(one.getKey(), one.getValue()))
                .toList();
    }

    private Set<String> missing(GroupRound round) {
        long nowMs = parts.state().nowMs();
        if (nowMs >= dueMs) {
            ClusterGroups source = parts.source().get();
            internal = await(source::topics).stream()
                    .filter(StreamsTopics::isInternal)
                    .toList();
            dueMs = nowMs + LISTING_MS;
        }
        Set<String> missing = new TreeSet<>(internal);
        missing.removeAll(round.facts().generations().keySet());
        if (!missing.isEmpty()) {
            missing.removeAll(parts.state()
                    .read(view -> view.mirrors().stream()
                            .flatMap(mirror -> view.topics(mirror).keySet().stream())
                            .collect(Collectors.toSet())));
        }
        return missing;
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

    private static Skipped warning(String group, List<String> topics) {
        String more = topics.size() > SHOWN ? " and " + (topics.size() - SHOWN) + " more" : "";
        return new Skipped(
                "group",
                group,
                "STREAMS_TOPICS_MISSING",
                "has Kafka Streams topics that are not mirrored, so the application would resume with incomplete state: "
                        + String.join(", ", topics.subList(0, Math.min(SHOWN, topics.size()))) + more
                        + "; add them to the mirror, or add the group to groups.exclude");
    }
}
