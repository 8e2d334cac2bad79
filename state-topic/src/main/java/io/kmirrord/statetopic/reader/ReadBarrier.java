// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.reader;

import io.kmirrord.statetopic.StateTopicException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A pending request to read to the end of the topic. Confined to the view's thread. */
final class ReadBarrier {
    private final boolean ledOnly;
    private final Set<Integer> unknown;
    private final Map<Integer, Long> targets = new HashMap<>();
    private final Consumer<@Nullable StateTopicException> whenDone;
    private final long deadlineMs;

    /**
     * Starts without target offsets.
     *
     * @param ledOnly partitions without a leader are not waited for
     * @param whenDone called once, with null when everything has been read
     */
    ReadBarrier(
            Set<Integer> partitions,
            boolean ledOnly,
            long deadlineMs,
            Consumer<@Nullable StateTopicException> whenDone) {
        this.ledOnly = ledOnly;
        this.unknown = new TreeSet<>(partitions);
        this.deadlineMs = deadlineMs;
        this.whenDone = whenDone;
    }

    void target(int partition, long offset) {
        if (unknown.remove(partition)) {
            targets.put(partition, offset);
        }
    }

    /** Records partitions that had no leader at some time since this barrier was created. */
    void leaderless(Set<Integer> partitions) {
        if (ledOnly) {
            unknown.removeAll(partitions);
            targets.keySet().removeAll(partitions);
        }
    }

    boolean waitsFor(int partition) {
        return unknown.contains(partition) || targets.containsKey(partition);
    }

    boolean reached(Map<Integer, Long> read) {
        targets.entrySet().removeIf(target -> read.getOrDefault(target.getKey(), -1L) >= target.getValue());
        return unknown.isEmpty() && targets.isEmpty();
    }

    boolean expired(long nowMs) {
        return nowMs >= deadlineMs;
    }

    /** Describes the partitions that have not been read to their end yet. */
    String missing(Map<Integer, Long> read) {
        StringBuilder text = new StringBuilder();
        targets.forEach((partition, offset) -> text.append("partition ")
                .append(partition)
                .append(" is read up to offset ")
                .append(read.getOrDefault(partition, -1L))
                .append(" of ")
                .append(offset)
                .append("; "));
        return unknown.isEmpty()
                ? text.toString()
                : text + "the end offsets of partitions " + unknown + " are unknown; ";
    }

    void done(@Nullable StateTopicException failure) {
        whenDone.accept(failure);
    }
}
