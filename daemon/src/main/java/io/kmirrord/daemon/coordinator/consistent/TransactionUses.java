// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent;

import io.kmirrord.daemon.coordinator.sync.MirrorState;
import io.kmirrord.model.view.JournalStart;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.Releases;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.model.view.TransactionUse;
import io.kmirrord.statetopic.Consistency;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Stores what a mirror's coordinator learns about transactions, so that a failover can decide without it. Thread-safe; blocks. */
final class TransactionUses {
    private final MirrorState state;

    TransactionUses(MirrorState state) {
        this.state = state;
    }

    /** Adds topics that have a transactional batch. */
    void written(Set<String> topics) {
        add(topics.stream().map(List::of).toList(), topics);
    }

    /** Adds topics in which no partition has a transactional batch, unless transactions are known to use them. */
    synchronized void plain(Set<String> topics) {
        if (!topics.isEmpty()) {
            state.write(state.readOwn(view -> Consistency.of(view, state.mirror()).stream()
                    .flatMap(stored ->
                            topics.stream().filter(topic -> !stored.uses().containsKey(topic)))
                    .map(topic -> new StateRecord(
                            new RecordKey.TransactionUse(state.mirror(), topic),
                            TransactionUse.none(since(view), state.nowMs())))
                    .toList()));
        }
    }

    /** Adds sets of topics that transactions connect. */
    void linked(List<List<String>> sets) {
        add(sets, Set.of());
    }

    private synchronized void add(List<List<String>> sets, Set<String> written) {
        if (!sets.isEmpty()) {
            state.write(state.readOwn(view -> Consistency.of(view, state.mirror())
                    .filter(_ -> Releases.isUpgraded(view, state.nowMs()))
                    .map(stored -> changes(stored, since(view), sets, written))
                    .orElse(List.of())));
        }
    }

    private long since(StateView view) {
        return view.mirror(state.mirror()).orElseThrow().sinceGeneration();
    }

    private List<StateRecord> changes(Consistency stored, long since, List<List<String>> sets, Set<String> written) {
        List<List<String>> all = new ArrayList<>(stored.transactionSets());
        all.addAll(sets);
        List<StateRecord> records = new ArrayList<>();
        for (List<String> set : stored.merged(all)) {
            for (String topic : set) {
                TransactionUse before = stored.uses().get(topic);
                boolean has = written.contains(topic) || (before != null && before.written());
                if (before == null
                        || before.written() != has
                        || !before.linkedTo().equals(set.getFirst())) {
                    records.add(new StateRecord(
                            new RecordKey.TransactionUse(state.mirror(), topic),
                            new TransactionUse(since, has, set.getFirst(), state.nowMs())));
                }
            }
        }
        return records;
    }

    /** Switches the journal on, unless the mirror's settings decide. */
    void startJournal() {
        state.write(state.readOwn(view -> view.mirror(state.mirror()).stream()
                .map(definition -> new StateRecord(
                        new RecordKey.JournalStart(state.mirror()),
                        new JournalStart(definition.sinceGeneration(), state.nowMs())))
                .toList()));
    }
}
