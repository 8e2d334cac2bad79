// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent;

import io.kmirrord.daemon.coordinator.consistent.journal.Decision;
import io.kmirrord.daemon.coordinator.consistent.journal.Journal;
import io.kmirrord.daemon.coordinator.consistent.journal.LeaderOffsets;
import io.kmirrord.daemon.coordinator.consistent.journal.LogScanner;
import io.kmirrord.daemon.coordinator.consistent.plan.Round;
import io.kmirrord.daemon.coordinator.consistent.plan.Span;
import io.kmirrord.daemon.coordinator.consistent.plan.Verdict;
import io.kmirrord.protocol.OffsetSpec;
import io.kmirrord.protocol.TopicSelection;
import io.kmirrord.protocol.WireClient;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/**
 * The offsets that the groups without transactions had at the oldest recovery point that truncates records. Such a group can read a topic
 * outside the rewound sets and write to one inside, so a newer offset would skip input whose output is truncated. Immutable.
 */
record OffsetCeilings(List<Decision.Offset> offsets) {
    private static final Duration LEADER_TIME = Duration.ofSeconds(1);

    /** Reads the journal. Blocks, and fails with {@link io.kmirrord.daemon.threads.NoAnswerException}. */
    static OffsetCeilings read(Survey survey, Journal journal, WireClient destination) {
        Verdict.Point oldest = survey.points().stream()
                .filter(point -> point.plan().point().truncatedOffsets() > 0)
                .min(Comparator.comparingLong(point -> point.plan().roundMs()))
                .orElse(null);
        if (oldest == null) {
            return new OffsetCeilings(List.of());
        }
        long atMs = oldest.plan().roundMs();
        Span span = survey.contents().outlines().stream()
                .filter(outline -> outline.spans().contains(oldest.needed()))
                .flatMap(outline -> outline.spans().stream())
                .filter(one -> one.atMs() < atMs)
                .reduce((older, newer) -> newer)
                .orElse(oldest.needed());
        List<Round.Offset> found = before(
                atMs,
                journal.rounds(destination, List.of(span)),
                survey.contents().links().groups());
        List<TopicPartition> partitions = oldest.partitions();
        Set<TopicPartition> used =
                found.stream().map(offset -> partitions.get(offset.partition())).collect(Collectors.toSet());
        if (used.isEmpty()) {
            return new OffsetCeilings(List.of());
        }
        LogScanner.response(
                Journal.DESTINATION,
                destination.metadata(new TopicSelection.Names(
                        used.stream().map(TopicPartition::topic).collect(Collectors.toSet()))));
        Map<TopicPartition, Long> starts = new LeaderOffsets(destination, OffsetSpec.earliest())
                .request(used)
                .within(LEADER_TIME);
        return new OffsetCeilings(found.stream()
                .map(offset -> {
                    TopicPartition partition = partitions.get(offset.partition());
                    long start = starts.getOrDefault(partition, span.start(offset.partition()));
                    return new Decision.Offset(
                            offset.group(),
                            partition.topic(),
                            partition.partition(),
                            Math.max(start, offset.offset()),
                            offset.metadata());
                })
                .toList());
    }

    /** Returns the offsets of the other groups after the rounds of a span that precede a time. */
    static List<Round.Offset> before(long atMs, List<Round> rounds, Set<String> transactional) {
        Map<Round.Offset.Key, Round.Offset> newest = new HashMap<>();
        Stream.concat(
                        Objects.requireNonNull(rounds.getFirst().base()).offsets().stream(),
                        rounds.stream()
                                .skip(1)
                                .takeWhile(round -> round.atMs() < atMs)
                                .flatMap(round -> round.commits().stream())
                                .flatMap(commit -> commit.offsets().stream()))
                .filter(offset -> !transactional.contains(offset.group()))
                .forEach(offset -> newest.put(offset.key(), offset));
        return newest.values().stream()
                .filter(offset -> offset.offset() != Round.Offset.DELETED)
                .toList();
    }

    /** Lowers a decision's own offsets, and adds the ceilings of the other topics that open. */
    Decision apply(Decision decision, Predicate<String> opens) {
        Map<List<Object>, Decision.Offset> ceilings =
                offsets.stream().collect(Collectors.toMap(OffsetCeilings::key, offset -> offset));
        List<Decision.Offset> own = decision.offsets().stream()
                .map(offset -> Optional.ofNullable(ceilings.get(key(offset)))
                        .filter(ceiling -> ceiling.offset() < offset.offset())
                        .orElse(offset))
                .toList();
        return decision.withOffsets(
                own,
                offsets.stream()
                        .filter(offset -> !decision.topics().containsKey(offset.topic()) && opens.test(offset.topic()))
                        .toList());
    }

    private static List<Object> key(Decision.Offset offset) {
        return List.of(offset.group(), offset.topic(), offset.partition());
    }
}
