// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.writer;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.kafka.common.errors.InterruptException;

/** The queue of pending writes, in order. Thread-safe. Waiting methods throw {@link InterruptException} when interrupted. */
@SuppressWarnings("UndefinedEquals") // Futures are distinguished by identity.
final class WriteQueue {
    private static final long MAX_GROUP_BYTES = 2L << 20;
    private static final long GATHER_NANOS = Duration.ofMillis(15).toNanos();
    private static final long MOST_GATHER_NANOS = 5 * GATHER_NANOS;

    private final int maxWrites;
    private final SequencedMap<CompletableFuture<Void>, PendingWrite> pending = new LinkedHashMap<>();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private boolean closed;

    WriteQueue(int maxWrites) {
        this.maxWrites = maxWrites;
    }

    /** Returns whether the write was accepted: false once closed. It leaves the queue if its future is cancelled. */
    boolean offer(PendingWrite write) {
        lock.lock();
        try {
            if (closed) {
                return false;
            }
            pending.put(write.done(), write);
            var _ = write.done().whenComplete((nothing, problem) -> withdraw(write));
            changed.signalAll();
            return true;
        } finally {
            lock.unlock();
        }
    }

    private void withdraw(PendingWrite write) {
        lock.lock();
        try {
            pending.remove(write.done());
        } finally {
            lock.unlock();
        }
    }

    /** Waits for writes and returns as many as can be sent together, at least one; none once closed and empty. */
    List<PendingWrite> take() {
        lock.lock();
        try {
            while (pending.isEmpty() && !closed) {
                changed.await();
            }
            gather();
            // The gathered writes may have been withdrawn, and an empty group would end the writer.
            while (pending.isEmpty() && !closed) {
                changed.await();
            }
            List<PendingWrite> group = new ArrayList<>();
            long bytes = 0;
            while (group.size() < maxWrites && !pending.isEmpty()) {
                bytes += pending.firstEntry().getValue().bytes();
                if (!group.isEmpty() && bytes > MAX_GROUP_BYTES) {
                    break;
                }
                group.add(pending.pollFirstEntry().getValue());
            }
            return group;
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Waits while further writes keep arriving. The partitions of a command reach each step almost together, and would otherwise
     * split into groups that wait for each other's transactions.
     */
    private void gather() throws InterruptedException {
        long deadlineNanos = System.nanoTime() + MOST_GATHER_NANOS;
        int before = 0;
        while (!closed
                && pending.size() > before
                && pending.size() < maxWrites
                && System.nanoTime() - deadlineNanos < 0) {
            before = pending.size();
            var _ = changed.awaitNanos(GATHER_NANOS);
        }
    }

    /** Waits; returns early, and true, once closed. */
    boolean awaitClose(Duration time) {
        lock.lock();
        try {
            long left = time.toNanos();
            while (!closed && left > 0) {
                left = changed.awaitNanos(left);
            }
            return closed;
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        } finally {
            lock.unlock();
        }
    }

    /** Rejects further writes. Queued writes can still be taken. */
    void close() {
        lock.lock();
        try {
            closed = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Removes and returns the queued writes. */
    List<PendingWrite> rest() {
        lock.lock();
        try {
            List<PendingWrite> rest = List.copyOf(pending.values());
            pending.clear();
            return rest;
        } finally {
            lock.unlock();
        }
    }
}
