// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.assessment;

import io.kmirrord.model.survey.SourceSurvey;
import io.kmirrord.model.view.Coordinated;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.statemachine.RefusalCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Replaces reported offsets with those of a survey of the source. Pure. */
public final class LiveEvidence {

    /** Reasons of discovery by which the destination does not have the mirror topic. */
    private static final Set<String> ABSENT = Set.of(
            RefusalCode.DELETED_AT_DESTINATION.name(),
            RefusalCode.EXISTS_AT_DESTINATION.name(),
            RefusalCode.NOT_CREATED.name());

    private LiveEvidence() {}

    /** Returns the evidence after a survey of the same topics. Offsets that the survey lacks stay as reported. */
    public static Evidence of(Evidence reported, SourceSurvey survey) {
        Map<String, Integer> mirrored = new HashMap<>();
        Set<String> stopped = new HashSet<>();
        List<PartitionEvidence> partitions = new ArrayList<>();
        for (PartitionEvidence partition : reported.partitions()) {
            mirrored.merge(partition.topic(), partition.partition() + 1, Math::max);
            if (!partition.isActive()) {
                stopped.add(partition.topic());
            }
            partitions.add(updated(partition, survey));
        }
        List<Evidence.Unmirrored> unmirrored = new ArrayList<>();
        survey.topics().forEach((name, topic) -> {
            boolean onlyOnSource = topic.matching() && (isRecreated(topic) || isAbsent(topic));
            // A stopped topic that is excluded and has no partitions is neither in the evidence nor skipped.
            if (stopped.contains(name) ? !onlyOnSource : !mirrored.containsKey(name) && topic.skipped() == null) {
                return;
            }
            if (!mirrored.containsKey(name) && topic.partitions().isEmpty()) {
                unmirrored.add(new Evidence.Unmirrored(name, SourceEnd.UNKNOWN));
            }
            topic.partitions().stream()
                    .skip(isRecreated(topic) || stopped.contains(name) ? 0 : mirrored.getOrDefault(name, 0))
                    .map(one -> SourceEnd.live(one.logStart(), one.highWatermark(), survey.atMs()))
                    .forEach(source -> unmirrored.add(new Evidence.Unmirrored(name, source)));
        });
        return new Evidence(
                partitions,
                named(reported, survey, unmirrored),
                reported.coordinated(),
                reported.nodes(),
                new Evidence.Listed(unmirrored));
    }

    /** Names the unmirrored topics that discovery's report only counts, which would otherwise appear without their reason. */
    private static Map<String, RecordValue.SyncReport> named(
            Evidence reported, SourceSurvey survey, List<Evidence.Unmirrored> unmirrored) {
        RecordValue.SyncReport report = reported.reports().get(Coordinated.DISCOVERY);
        if (report == null) {
            return reported.reports();
        }
        Set<String> unnamed = new HashSet<>();
        unmirrored.forEach(one -> unnamed.add(one.topic()));
        Map<String, Integer> left = new HashMap<>(report.counts());
        List<Skipped> items = new ArrayList<>(report.skipped());
        for (Skipped item : items) {
            unnamed.remove(item.name());
            left.merge(item.reason(), -1, Integer::sum);
        }
        survey.topics().forEach((name, topic) -> {
            Skipped item = topic.skipped();
            if (item != null && unnamed.contains(name) && left.getOrDefault(item.reason(), 0) > 0) {
                left.merge(item.reason(), -1, Integer::sum);
                items.add(item);
            }
        });
        Map<String, RecordValue.SyncReport> reports = new HashMap<>(reported.reports());
        reports.put(Coordinated.DISCOVERY, new RecordValue.SyncReport(items, report.counts(), report.atMs()));
        return reports;
    }

    private static boolean isRecreated(SourceSurvey.Topic topic) {
        Skipped skipped = topic.skipped();
        return skipped != null && skipped.reason().equals(SourceSurvey.SOURCE_TOPIC_RECREATED);
    }

    private static boolean isAbsent(SourceSurvey.Topic topic) {
        Skipped skipped = topic.skipped();
        return skipped != null
                && ABSENT.contains(skipped.reason())
                && topic.partitions().stream().allMatch(one -> one.destinationEnd() == SourceSurvey.UNKNOWN);
    }

    private static PartitionEvidence updated(PartitionEvidence partition, SourceSurvey survey) {
        SourceSurvey.Topic topic = survey.topics().get(partition.topic());
        int number = partition.partition();
        if (topic == null
                || isRecreated(topic)
                || number < 0
                || number >= topic.partitions().size()) {
            return partition;
        }
        SourceSurvey.Partition live = topic.partitions().get(number);
        if (isAbsent(topic)) {
            // The reports describe a log that no longer exists.
            return partition.with(
                    SourceEnd.live(live.logStart(), live.highWatermark(), survey.atMs()), live.logStart());
        }
        // A stop keeps what is appended above the high watermark, so the reported log end counts if it is higher.
        long end = Math.max(live.destinationEnd(), partition.local().end());
        if (live.highWatermark() < 0) {
            return partition.with(partition.source(), end);
        }
        SourceEnd.Basis basis = end == live.destinationEnd() ? SourceEnd.Basis.LIVE : SourceEnd.Basis.CONFIRMED;
        return partition.with(new SourceEnd(live.logStart(), live.highWatermark(), survey.atMs(), basis), end);
    }
}
