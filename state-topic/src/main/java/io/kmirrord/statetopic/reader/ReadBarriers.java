// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.reader;

import io.kmirrord.statetopic.StateTopicException;
import io.kmirrord.statetopic.StateTopicException.Reason;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The pending requests to read to the end of the topic. Confined to the view's thread; no clock, no I/O.
 *
 * <p>Each partition has at most one end offset request in flight. Barriers that arrive meanwhile share the next one. So thousands of
 * barriers cost few requests, and a partition that does not respond delays only its own barriers.
 *
 * <p>The end requested is the HW, not the LSO: a transaction whose commit was acknowledged may still have markers in flight, and the LSO is
 * below it. The reader, which reads committed records only, passes the HW once the markers have arrived.
 */
final class ReadBarriers {
    private final Map<Integer, List<ReadBarrier>> next = new HashMap<>();
    private final Map<Integer, List<ReadBarrier>> requested = new HashMap<>();
    private final Set<ReadBarrier> open = new HashSet<>();

    void add(ReadBarrier barrier, Set<Integer> partitions) {
        open.add(barrier);
        partitions.forEach(partition ->
                next.computeIfAbsent(partition, p -> new ArrayList<>()).add(barrier));
    }

    /** Returns the partitions whose end offsets to request now. Each result is reported through {@link #answered} or {@link #refused}. */
    Set<Integer> toAsk() {
        Set<Integer> ask = new TreeSet<>(next.keySet());
        ask.removeAll(requested.keySet());
        for (int partition : ask) {
            requested.put(partition, next.getOrDefault(partition, List.of()));
            next.remove(partition);
        }
        return ask;
    }

    void answered(int partition, long end) {
        List<ReadBarrier> barriers = requested.remove(partition);
        if (barriers != null) {
            barriers.forEach(barrier -> barrier.target(partition, end));
        }
    }

    void refused(int partition, StateTopicException failure) {
        List<ReadBarrier> barriers = requested.remove(partition);
        if (barriers != null) {
            barriers.stream()
                    .filter(barrier -> barrier.waitsFor(partition))
                    .forEach(barrier -> finish(barrier, failure));
        }
    }

    /** Ends the wait for partitions without a leader: callers that need them fail immediately. */
    void leaderless(List<ReadBarrier> waiting, Set<Integer> partitions) {
        for (ReadBarrier barrier : waiting) {
            barrier.leaderless(partitions);
            if (partitions.stream().anyMatch(barrier::waitsFor)) {
                finish(
                        barrier,
                        new StateTopicException(
                                Reason.UNREACHABLE,
                                "partitions " + new TreeSet<>(partitions)
                                        + " of the state topic have no leader: start one of their brokers"));
            }
        }
    }

    /** Returns the pending barriers. */
    List<ReadBarrier> open() {
        return List.copyOf(open);
    }

    /** Completes the barriers that have been reached or have timed out. */
    void check(Map<Integer, Long> read, long nowMs) {
        for (ReadBarrier barrier : List.copyOf(open)) {
            if (barrier.reached(read)) {
                open.remove(barrier);
                barrier.done(null);
            } else if (barrier.expired(nowMs)) {
                finish(
                        barrier,
                        new StateTopicException(
                                Reason.TIMEOUT,
                                "the state topic was not read to its end in time: " + barrier.missing(read)
                                        + "check the leaders of these partitions, and check for open transactions"));
            }
        }
    }

    void failAll(StateTopicException failure) {
        List.copyOf(open).forEach(barrier -> finish(barrier, failure));
        next.clear();
    }

    private void finish(ReadBarrier barrier, StateTopicException failure) {
        if (open.remove(barrier)) {
            barrier.done(failure);
        }
    }
}
