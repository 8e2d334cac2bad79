// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import io.kmirrord.daemon.coordinator.sync.RemovalDelay;
import io.kmirrord.daemon.coordinator.sync.groups.OffsetOrigins.Orphans;
import io.kmirrord.model.assessment.SyncReason;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.statemachine.StateName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Delays the removal of offsets that the source may have lost rather than deleted. Confined to one thread.
 *
 * @param nowMs wall clock
 */
record VanishedOffsets(GroupFacts facts, OffsetOrigins origins, long nowMs) {
    /**
     * Starts the delay of confirmed offsets if most groups are gone, or if the source did not record their deletion.
     *
     * @param missing all offsets that the source lacks
     * @param log of the source, read after they were found missing
     */
    void detect(List<Orphans> missing, List<Orphans> confirmed, OffsetsLog log) {
        long gone = Stream.concat(confirmed.stream(), missing.stream().filter(this::keeps))
                .filter(Orphans::isWhole)
                .map(Orphans::group)
                .distinct()
                .count();
        // Groups that are missing for another reason do not show that the source is intact.
        Set<String> intact = origins.groups();
        missing.forEach(one -> intact.remove(one.group()));
        boolean mass = RemovalDelay.isMass(gone, gone + intact.size());
        for (Orphans one : confirmed) {
            if (one.tracked().vanishedMs() == 0 && (mass || one.tracked().lacksTombstone(log.end(one.group())))) {
                one.tracked().vanished(nowMs);
            }
        }
    }

    boolean keeps(Orphans offsets) {
        long sinceMs = offsets.tracked().vanishedMs();
        return sinceMs != 0 && facts.delay().keeps(sinceMs, nowMs);
    }

    /** Returns by group since when offsets in a topic are kept. */
    Map<String, Long> kept(String topic) {
        Map<String, Long> kept = origins.vanished(facts, topic);
        kept.values().removeIf(sinceMs -> !facts.delay().keeps(sinceMs, nowMs));
        return kept;
    }

    /** Reports the kept offsets of all topics that have not stopped. It needs no response from the source. */
    List<Skipped> report() {
        List<Skipped> report = new ArrayList<>();
        facts.states().entrySet().stream()
                .filter(one -> one.getValue() != StateName.STOPPED)
                .map(one -> one.getKey().topic())
                .distinct()
                .sorted()
                .forEach(topic -> kept(topic).forEach((group, sinceMs) -> report.add(item(group, topic, sinceMs))));
        return report;
    }

    private Skipped item(String group, String topic, long sinceMs) {
        return new Skipped(
                "group",
                GroupPlanner.shown(group) + " in " + topic,
                SyncReason.OFFSETS_VANISHED.name(),
                "its offsets vanished on the source, which may have lost __consumer_offsets: "
                        + facts.delay().text(sinceMs));
    }
}
