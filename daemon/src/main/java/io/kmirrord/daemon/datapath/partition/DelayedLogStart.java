// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The source's log start offset as it was one window ago. A consistent failover moves consumer groups back, so it needs the
 * records that the source has deleted since. Time passes only with responses of the source: the failover may come long after the
 * last one. Used by one thread.
 */
final class DelayedLogStart {
    /** The most time that one call adds, so that neither an outage nor a step of the wall clock uses up the window. */
    private static final long MAX_STEP_MS = 10_000;

    /** Bounds the memory. A log start offset is late by at most the window divided by this. */
    private static final int SAMPLES_PER_WINDOW = 16;

    private record Sample(long offset, long seenMs) {}

    /** Not due yet, oldest first. */
    private final Deque<Sample> waiting = new ArrayDeque<>();

    private long lastResponseMs = -1;
    private long elapsedMs;
    private long due = -1;

    /**
     * Returns the highest log start offset that the source has reported for at least the window; -1 if there is none yet.
     *
     * @param sourceStart in the source's latest response, -1 if there was none
     * @param responseMs wall clock of that response
     */
    long next(long sourceStart, long responseMs, long windowMs) {
        if (sourceStart < 0 || responseMs < 0) {
            return -1;
        }
        if (lastResponseMs >= 0) {
            elapsedMs += Math.max(0, Math.min(responseMs - lastResponseMs, MAX_STEP_MS));
        }
        lastResponseMs = responseMs;
        // A new leader of the source can report a lower offset.
        due = Math.min(due, sourceStart);
        waiting.removeIf(sample -> sample.offset() > sourceStart);
        while (!waiting.isEmpty() && elapsedMs - waiting.getFirst().seenMs() >= windowMs) {
            due = waiting.removeFirst().offset();
        }
        Sample last = waiting.peekLast();
        if (last == null
                ? sourceStart > due
                : sourceStart > last.offset() && elapsedMs - last.seenMs() >= windowMs / SAMPLES_PER_WINDOW) {
            waiting.addLast(new Sample(sourceStart, elapsedMs));
        }
        return due;
    }
}
