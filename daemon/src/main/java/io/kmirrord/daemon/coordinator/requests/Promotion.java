// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.requests;

import static io.kmirrord.daemon.shard.Calls.await;

import io.kmirrord.daemon.coordinator.job.DestinationAccess;
import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.job.SourceTopics;
import io.kmirrord.daemon.shard.NoAnswerException;
import io.kmirrord.daemon.source.SourceAdmin;
import io.kmirrord.daemon.source.SourceTopic;
import io.kmirrord.daemon.sync.PartitionMaps;
import io.kmirrord.daemon.sync.Rounds;
import io.kmirrord.daemon.sync.groups.ClusterGroups;
import io.kmirrord.daemon.sync.groups.LogRange;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.view.DaemonRequest;
import io.kmirrord.statemachine.view.RecordKey;
import io.kmirrord.statemachine.view.RecordValue;
import io.kmirrord.statemachine.view.Skipped;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Waits until the destination has caught up with the source. The source must report the same end offsets in two checks
 * in a row, and the destination's high watermarks must have reached them. Then group offsets are synced once more.
 * Recorded progress would not do, as it is written when it changes: without lag it may be old. Changes nothing but
 * group offsets; what stops the topics is the operator's desired state, after the outcome. Confined to one thread;
 * blocks for one check at a time.
 */
public final class Promotion {
    /** Between two questions for the source's ends. */
    private static final Duration CHECK_AGAIN = Duration.ofSeconds(1);
    /** Time reserved for writing the outcome before the request expires. */
    private static final Duration MARGIN = Duration.ofSeconds(1);
    /** A producer that wrote within it, by the source's clock, is named. */
    private static final Duration LATELY = Duration.ofMinutes(1);

    private final MirrorCalls calls;
    private final List<Rounds> groups;
    private final RecordKey.Request key;
    private final DaemonRequest.PromoteRequest request;
    private Map<TopicPartition, Long> ends = Map.of();
    private PromotionReport.Waiting waiting = PromotionReport.Waiting.NOTHING_KNOWN;

    /** @param groups the syncs of group offsets */
    public Promotion(
            MirrorCalls calls, List<Rounds> groups, RecordKey.Request key, DaemonRequest.PromoteRequest request) {
        this.calls = calls;
        this.groups = groups;
        this.key = key;
        this.request = request;
    }

    /** Checks once; returns the time until the next check, null once the request is answered. */
    @Nullable
    public Duration run() {
        RecordValue.Outcome outcome = calls.nowMs() + CHECK_AGAIN.plus(MARGIN).toMillis() >= request.expiresMs()
                ? PromotionReport.late(waiting, calls.mirror())
                : check();
        if (outcome == null) {
            return CHECK_AGAIN;
        }
        calls.answer(key, outcome);
        return null;
    }

    /** Returns the outcome; null while something is missing, which is noted. */
    private RecordValue.@Nullable Outcome check() {
        try {
            PromotionFacts facts = calls.state()
                    .read(view -> PromotionFacts.read(view, calls.mirror(), request.topics()))
                    .orElse(null);
            if (facts == null) {
                return PromotionReport.noMirror(calls.mirror());
            }
            RecordValue.Outcome unfit = PromotionReport.unfit(facts).orElse(null);
            if (unfit != null) {
                return unfit;
            }
            Set<TopicPartition> partitions = partitions(facts);
            Optional<PromotionReport.Waiting> lag = compare(partitions);
            if (lag.isPresent()) {
                waiting = lag.get();
                return null;
            }
            checkGrown(facts.topics(), partitions);
            return PromotionReport.done(ends.size(), syncGroups());
        } catch (NoAnswerException e) {
            waiting = PromotionReport.Waiting.on(String.valueOf(e.getMessage()));
            return null;
        }
    }

    /** Returns the partitions of the topics, once all are mirrored. */
    private Set<TopicPartition> partitions(PromotionFacts facts) {
        Map<String, DestinationAccess.Topic> there = await(
                "cannot list the destination's topics",
                () -> calls.parts().destination().topics(facts.topics()));
        Set<TopicPartition> partitions = new HashSet<>();
        there.values()
                .forEach(topic -> topic.partitions()
                        .forEach(one -> partitions.add(new TopicPartition(topic.name(), one.number()))));
        List<TopicPartition> unready = partitions.stream()
                .filter(partition -> facts.states().get(partition) != StateName.MIRRORING)
                .toList();
        if (!unready.isEmpty() || there.size() != facts.topics().size()) {
            throw new NoAnswerException("not all partitions are MIRRORING yet: " + unready);
        }
        return partitions;
    }

    /** Throws while the source has partitions that the destination lacks: discovery adds them, and what they hold counts. */
    private void checkGrown(Collection<String> topics, Set<TopicPartition> partitions) {
        Map<String, SourceTopic> source =
                SourceTopics.of(calls.source().allTopics()).topics();
        List<TopicPartition> missing = topics.stream()
                .map(source::get)
                .filter(Objects::nonNull)
                .flatMap(topic ->
                        topic.partitions().keySet().stream().map(number -> new TopicPartition(topic.name(), number)))
                .filter(partition -> !partitions.contains(partition))
                .toList();
        if (!missing.isEmpty()) {
            throw new NoAnswerException("some source partitions do not exist on the destination yet: " + missing);
        }
    }

    /** Compares the ends of both sides; returns what is missing, empty if nothing was twice in a row. */
    private Optional<PromotionReport.Waiting> compare(Set<TopicPartition> partitions) {
        // In this order: offsets of the destination are no older than those of the source.
        Map<TopicPartition, LogRange> source = askSource(partitions);
        Map<TopicPartition, LogRange> here = await(() -> calls.parts().groups().ranges(partitions));
        Map<TopicPartition, Long> now = new HashMap<>();
        source.forEach((partition, range) -> now.put(partition, range.end()));
        Map<TopicPartition, Long> behind = new TreeMap<>(PartitionMaps.BY_NAME);
        Set<TopicPartition> silent = new HashSet<>();
        for (TopicPartition partition : partitions) {
            LogRange theirs = source.get(partition);
            LogRange ours = here.get(partition);
            if (theirs == null || ours == null) {
                silent.add(partition);
            } else if (ours.end() < theirs.end()) {
                behind.put(partition, theirs.end() - ours.end());
            }
        }
        Set<TopicPartition> moved = new HashSet<>();
        ends.forEach((partition, end) -> {
            if (now.getOrDefault(partition, end) > end) {
                moved.add(partition);
            }
        });
        boolean quiet = !ends.isEmpty() && ends.equals(now);
        ends = now;
        if (!silent.isEmpty()) {
            throw new NoAnswerException("no leader responded for " + silent);
        }
        return behind.isEmpty() && quiet
                ? Optional.empty()
                : Optional.of(PromotionReport.Waiting.behind(behind, moved, writers(moved)));
    }

    private Map<TopicPartition, LogRange> askSource(Set<TopicPartition> partitions) {
        try {
            ClusterGroups source = calls.source().admin().groups();
            return await(() -> source.ranges(partitions));
        } catch (NoAnswerException e) {
            throw new NoAnswerException("a request to the source failed: " + e.getMessage(), e.reason());
        }
    }

    /** Names of writers are an extra: without them the partitions are reported all the same. */
    private Map<TopicPartition, List<String>> writers(Set<TopicPartition> moved) {
        if (moved.isEmpty()) {
            return Map.of();
        }
        try {
            SourceAdmin source = calls.source().admin();
            return await(() -> source.producers(moved, calls.nowMs() - LATELY.toMillis()));
        } catch (NoAnswerException e) {
            return Map.of();
        }
    }

    private List<Skipped> syncGroups() {
        List<Skipped> skipped = new ArrayList<>();
        try {
            groups.forEach(sync -> skipped.addAll(sync.now()));
        } catch (NoAnswerException e) {
            throw new NoAnswerException("group offsets cannot be synced: " + e.getMessage(), e.reason());
        }
        return skipped;
    }
}
