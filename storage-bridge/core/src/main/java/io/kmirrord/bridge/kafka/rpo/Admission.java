// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.rpo;

import io.kmirrord.bridge.rpo.Exposure;
import io.kmirrord.bridge.rpo.Limit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The admission rule of one partition under one leader epoch. Thread-safe; {@link #admits} takes no lock.
 *
 * <p>Each confirmation samples the log end. The newest sample that the destination has reached is the base. Every record that
 * the destination lacks was appended after the base was sampled, and writes are admitted for one limit from that time. A new
 * leader has no base; until it has one, it counts from the time that it inherited, if any.
 *
 * <p>Times are milliseconds of a monotonic clock.
 */
final class Admission {
    /** Omitting a sample can only close the partition earlier, here by about 1% of the limit. */
    private static final int SAMPLES_PER_LIMIT = 100;

    private record Sample(long atMs, long logEnd) {}

    private record Search(long attempt, boolean found) {}

    private final int leaderEpoch;
    private final long createdMs;
    private final OptionalLong inheritedMs;
    private final Deque<Sample> unreached = new ArrayDeque<>();
    private final ConfirmedOffset confirmed = new ConfirmedOffset();
    private volatile @Nullable Sample base;
    private volatile long transactionSeenMs = Long.MIN_VALUE;
    private volatile @Nullable Search searched;

    private volatile boolean released;
    private volatile long resumedMs = Long.MIN_VALUE;
    private volatile long ledMs = Long.MIN_VALUE;
    private volatile long recordedMs = Long.MIN_VALUE;
    private volatile boolean met;

    Admission(int leaderEpoch, long nowMs, OptionalLong inheritedMs) {
        this.inheritedMs = inheritedMs;
        this.leaderEpoch = leaderEpoch;
        this.createdMs = nowMs;
    }

    int leaderEpoch() {
        return leaderEpoch;
    }

    ConfirmedOffset confirmed() {
        return confirmed;
    }

    void sawTransaction(long nowMs) {
        transactionSeenMs = nowMs;
    }

    /** Returns whether no transaction was open in a period before the base, or since. The destination then has all markers. */
    boolean isFreeOfTransactions(long periodMs) {
        Sample present = base;
        return present != null && transactionSeenMs < present.atMs() - periodMs;
    }

    /** Returns whether a transaction was seen, or the search finds a producer. That locks the log, so it runs once per attempt. */
    boolean hasTransactionalProducer(long attempt, BooleanSupplier search) {
        Search last = searched;
        if (last == null || last.attempt() != attempt) {
            last = new Search(attempt, search.getAsBoolean());
            searched = last;
        }
        return last.found() || transactionSeenMs != Long.MIN_VALUE;
    }

    /** Returns the time before which the destination has every record; {@link Long#MIN_VALUE} if none is known. */
    long confirmedMs() {
        Sample present = base;
        return present == null ? inheritedMs.orElse(Long.MIN_VALUE) : present.atMs();
    }

    boolean admits(long nowMs, long maxMs) {
        return confirmedMs() > nowMs - maxMs;
    }

    /** Notes a time at which the controller still had this leader epoch. */
    void ledAt(long atMs) {
        ledMs = atMs;
    }

    boolean isSurelyLeader(long nowMs) {
        return ledMs > nowMs - Limit.LEADERSHIP_MS;
    }

    boolean isReleased() {
        return released;
    }

    /** Releases the limit if this leader itself has rejected writes for that long. No inherited time shortens the wait, on which a failover relies. */
    synchronized void releaseIfDue(long nowMs, long maxMs, long releaseAfterMs) {
        if (isSurelyLeader(nowMs) && nowMs - Math.max(createdMs, confirmedMs() + maxMs) >= releaseAfterMs) {
            released = true;
        }
    }

    /** Ends a release. The clock is read afterwards, so that a later sample includes every record of the release. */
    synchronized void resume(LongSupplier clockMs) {
        if (released) {
            released = false;
            resumedMs = clockMs.getAsLong();
        }
    }

    /** Returns whether the destination has every record that a release admitted. */
    synchronized boolean isPastRelease() {
        return !released && confirmedMs() > resumedMs;
    }

    /** Sets whether the last confirmation would permit enforcing the limit. */
    void met(boolean value) {
        met = value;
    }

    boolean isMet() {
        return met;
    }

    /** Returns whether this leader's own confirmed time is more than a period after the one that it last recorded. */
    boolean hasAdvanced(long periodMs) {
        Sample present = base;
        return present != null && present.atMs() - periodMs > recordedMs;
    }

    boolean hasBase() {
        return base != null;
    }

    void recorded(long confirmedMs) {
        recordedMs = confirmedMs;
    }

    /**
     * Records that the destination has everything below an offset, and returns whether that offset reaches the base.
     *
     * @param nowMs must be read before {@code logEnd}
     */
    synchronized boolean confirm(long offset, long nowMs, long logEnd, long maxMs) {
        Sample now = new Sample(nowMs, logEnd);
        Sample reached = base;
        while (!unreached.isEmpty() && unreached.getFirst().logEnd() <= offset) {
            reached = unreached.removeFirst();
        }
        if (logEnd <= offset) {
            reached = now;
        } else if (unreached.isEmpty() || nowMs - unreached.getLast().atMs() >= maxMs / SAMPLES_PER_LIMIT) {
            unreached.addLast(now);
            if (unreached.size() > SAMPLES_PER_LIMIT + 1) {
                unreached.removeFirst(); // older than the limit, so it could admit nothing
            }
        }
        base = reached;
        return reached != null && reached.logEnd() <= offset;
    }

    Exposure exposure(long nowMs, long maxMs) {
        if (released) {
            return Exposure.RELEASED;
        }
        Exposure waiting = new Exposure(-1, Math.max(0, nowMs - createdMs));
        long sinceMs = confirmedMs();
        if (sinceMs == Long.MIN_VALUE) {
            return waiting;
        }
        Exposure aged = new Exposure(Math.max(0, nowMs - sinceMs), -1);
        // An inherited time can be old although the mirror is healthy, which is not worth an alert at each election.
        return base == null && aged.nears(maxMs) && !waiting.exceeds(maxMs) ? waiting : aged;
    }
}
