// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failback;

import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.model.settings.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * The history that only the former source has, because the active cluster's logs start later. Immutable.
 *
 * @param offsets in all partitions, so it includes transaction markers
 * @param ranges one text for each partition that has such records
 * @param unknown partitions whose log start offset could not be read on one of the clusters
 */
public record OlderRecords(String active, String returned, long offsets, List<String> ranges, List<String> unknown) {
    public OlderRecords {
        ranges = List.copyOf(ranges);
        unknown = List.copyOf(unknown);
    }

    /** Compares the log start offsets of {@link Divergence#partitions}, each under its cluster's topic names. */
    public static OlderRecords of(
            Direction direction, Map<TopicPartition, Long> onActive, Map<TopicPartition, Long> onReturned) {
        long offsets = 0;
        List<String> ranges = new ArrayList<>();
        List<String> unknown = new ArrayList<>();
        for (MirrorTopic topic : direction.pending()) {
            for (TopicPartition partition : direction.returned().partitionsOf(topic)) {
                Long first = onReturned.get(partition);
                Long start = onActive.get(new TopicPartition(topic.name(), partition.partition()));
                if (first == null || start == null) {
                    unknown.add(partition.toString());
                    continue;
                }
                // The former source's records above the LMO are the divergent tail.
                long end = topic.isStopped() ? Math.min(start, topic.lmo(partition.partition())) : start;
                if (first < end) {
                    offsets += end - first;
                    ranges.add(partition + " offsets " + first + " to " + (end - 1));
                }
            }
        }
        return new OlderRecords(direction.active().name(), direction.returned().name(), offsets, ranges, unknown);
    }

    /** Returns the details of a report; none if the active cluster lacks nothing. */
    public Map<String, String> details() {
        return offsets == 0 ? Map.of() : Map.of("older records only on " + returned, Long.toString(offsets));
    }

    /** Returns the notes of a report. */
    public List<String> notes() {
        List<String> notes = new ArrayList<>();
        if (offsets > 0) {
            notes.add(active + " lacks " + Plural.of(offsets, "older record") + " of " + returned + " ("
                    + Texts.some(ranges)
                    + "), so applications on " + active + " cannot read them; docs/operate/sync.md describes how "
                    + returned
                    + " keeps them");
        }
        if (!unknown.isEmpty()) {
            notes.add("it is unknown whether " + active + " lacks older records of " + Texts.some(unknown));
        }
        return notes;
    }
}
