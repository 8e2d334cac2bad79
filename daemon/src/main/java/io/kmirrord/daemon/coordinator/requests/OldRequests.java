// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.requests;

import io.kmirrord.model.codec.OutcomeParts;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.StateRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds abandoned requests and outcomes. The requester normally removes them, unless it has died. Confined to one thread; time is an
 * argument.
 */
public final class OldRequests {
    /** Exceeds the usual clock skew between hosts, and gives an operator time to investigate a failure. */
    static final long KEEP_NS = 120_000_000_000L;

    private record Seen(long expiresMs, long atNs) {}

    private final Map<RecordKey.Request, Seen> requests = new HashMap<>();
    private final Set<RecordKey.RequestOutcome> outcomes = new HashSet<>();

    /** Returns whether a record is relevant to this class. Pure. */
    public static boolean follows(StateRecord record) {
        return record.key() instanceof RecordKey.Request || record.key() instanceof RecordKey.RequestOutcome;
    }

    /** Processes a record. Records must be passed in the order in which they were read. */
    public void take(StateRecord record, long nowNs) {
        if (record.key() instanceof RecordKey.Request key) {
            if (record.value() instanceof DaemonRequest request) {
                requests.putIfAbsent(key, new Seen(request.expiresMs(), nowNs));
            } else {
                requests.remove(key);
            }
        } else if (record.key() instanceof RecordKey.RequestOutcome key) {
            if (record.value() == null) {
                outcomes.remove(key);
            } else {
                outcomes.add(key);
            }
        }
    }

    /**
     * Returns tombstones of requests that expired long ago and of outcomes without a request.
     *
     * @param mirrors those to check
     * @param nowMs wall clock
     */
    public List<StateRecord> tombstones(Predicate<String> mirrors, long nowNs, long nowMs) {
        List<StateRecord> tombstones = new ArrayList<>();
        requests.forEach((key, seen) -> {
            if (mirrors.test(key.mirror()) && nowNs - seen.atNs() >= KEEP_NS && seen.expiresMs() <= nowMs) {
                tombstones.add(new StateRecord(key, null));
            }
        });
        outcomes.forEach(key -> {
            if (mirrors.test(key.mirror())
                    && !requests.containsKey(
                            new RecordKey.Request(key.mirror(), OutcomeParts.whole(key.requestId())))) {
                tombstones.add(new StateRecord(key, null));
            }
        });
        return tombstones;
    }
}
