// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.Request;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Calls that wait for the controller's next event, in the order of their arrival. Thread-safe. */
final class EpochCalls {
    static final int MAX_RECORDS_PER_EVENT = 500;

    private final List<Call> waiting = new ArrayList<>();

    /** Part of a request that fits into one event. Its outcome is written before it is read, under the caller's lock. */
    static final class Call {
        private final Request.EnsureEpoch request;
        private final SortedMap<Integer, Integer> minEpochs = new TreeMap<>();
        private @Nullable BridgeException refusal;
        private long offset = -1;
        private boolean done;

        private Call(Request.EnsureEpoch request) {
            this.request = request;
        }

        Request.EnsureEpoch request() {
            return request;
        }

        SortedMap<Integer, Integer> minEpochs() {
            return minEpochs;
        }

        /** The first rejection wins, so the call's own takes precedence over the event's. */
        void refuse(BridgeException problem) {
            if (refusal == null) {
                refusal = problem;
            }
            done = true;
        }

        void committed(long at) {
            offset = at;
            done = true;
        }

        boolean isDone() {
            return done;
        }

        /** Returns the offset at which the outcome is in force, or throws the call's rejection. */
        long offset() throws BridgeException {
            if (refusal != null) {
                throw refusal;
            }
            return offset;
        }
    }

    /** Adds a request, split into one call for each event that it needs. */
    synchronized List<Call> add(Request.EnsureEpoch request) {
        List<Call> calls = new ArrayList<>();
        for (Map.Entry<Integer, Integer> entry : new TreeMap<>(request.minEpochs()).entrySet()) {
            if (calls.isEmpty() || calls.get(calls.size() - 1).minEpochs().size() == MAX_RECORDS_PER_EVENT) {
                calls.add(new Call(request));
            }
            calls.get(calls.size() - 1).minEpochs().put(entry.getKey(), entry.getValue());
        }
        waiting.addAll(calls);
        return calls;
    }

    /**
     * Takes the calls of the next event: as many as fit, and one for each topic, since a decision does not see the records of
     * another one in the same event.
     */
    synchronized List<Call> next() {
        List<Call> taken = new ArrayList<>();
        Set<UUID> topics = new HashSet<>();
        int records = 0;
        for (Iterator<Call> calls = waiting.iterator(); calls.hasNext(); ) {
            Call call = calls.next();
            int size = call.minEpochs().size();
            if (records + size <= MAX_RECORDS_PER_EVENT
                    && topics.add(call.request().topicId())) {
                taken.add(call);
                records += size;
                calls.remove();
            }
        }
        return taken;
    }
}
