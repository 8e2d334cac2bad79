// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.reader;

import io.kmirrord.statetopic.Health;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.Uuid;

/**
 * Evaluates observations of the topic (hazards.md#state-topic-rollback, hazards.md#lost-state-topic). No clock, no I/O. Confined to one
 * thread.
 *
 * <p>LOST is final, so several checks must confirm a suspected loss. Different brokers may respond to them. Until then the view is
 * UNREACHABLE. A partition that does not respond, or whose records are not read, makes it UNREACHABLE only after a longer time than an
 * election or a dead writer's transaction takes. A leaderless partition is no reason to stop: when few brokers remain, some partitions have
 * no leader, and a failover must continue with the others.
 */
final class HealthRules {
    private static final int CHECKS = 5;
    private static final String REMEDY =
            ". Stop the daemons, determine the cause, restore the topic or use 'mirrorctl state import',"
                    + " and restart the daemons; the fences remain in force in the meantime";

    private record Wait(long end, long sinceMs) {}

    private final String topic;
    private final Uuid expected;
    private final Map<Integer, Long> firstStarts;
    private final long patienceMs;
    private final Map<Integer, Wait> waits = new HashMap<>();
    /** End offsets that the reader has not reached, by partition and time of the check; kept for {@code patienceMs}. */
    private final Map<Integer, NavigableMap<Long, Long>> unreadEnds = new HashMap<>();

    private Health health = Health.HEALTHY;
    private String vanished = "";
    private int doubts;

    /**
     * Starts in the healthy state.
     *
     * @param firstStarts log start offsets of all partitions when the topic was opened
     * @param patienceMs how long a partition may stay unresponsive or unread
     */
    HealthRules(String topic, Uuid expected, Map<Integer, Long> firstStarts, long patienceMs) {
        this.topic = topic;
        this.expected = expected;
        this.firstStarts = Map.copyOf(firstStarts);
        this.patienceMs = patienceMs;
    }

    /** Records that the consumer's position no longer exists. The next check that gets a response determines the reason. */
    void positionVanished(String text) {
        vanished = text;
    }

    /** Returns whether the next check should come soon. */
    boolean inDoubt() {
        return health.state() == Health.State.UNREACHABLE || !vanished.isEmpty();
    }

    Health health() {
        return health;
    }

    /** Returns end offsets, by partition, that have stayed unread for the given time: an open transaction hides them. */
    Map<Integer, Long> hidden(long nowMs, long forMs) {
        Map<Integer, Long> hidden = new HashMap<>();
        unreadEnds.forEach((partition, ends) -> {
            Map.Entry<Long, Long> old = ends.floorEntry(nowMs - forMs);
            if (old != null) {
                hidden.put(partition, old.getValue());
            }
        });
        return hidden;
    }

    private void recordUnreadEnds(TopicObservation seen, long nowMs) {
        unreadEnds.keySet().removeAll(seen.leaderless());
        seen.ends().forEach((partition, end) -> {
            NavigableMap<Long, Long> ends = unreadEnds.computeIfAbsent(partition, key -> new TreeMap<>());
            long read = seen.readBefore().getOrDefault(partition, 0L);
            ends.put(nowMs, end);
            // An earlier end above this one was truncated: new transactions may get its offsets.
            ends.values().removeIf(earlier -> earlier <= read || earlier > end);
            ends.headMap(nowMs - patienceMs).clear();
        });
    }

    /** Evaluates the result of a check. */
    Health judge(TopicObservation seen, long nowMs) {
        if (health.state() != Health.State.LOST) {
            health = judgeAnew(seen, nowMs);
        }
        return health;
    }

    private Health judgeAnew(TopicObservation seen, long nowMs) {
        if (!seen.failure().isEmpty()) {
            return new Health(Health.State.UNREACHABLE, seen.failure());
        }
        String doubt = doubt(seen);
        if (!doubt.isEmpty()) {
            doubts++;
            return doubts >= CHECKS || !vanished.isEmpty()
                    ? new Health(Health.State.LOST, doubt + REMEDY)
                    : new Health(Health.State.UNREACHABLE, doubt + "; checking again");
        }
        doubts = 0;
        String shorter = shorter(seen);
        if (!shorter.isEmpty()) {
            return new Health(Health.State.UNREACHABLE, shorter + "; checking again");
        }
        recordUnreadEnds(seen, nowMs);
        String waiting = waiting(seen, nowMs);
        return waiting.isEmpty() ? Health.HEALTHY : new Health(Health.State.UNREACHABLE, waiting);
    }

    private String doubt(TopicObservation seen) {
        if (seen.id().isEmpty()) {
            return "topic " + topic + " (id " + expected + ") was deleted";
        }
        if (!seen.id().get().equals(expected)) {
            return "topic " + topic + " was replaced: its id was " + expected + " and is "
                    + seen.id().get();
        }
        if (!vanished.isEmpty()) {
            return vanished;
        }
        for (var start : new TreeMap<>(seen.starts()).entrySet()) {
            long first = firstStarts.getOrDefault(start.getKey(), 0L);
            if (start.getValue() > first) {
                return "records of partition " + start.getKey() + " of topic " + topic
                        + " were deleted: its log start offset moved from " + first + " to " + start.getValue();
            }
        }
        return "";
    }

    /**
     * A deposed leader that is unaware of the election responds like this too. The consumer knows leader epochs, so its report is
     * conclusive; see {@link #positionVanished}.
     */
    private String shorter(TopicObservation seen) {
        for (var end : new TreeMap<>(seen.ends()).entrySet()) {
            long read = seen.readBefore().getOrDefault(end.getKey(), 0L);
            if (end.getValue() < read) {
                return "partition " + end.getKey() + " of topic " + topic + " was read up to offset " + read
                        + " but now ends at " + end.getValue();
            }
        }
        return "";
    }

    private String waiting(TopicObservation seen, long nowMs) {
        TreeSet<Integer> silent = new TreeSet<>();
        TreeSet<Integer> unread = new TreeSet<>();
        for (int partition : firstStarts.keySet()) {
            Long end = seen.ends().get(partition);
            long read = seen.readBefore().getOrDefault(partition, 0L);
            if (seen.leaderless().contains(partition)) {
                // A leaderless partition gets no writes, so the records read from it stay current.
                waits.remove(partition);
                continue;
            }
            Wait wait = waits.get(partition);
            if (end != null && (wait == null || wait.end() < 0 || read >= wait.end())) {
                wait = read >= end ? null : new Wait(end, nowMs);
            } else if (end == null && wait == null) {
                wait = new Wait(-1, nowMs);
            }
            if (wait == null) {
                waits.remove(partition);
                continue;
            }
            waits.put(partition, wait);
            if (nowMs - wait.sinceMs() > patienceMs) {
                (wait.end() < 0 ? silent : unread).add(partition);
            }
        }
        List<String> reasons = new ArrayList<>();
        if (!silent.isEmpty()) {
            reasons.add("partitions " + silent + " are not responding");
        }
        if (!unread.isEmpty()) {
            reasons.add("partitions " + unread + " have not been read to their end");
        }
        return reasons.isEmpty()
                ? ""
                : "topic " + topic + " has not been fully readable for more than " + patienceMs / 1_000 + " s: "
                        + String.join(", and ", reasons) + ". Check their leaders, and check for open transactions";
    }
}
