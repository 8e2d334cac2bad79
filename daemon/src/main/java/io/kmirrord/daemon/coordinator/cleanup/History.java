// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.cleanup;

import io.kmirrord.model.codec.RecordSize;
import io.kmirrord.model.view.ApiReceipts;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.RejectedOperation;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StoredVerb;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The entries of a mirror's history, the newest first. Immutable and pure. */
record History(List<Entry> entries) {
    /** The average that a number of entries may take. One entry of a mirror with thousands of topics can exceed a megabyte. */
    private static final long BYTES_PER_ENTRY = 16_000;

    private static final int KEPT_AT_ANY_SIZE = 10;

    /** These commands write an entry before the coordinator decides, and record details only about topics that they have changed. */
    private static final Set<StoredVerb> REQUESTS = Set.of(
            StoredVerb.SYNC,
            StoredVerb.START,
            StoredVerb.PROMOTE,
            StoredVerb.CONSISTENT_FAILOVER,
            StoredVerb.CONSISTENT_DRILL);

    enum Kind {
        CHANGE,
        /** A request that changed nothing. */
        ATTEMPT,
        /** The admin API's record of an Idempotency-Key. */
        RECEIPT
    }

    /** @param endedMs the time of its outcome, -1 without one */
    record Entry(String id, Kind kind, long atMs, long endedMs, long bytes) {}

    static History of(List<StateRecord> records) {
        Map<String, StateRecord> outcomes = new HashMap<>();
        for (StateRecord record : records) {
            if (record.key() instanceof RecordKey.OperationOutcome key) {
                outcomes.put(key.operationId(), record);
            }
        }
        List<Entry> entries = new ArrayList<>();
        for (StateRecord record : records) {
            if (record.key() instanceof RecordKey.Operation key
                    && record.value() instanceof RecordValue.Operation operation) {
                Optional<StateRecord> stored = Optional.ofNullable(outcomes.get(key.operationId()));
                Optional<RecordValue.Outcome> outcome =
                        stored.map(StateRecord::value).map(RecordValue.Outcome.class::cast);
                entries.add(new Entry(
                        key.operationId(),
                        kind(operation.verb(), outcome),
                        operation.atMs(),
                        outcome.map(RecordValue.Outcome::atMs).orElse(-1L),
                        RecordSize.of(record) + stored.map(RecordSize::of).orElse(0L)));
            }
        }
        entries.sort(Comparator.comparingLong(Entry::atMs).reversed().thenComparing(Entry::id));
        return new History(entries);
    }

    private static Kind kind(String verb, Optional<RecordValue.Outcome> outcome) {
        if (verb.equals(ApiReceipts.VERB)) {
            return Kind.RECEIPT;
        }
        boolean nothing = outcome.filter(one -> one.details().keySet().stream().allMatch(RejectedOperation::owns))
                .isPresent();
        return nothing && StoredVerb.of(verb).filter(REQUESTS::contains).isPresent() ? Kind.ATTEMPT : Kind.CHANGE;
    }

    /** Returns the ids of the newest entries. Only changes displace a change, and only receipts a receipt. */
    Set<String> newest(int count) {
        Set<String> ids = first(only(Kind.CHANGE), count);
        ids.addAll(first(only(Kind.CHANGE, Kind.ATTEMPT), count));
        ids.addAll(first(only(Kind.RECEIPT), count));
        return ids;
    }

    /** Returns the ids of the first changes that have ended since a time. */
    Set<String> firstSince(long sinceMs, int count) {
        return first(
                only(Kind.CHANGE)
                        .filter(entry -> entry.endedMs() >= sinceMs)
                        .sorted(Comparator.comparingLong(Entry::endedMs)),
                count);
    }

    private Stream<Entry> only(Kind... kinds) {
        return entries.stream().filter(entry -> List.of(kinds).contains(entry.kind()));
    }

    private static Set<String> first(Stream<Entry> entries, int count) {
        Set<String> ids = new HashSet<>();
        long bytes = 0;
        for (Entry entry : entries.limit(count).toList()) {
            bytes += entry.bytes();
            if (ids.size() < KEPT_AT_ANY_SIZE || bytes <= count * BYTES_PER_ENTRY) {
                ids.add(entry.id());
            }
        }
        return ids;
    }
}
