// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.cluster;

import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statetopic.PartitionProgress;
import io.kmirrord.statetopic.ProgressNeed;
import io.kmirrord.statetopic.ProgressReader;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/** The reads that every mirror of a command needs, merged into few requests. Thread-safe; blocks, and throws {@link CliException}. */
final class SharedReads {
    private static final Duration AT_HAND = Duration.ofSeconds(3);
    private static final Duration AT_HAND_PER_PARTITION = Duration.ofNanos(100_000);

    /** Time for the reader to return its partial result. */
    private static final Duration AT_HAND_ENDING = Duration.ofSeconds(1);

    private final TopicLookup lookup;
    private final MergedReads<Collection<String>, Optional<Map<String, DestinationTopic>>> topics =
            new MergedReads<>(this::describe);
    private final MergedReads<Boolean, Set<Integer>> brokers;
    private final MergedReads<ProgressNeed, Map<PartitionId, PartitionProgress>> complete;
    private final MergedReads<ProgressNeed, Map<PartitionId, PartitionProgress>> atHand;

    SharedReads(TopicLookup lookup, ProgressReader progress, Duration timeout, Duration limit) {
        this.lookup = lookup;
        brokers = new MergedReads<>(callers -> lookup.brokers());
        complete = new MergedReads<>(
                needs -> CommandWaits.await(progress.read(union(needs), timeout), limit, "reading the progress topic"));
        atHand = new MergedReads<>(needs -> {
            ProgressNeed need = union(needs);
            Duration patience = AT_HAND.plus(
                    AT_HAND_PER_PARTITION.multipliedBy(need.leaderEpochs().size()));
            return CommandWaits.await(
                    progress.read(need, patience), patience.plus(AT_HAND_ENDING), "reading the progress topic");
        });
    }

    Map<String, DestinationTopic> topics(Collection<String> names) {
        Map<String, DestinationTopic> found = new TreeMap<>(topics.read(names).orElseGet(() -> lookup.describe(names)));
        found.keySet().retainAll(new HashSet<>(names));
        return found;
    }

    /** Returns empty if each caller must send its own request, because the error may be that of another mirror's topic. */
    private Optional<Map<String, DestinationTopic>> describe(List<Collection<String>> queries) {
        try {
            return Optional.of(lookup.describe(
                    queries.stream().flatMap(Collection::stream).distinct().toList()));
        } catch (CliException e) {
            if (queries.size() == 1) {
                throw e;
            }
            return Optional.empty();
        }
    }

    Set<Integer> brokers() {
        return brokers.read(true);
    }

    Map<PartitionId, PartitionProgress> progress(ProgressNeed need) {
        return only(need, complete.read(need));
    }

    Map<PartitionId, PartitionProgress> progressAtHand(ProgressNeed need) {
        return only(need, atHand.read(need));
    }

    private static Map<PartitionId, PartitionProgress> only(
            ProgressNeed need, Map<PartitionId, PartitionProgress> reports) {
        Map<PartitionId, PartitionProgress> own = new HashMap<>(reports);
        own.keySet().removeIf(id -> !need.topicIds().containsKey(id.mirror()));
        return own;
    }

    private static ProgressNeed union(List<ProgressNeed> needs) {
        Map<String, Set<UUID>> topicIds = new HashMap<>();
        Map<PartitionId, Integer> epochs = new HashMap<>();
        for (ProgressNeed need : needs) {
            need.topicIds()
                    .forEach((mirror, ids) -> topicIds.computeIfAbsent(mirror, name -> new HashSet<>())
                            .addAll(ids));
            epochs.putAll(need.leaderEpochs());
        }
        return new ProgressNeed(topicIds, epochs, needs.get(needs.size() - 1).daemons());
    }
}
