// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.watch;

import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.sync.PresentStates;
import io.kmirrord.daemon.coordinator.sync.ReportWriter;
import io.kmirrord.daemon.coordinator.sync.Rounds;
import io.kmirrord.daemon.coordinator.sync.SyncReports;
import io.kmirrord.daemon.coordinator.sync.configs.DeclaredConfigs;
import io.kmirrord.daemon.coordinator.sync.groups.ClusterGroups;
import io.kmirrord.daemon.coordinator.sync.groups.LogStarts;
import io.kmirrord.daemon.coordinator.sync.groups.RetainedRecords;
import io.kmirrord.model.assessment.SyncReason;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateView;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.statemachine.StateName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;

/**
 * Compares the log start offsets of both clusters, and finds mirror partitions that have lost their oldest records: records that the source
 * has and that the destination's retention would have kept. A broker that drops segments after a crash does not report it. Also reports the
 * {@link SourceOnlyRecords}. Thread-safe; blocks.
 */
public record LostBeginnings(MirrorCalls calls) implements PeriodicCheck.Work<Map<TopicPartition, Long>> {
    /** The subject of the reports. */
    public static final String SUBJECT = "logs";

    /** Partitions that are mirrored, with the offset up to which a later start is intended: by an operator, or by a reversal. */
    @Override
    public Map<TopicPartition, Long> read(StateView view) {
        Map<TopicPartition, Long> mirroring = new HashMap<>();
        Map<String, DesiredTopic> topics = view.topics(calls.mirror());
        Map<TopicPartition, Long> chosen = PresentStates.chosenStarts(topics.values());
        Map<String, DeclaredConfigs> declared = DeclaredConfigs.read(view, calls.mirror(), topics.keySet());
        PresentStates.recorded(view, calls.mirror(), topics).forEach((partition, recorded) -> {
            if (recorded.state() == StateName.MIRRORING) {
                DeclaredConfigs known = declared.get(partition.topic());
                mirroring.put(
                        partition,
                        Math.max(
                                chosen.getOrDefault(partition, 0L),
                                known != null && known.deletedKeys()
                                        ? 0
                                        : recorded.memory().reversedStart()));
            }
        });
        return mirroring;
    }

    @Override
    public List<Skipped> find(Map<TopicPartition, Long> mirroring) {
        if (mirroring.isEmpty()) {
            return List.of();
        }
        ClusterGroups source = calls.source().admin().groups();
        LogStarts here = calls.parts().groups().logStarts(mirroring.keySet());
        LogStarts there = source.logStarts(here.starts().keySet());
        Map<TopicPartition, SourceOnlyRecords.Later> later = later(here, there, mirroring);
        LogStarts kept = new RetainedRecords(calls.parts().configs()).at(source, later.keySet(), calls.nowMs());
        List<Skipped> found = lost(kept, here.starts(), mirroring);
        found.addAll(new SourceOnlyRecords(calls).find(later));
        return found;
    }

    /** Returns the comparison for a request: a round fails unless its report is written. */
    public Rounds rounds() {
        ReportWriter reports = new ReportWriter(calls.state(), SUBJECT);
        Supplier<List<Skipped>> round = () -> {
            List<Skipped> found = find(calls.state().readOwn(this::read));
            calls.state()
                    .write(reports.records(
                            calls.state().readOwn(view -> SyncReports.of(view, calls.mirror(), SUBJECT)), found));
            return found;
        };
        return new Rounds("mirror " + calls.mirror() + ": log start offsets", round, reports::failed);
    }

    /** Returns the partitions that start later on the destination than on the source. */
    static Map<TopicPartition, SourceOnlyRecords.Later> later(
            LogStarts here, LogStarts there, Map<TopicPartition, Long> intended) {
        Map<TopicPartition, SourceOnlyRecords.Later> later = new HashMap<>();
        there.starts().forEach((partition, start) -> {
            long local = here.starts().getOrDefault(partition, 0L);
            if (start < local) {
                later.put(partition, new SourceOnlyRecords.Later(start, local, intended.getOrDefault(partition, 0L)));
            }
        });
        return later;
    }

    private List<Skipped> lost(LogStarts kept, Map<TopicPartition, Long> here, Map<TopicPartition, Long> chosen) {
        List<Skipped> lost = new ArrayList<>();
        kept.starts().forEach((partition, oldest) -> {
            long start = here.getOrDefault(partition, 0L);
            long first = Math.max(oldest, chosen.getOrDefault(partition, 0L));
            if (first < start) {
                lost.add(new Skipped(
                        "partition",
                        partition.toString(),
                        SyncReason.BEGINNING_LOST.name(),
                        text(partition, first, start)));
            }
        });
        lost.sort(Comparator.comparing(Skipped::name));
        return lost;
    }

    private String text(TopicPartition partition, long first, long start) {
        return "starts at offset " + start + " on the destination, but the source has records from offset " + first
                + " that the destination's retention would keep: the destination lost them. To replicate the"
                + " topic from scratch while the source is the active cluster, "
                + Commands.fromScratch(calls.mirror(), partition.topic());
    }
}
