// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync;

import io.kmirrord.model.codec.RecordSize;
import io.kmirrord.model.view.Clauses;
import io.kmirrord.model.view.Coordinated;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Builds and reads the reports of items that a sync skips. Pure. */
public final class SyncReports {
    /** Subject of the reports of topic discovery. */
    public static final String TOPICS = Coordinated.DISCOVERY;

    /** The maximum number of items in a report, whose record must stay small. */
    private static final int SKIPPED_SHOWN = 100;

    /** A group id can have 32,767 bytes, and a text can list all partitions of a topic. */
    private static final int NAME_CHARS = 500;

    private static final int TEXT_CHARS = 2_000;
    private static final int CLAUSE_CHARS = 600;

    private SyncReports() {}

    /** Returns the reports on a subject, one of each daemon that ever coordinated the mirror. */
    public static Map<RecordKey.SyncReport, RecordValue.SyncReport> of(StateView view, String mirror, String subject) {
        Map<RecordKey.SyncReport, RecordValue.SyncReport> own = view.syncReports(mirror);
        own.keySet().removeIf(key -> !key.subject().equals(subject));
        return own;
    }

    private static Map<String, Integer> counts(List<Skipped> skipped) {
        Map<String, Integer> counts = new TreeMap<>();
        skipped.forEach(one -> counts.merge(one.reason(), 1, Integer::sum));
        return counts;
    }

    /**
     * Selects the items that are reported by name, in their order. Each reason gets an equal share, so that a frequent
     * reason does not hide a rare one.
     */
    private static List<Skipped> shown(List<Skipped> skipped) {
        Map<String, Integer> seen = new HashMap<>();
        List<Integer> nth = skipped.stream()
                .map(one -> seen.merge(one.reason(), 1, Integer::sum))
                .toList();
        return IntStream.range(0, skipped.size())
                .boxed()
                .sorted(Comparator.<Integer>comparingInt(nth::get)
                        .thenComparing(index -> skipped.get(index).reason()))
                .limit(SKIPPED_SHOWN)
                .sorted()
                .map(skipped::get)
                .map(SyncReports::shortened)
                .toList();
    }

    /** The text and its clauses share one allowance. */
    private static Skipped shortened(Skipped item) {
        Clauses clauses =
                item.clauses() == null ? null : item.clauses().map(part -> RecordSize.shortened(part, CLAUSE_CHARS));
        return new Skipped(
                item.kind(),
                RecordSize.shortened(item.name(), NAME_CHARS),
                item.reason(),
                RecordSize.shortened(
                        item.text(),
                        TEXT_CHARS - (clauses == null ? 0 : clauses.joined().length())),
                item.offsets(),
                clauses);
    }

    /**
     * Returns a node's report, and tombstones for those of other nodes; nothing if the report is unchanged.
     *
     * @param before as {@link #of} returns them
     * @param key of the node's own report
     */
    public static List<StateRecord> changes(
            Map<RecordKey.SyncReport, RecordValue.SyncReport> before,
            RecordKey.SyncReport key,
            List<Skipped> skipped,
            long nowMs) {
        return changes(before, key, new RecordValue.SyncReport(shown(skipped), counts(skipped), nowMs));
    }

    /** As {@link #changes}, for a failed round: the last round's skipped items are kept, because nothing newer is known. */
    public static List<StateRecord> failure(
            Map<RecordKey.SyncReport, RecordValue.SyncReport> before,
            RecordKey.SyncReport key,
            Skipped failure,
            long nowMs) {
        List<Skipped> skipped = new ArrayList<>(List.of(failure));
        Map<String, Integer> counts = new TreeMap<>();
        before.values().stream()
                .max(Comparator.comparingLong(RecordValue.SyncReport::atMs))
                .ifPresent(last -> {
                    last.skipped().stream()
                            .filter(one -> !one.reason().equals(failure.reason()))
                            .forEach(skipped::add);
                    counts.putAll(last.counts());
                });
        counts.put(failure.reason(), 1);
        return changes(before, key, new RecordValue.SyncReport(skipped, counts, nowMs));
    }

    private static List<StateRecord> changes(
            Map<RecordKey.SyncReport, RecordValue.SyncReport> before,
            RecordKey.SyncReport key,
            RecordValue.SyncReport report) {
        RecordValue.SyncReport own = before.get(key);
        List<StateRecord> records = new ArrayList<>();
        boolean same = own == null
                ? report.skipped().isEmpty()
                : own.skipped().equals(report.skipped()) && own.counts().equals(report.counts());
        if (!same) {
            records.add(new StateRecord(key, report));
        }
        before.keySet().stream()
                .filter(other -> !other.equals(key))
                .forEach(other -> records.add(new StateRecord(other, null)));
        return records;
    }
}
