// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server;

import io.kmirrord.cli.mirror.ConsistentPlan;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** No quota rejects a failover, so the records of those that changed nothing are bounded by removing each principal's oldest. Pure. */
final class RepeatedFailovers {
    /** Marks the receipt of such a failover, among the details of its outcome. */
    static final String KEY = "api.repeated";

    static final int KEPT = 100;

    private record Repeat(String id, String principal, long fromMs, long toMs) {
        /** A consistent failover has a history entry even if it is rejected. */
        boolean wrote(String entryId, RecordValue.Operation entry) {
            return entryId.equals(id)
                    || (entry.verb().equals(ConsistentPlan.NAME)
                            && entry.claimedBy().equals(principal)
                            && entry.atMs() >= fromMs
                            && entry.atMs() <= toMs);
        }
    }

    private RepeatedFailovers() {}

    /** The state that a failover can change. */
    record Effects(Map<String, StateView.DesiredTopic> topics, Set<String> drilled, int revision) {
        static Effects of(StateView view, String mirror) {
            return new Effects(view.topics(mirror), view.drilled(mirror), view.revision(mirror));
        }
    }

    static List<StateRecord> tombstones(StateView view, String mirror, String principal) {
        Map<RecordKey.Operation, RecordValue.Operation> entries = view.operations(mirror);
        List<Repeat> repeats = new ArrayList<>();
        entries.forEach((key, entry) -> view.get(new RecordKey.OperationOutcome(mirror, key.operationId()))
                .map(RecordValue.Outcome.class::cast)
                .filter(outcome ->
                        outcome.details().containsKey(KEY) && entry.claimedBy().equals(principal))
                .ifPresent(outcome ->
                        repeats.add(new Repeat(key.operationId(), entry.claimedBy(), entry.atMs(), outcome.atMs()))));
        List<Repeat> oldest = repeats.stream()
                .sorted(Comparator.comparingLong(Repeat::toMs).reversed())
                .skip(KEPT)
                .toList();
        // A request that timed out can still have stopped topics, and its entry is then the evidence of that move.
        Set<String> effective = view.topics(mirror).keySet().stream()
                .flatMap(topic -> view.desiredKeys(mirror, topic).stream())
                .map(RecordKey.MirrorTopic::operationId)
                .collect(Collectors.toSet());
        List<StateRecord> tombstones = new ArrayList<>();
        entries.forEach((key, entry) -> {
            if (!effective.contains(key.operationId())
                    && oldest.stream().anyMatch(one -> one.wrote(key.operationId(), entry))) {
                tombstones.add(new StateRecord(key, null));
                tombstones.add(new StateRecord(new RecordKey.OperationOutcome(mirror, key.operationId()), null));
            }
        });
        return tombstones;
    }
}
