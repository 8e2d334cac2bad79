// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.plan;

import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.statemachine.Cuts;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.Recorded;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The records that were truncated since a desired state was written, for the report of the operation. They are read from the partition
 * states, because the salvage inventory may lag and loses pruned entries. Pure.
 *
 * @param cuts the number of truncations
 * @param records in all truncations, including the clients' transaction markers and excluding the control records of stops
 * @param bytes in all truncations
 * @param topics by truncated topic: {@code partition:REASON from..end records/bytes} of each truncation, comma-separated
 * @param unconfirmed partitions whose last truncation is not counted, because it may not have happened
 */
public record CutDetails(int cuts, long records, long bytes, Map<String, String> topics, List<String> unconfirmed) {
    /**
     * Key of the record count in the details of an outcome. The byte count has its own key; the other keys are topic names prefixed with
     * {@code cut.}.
     */
    public static final String RECORDS = "records cut";

    private static final String BYTES = "bytes cut";
    private static final String TOPIC = "cut.";

    /** Returns whether any of the desired states requests mirroring, for which a log may have been truncated. */
    public static boolean concern(List<Goal> goals) {
        return goals.stream().anyMatch(goal -> goal.desired() == Desired.MIRRORING);
    }

    /** Reads the details from the states of the topics that were to be mirrored. */
    public static CutDetails of(MirrorSnapshot facts, List<Goal> goals) {
        var sum = Cuts.NONE;
        List<String> unconfirmed = new ArrayList<>();
        var topics = new TreeMap<String, String>();
        for (var goal : goals) {
            var desired = facts.topics().get(goal.topic());
            if (desired == null || goal.desired() != Desired.MIRRORING) {
                continue;
            }
            var texts = new ArrayList<String>();
            for (var entry : facts.statesOf(desired.topicId()).entrySet()) {
                var made =
                        since(entry.getValue(), goal.generation(), goal.before().get(entry.getKey()));
                if (made.count() > 0 && entry.getValue().isTruncating()) {
                    made = made.withoutLast();
                    unconfirmed.add(goal.topic() + "-" + entry.getKey());
                }
                sum = new Cuts(
                        sum.count() + made.count(),
                        sum.records() + made.records(),
                        sum.bytes() + made.bytes(),
                        List.of());
                texts.addAll(texts(entry.getKey(), made));
            }
            if (!texts.isEmpty()) {
                topics.put(goal.topic(), String.join(",", texts));
            }
        }
        return new CutDetails(sum.count(), sum.records(), sum.bytes(), topics, unconfirmed);
    }

    /** @param before newest record when the desired state was written, null if the whole generation counts */
    private static Cuts since(Recorded state, long generation, @Nullable EffectId before) {
        var cuts = state.memory().cuts();
        if (state.id().generation() != generation) {
            return Cuts.NONE;
        }
        if (before == null || before.generation() != generation) {
            return cuts;
        }
        var later = cuts.newest().stream()
                .filter(cut -> cut.id().compareTo(before) > 0)
                .toList();
        return new Cuts(
                later.size(),
                later.stream().mapToLong(Cuts.Cut::records).sum(),
                later.stream().mapToLong(Cuts.Cut::bytes).sum(),
                later);
    }

    private static List<String> texts(int partition, Cuts made) {
        var texts = new ArrayList<String>();
        var earlier = made.count() - made.newest().size();
        if (earlier > 0) {
            texts.add(partition + ":" + earlier + " earlier");
        }
        made.newest()
                .forEach(cut -> texts.add(partition + ":" + cut.reason() + " " + cut.from() + ".." + cut.end() + " "
                        + cut.records() + "/" + cut.bytes()));
        return texts;
    }

    /** Returns the details of an outcome. */
    public Map<String, String> details() {
        var details = new TreeMap<String, String>();
        details.put(RECORDS, Long.toString(records));
        details.put(BYTES, Long.toString(bytes));
        topics.forEach((topic, text) -> details.put(TOPIC + topic, text));
        return details;
    }

    /** Returns whether the stored form of {@link #details} names the truncation of a salvage. */
    public static boolean includes(Map<String, String> stored, RecordValue.Salvage salvage) {
        return List.of(stored.getOrDefault(TOPIC + salvage.topic(), "").split(",", -1))
                .contains(salvage.partition() + ":" + salvage.reason() + " " + salvage.fromOffset() + ".."
                        + salvage.endOffset() + " " + salvage.records() + "/" + salvage.bytes());
    }

    /** Returns one line for operators. */
    public String summary(String mirror) {
        return records + " (" + Plural.of(bytes, "byte") + ", in " + Plural.of(cuts, "truncation")
                + "), salvaged first: `mirrorctl salvage list " + mirror + "`";
    }
}
