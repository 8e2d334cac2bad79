// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.replication;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;

/**
 * The age of a copy: the time since it last held everything that its source had. This is kmirrord's lag in seconds.
 *
 * <p>The source's end moves on while a copy follows it, so a busy copy is never level with the newest end. Therefore the end
 * is remembered about once a second, and the copy is as old as the newest remembered end that it has reached. All times are
 * of one clock. Not thread-safe.
 */
public final class CopyAge {
    private static final long EVERY_MS = 1_000;
    private static final int MAX_ENDS = 64;

    /** Not reached yet, oldest first. */
    private final Deque<SourceEnd> ahead = new ArrayDeque<>();

    /** Between two remembered ends. */
    private long everyMs = EVERY_MS;

    private long levelMs;
    private long answeredMs = -1;

    private record SourceEnd(long offset, long atMs) {}

    /**
     * Makes one.
     *
     * @param levelMs when the copy last held everything, as recorded before; -1 if that is not known
     */
    public CopyAge(long levelMs) {
        this.levelMs = levelMs;
    }

    /** The source answered with its end, its high watermark; the copy has reached an offset. */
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

    /** The copy has reached an offset. */
    public void reached(long offset) {
        for (SourceEnd next = ahead.peekFirst(); next != null && next.offset <= offset; next = ahead.peekFirst()) {
            levelMs = next.atMs;
            ahead.removeFirst();
        }
    }

    /** Keeps every other end from now on: the further behind a copy is, the less a second matters. */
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

    /** When the copy last held everything that the source had; -1 if it never did. */
    public long levelMs() {
        return levelMs;
    }

    /**
     * The lag in milliseconds; -1 if the copy never held everything.
     *
     * @param quietMs how long a source that works may be silent: a copy that was level at its last answer has no lag till then
     */
    public long lagMs(long nowMs, long quietMs) {
        if (levelMs < 0) {
            return -1;
        }
        long age = Math.max(0, nowMs - levelMs);
        return ahead.isEmpty() && levelMs == answeredMs && age <= quietMs ? 0 : age;
    }
}
