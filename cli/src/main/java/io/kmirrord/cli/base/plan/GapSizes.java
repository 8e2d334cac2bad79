// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.plan;

import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.StreamsTopics;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.OffsetGaps;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statetopic.PartitionProgress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/**
 * Derives the offset gap of a topic for which the operator has chosen none (decision 0016). A gap that is too small hides new records,
 * whereas a large one only slows down readers that count offsets, such as Spark. Pure.
 *
 * @param reports the daemons' last ones
 * @param sourceStays whether the applications are expected to stay on the source as long as the reports show that it responds, as
 *     for a {@code stop} whose probe has not found it lost
 */
public record GapSizes(Map<PartitionId, PartitionProgress> reports, long nowMs, boolean sourceStays) {
    /** Gives every topic the size for an unknown rate. */
    static final GapSizes WITHOUT_REPORTS = new GapSizes(Map.of(), 0, false);

    /** Sizes are multiples of it, so that the first offsets after a failover are easy to recognize. */
    private static final long UNIT = 1_000_000;

    /** How much faster than ever before producers may have written since the last contact. */
    private static final int SURGE = 10;

    /** Covers the age of a report, and the time until the partitions have stopped. */
    private static final long MARGIN_MS = 60_000;

    /** How long a partition that has just started or resumed may lack a current confirmation. */
    private static final long FIRST_CONFIRMATION_MS = 20_000;

    /** How long an idle topic is assumed to stay idle without contact. */
    private static final long IDLE_MS = 5 * 60_000L;

    /**
     * Returns the size for a topic's busiest partition, 0 for no gap.
     *
     * @param confirmedLoss the offsets that a rewind may truncate beyond its window
     */
    long of(MirrorSnapshot facts, DesiredTopic topic, long confirmedLoss) {
        // Only Streams reads these, and a gap hides from it that its checkpoint is among the lost records.
        if (StreamsTopics.isInternal(topic.topic())) {
            return 0;
        }
        UUID id = topic.topicId();
        List<Optional<PartitionProgress>> partitions = facts.statesOf(id).keySet().stream()
                .map(number -> Optional.ofNullable(
                        reports.get(new PartitionId(facts.mirror(), Objects.requireNonNull(id), number))))
                .toList();
        if (partitions.isEmpty() || partitions.stream().anyMatch(Optional::isEmpty)) {
            return rounded((double) OffsetGaps.UNKNOWN_RATE + confirmedLoss);
        }
        List<PartitionProgress> known =
                partitions.stream().map(Optional::orElseThrow).toList();
        if (sourceStays && known.stream().allMatch(report -> responds(facts, topic, report))) {
            return 0;
        }
        long rewindMs = rewindMs(facts);
        double needed = known.stream()
                .mapToDouble(report -> needed(report, rewindMs))
                .max()
                .orElseThrow();
        // A peak is reset with its daemon or leader, so 0 can be the pause between two batch jobs.
        boolean unmeasured = known.stream().allMatch(report -> report.activity().peak() <= 0)
                && known.stream().anyMatch(report -> silentMs(report) > IDLE_MS);
        return rounded(confirmedLoss + Math.max(needed, unmeasured ? (double) OffsetGaps.UNKNOWN_RATE : 0));
    }

    /** A broker can respond while the partition is offline, but only a replicating partition gets the confirmations that show it. */
    private boolean responds(MirrorSnapshot facts, DesiredTopic topic, PartitionProgress report) {
        Recorded state = Objects.requireNonNull(
                facts.statesOf(topic.topicId()).get(report.partition().partition()));
        boolean unconfirmed = topic.state() == Desired.MIRRORING
                && state.state() == StateName.MIRRORING
                && state.id().generation() == topic.generation()
                && !report.confirmation().current()
                && report.atMs()
                                - Math.max(
                                        state.sinceMs(), report.confirmation().atMs())
                        > FIRST_CONFIRMATION_MS;
        return !unconfirmed && report.sourceAwaySinceMs() < 0 && nowMs - report.atMs() <= MARGIN_MS;
    }

    /** The window counts whatever the mirror's settings say about the journal, because the coordinator can have switched it on. */
    private static long rewindMs(MirrorSnapshot facts) {
        Map<String, String> config = new HashMap<>(facts.definition().config());
        config.put(MirrorSettings.CONSISTENT, "true");
        return MirrorSettings.usable(config)
                .map(MirrorSettings::consistentWindowMs)
                .orElse(0L);
    }

    /** The lag counts twice, so that a reader that had reached the source's last known end is well inside the gap. */
    private double needed(PartitionProgress report, long rewindMs) {
        double lag = Math.max(0, report.sourceEnd() - Math.max(0, report.localEnd()));
        if (report.sourceEnd() < 0 || report.activity().peak() < 0) {
            return Math.max(OffsetGaps.UNKNOWN_RATE, 2 * lag);
        }
        return 2 * lag + SURGE * report.activity().peak() * (silentMs(report) + rewindMs + MARGIN_MS) / 1_000;
    }

    /** The report's own time counts if this host's clock is behind the daemon's. */
    private long silentMs(PartitionProgress report) {
        return Math.max(nowMs, report.atMs()) - report.sourceEndAtMs();
    }

    private static long rounded(double offsets) {
        return (long) Math.clamp(Math.ceil(offsets / UNIT) * UNIT, (double) UNIT, (double) OffsetGaps.MAX);
    }
}
