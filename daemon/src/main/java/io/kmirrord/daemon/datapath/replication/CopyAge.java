// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;

/**
 * The age of a mirror partition: the time since it last had all of its source's records. This is kmirrord's lag in seconds.
 *
 * <p>The source's end offset advances during replication, so a busy partition never reaches the latest one. The end offset is therefore
 * sampled about once a second, and the age is that of the newest sample that the partition has reached. All times come from the same clock.
 * Not thread-safe.
 */
public final class CopyAge {
    private static final long EVERY_MS = 1_000;
    private static final int MAX_ENDS = 64;

    /** The samples not reached yet, oldest first. */
    private final Deque<SourceEnd> ahead = new ArrayDeque<>();

    /** The interval between two samples. */
    private long everyMs = EVERY_MS;

    private long levelMs;
    private long answeredMs = -1;

    private record SourceEnd(long offset, long atMs) {}

    /**
     * Creates an instance.
     *
     * @param levelMs when the partition was last caught up, as previously recorded; -1 if unknown
     */
    public CopyAge(long levelMs) {
        this.levelMs = levelMs;
    }

    /** Records the source's end offset (its high watermark) and the offset that replication has reached. */
    public void answered(long sourceEnd, long reached, long nowMs) {
        reached(reached);
        answeredMs = nowMs;
        if (sourceEnd <= reached) {
            ahead.clear();
            everyMs = EVERY_MS;
            levelMs = nowMs;
            return;
        }
        SourceEnd last = ahead.peekLast();
        if (last == null || nowMs - last.atMs >= everyMs || nowMs < last.atMs) {
            ahead.addLast(new SourceEnd(sourceEnd, nowMs));
            if (ahead.size() > MAX_ENDS) {
                thinOut();
            }
        }
    }

    /** Records that replication has reached an offset. */
    public void reached(long offset) {
        for (SourceEnd next = ahead.peekFirst(); next != null && next.offset <= offset; next = ahead.peekFirst()) {
            levelMs = next.atMs;
            ahead.removeFirst();
        }
    }

    /** Keeps only every second sample from now on: the larger the lag, the less a second matters. */
    private void thinOut() {
        everyMs *= 2;
        boolean keep = false;
        for (Iterator<SourceEnd> each = ahead.iterator(); each.hasNext(); keep = !keep) {
            each.next();
            if (!keep) {
                each.remove();
            }
        }
    }

    /** When the source last confirmed its end offset; -1 if it never did. */
    public long answeredMs() {
        return answeredMs;
    }

    /** When the partition was last caught up with the source; -1 if it never was. */
    public long levelMs() {
        return levelMs;
    }

    /**
     * The lag in milliseconds; -1 if the partition was never caught up.
     *
     * @param quietMs how long a healthy source may be silent; until then, a partition that was caught up at the last response has no lag
     */
    public long lagMs(long nowMs, long quietMs) {
        if (levelMs < 0) {
            return -1;
        }
        long age = Math.max(0, nowMs - levelMs);
        return ahead.isEmpty() && levelMs == answeredMs && age <= quietMs ? 0 : age;
    }
}
