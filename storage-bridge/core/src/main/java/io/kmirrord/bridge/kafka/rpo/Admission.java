// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.rpo;

import io.kmirrord.bridge.rpo.Exposure;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The admission rule of one partition under one leader epoch. Thread-safe; {@link #admits} takes no lock.
 *
 * <p>Each confirmation samples the log end. The newest sample that the destination has reached is the base. Every record that
 * the destination lacks was appended after the base was sampled, and writes are admitted for one limit from that time. A new
 * leader has no base, because it does not know when its predecessor accepted the records of its log.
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
    private final Deque<Sample> unreached = new ArrayDeque<>();
    private final ConfirmedOffset confirmed = new ConfirmedOffset();
    private volatile @Nullable Sample base;
    private volatile long transactionSeenMs = Long.MIN_VALUE;
    private volatile @Nullable Search searched;

    Admission(int leaderEpoch, long nowMs) {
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

    boolean admits(long nowMs, long maxMs) {
        Sample present = base;
        return present != null && nowMs - present.atMs() < maxMs;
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

    Exposure exposure(long nowMs) {
        Sample present = base;
        return present == null
                ? new Exposure(-1, Math.max(0, nowMs - createdMs))
                : new Exposure(Math.max(0, nowMs - present.atMs()), -1);
    }
}
