// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.server;

import io.kmirrord.bridge.wire.BodyBuffer;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A fixed memory budget for request bodies. Thread-safe.
 *
 * <p>The memory is direct, because the broker writes record data to a file channel, and the JDK would copy a heap buffer through a hidden
 * direct buffer of equal size. Only the garbage collector frees direct memory, at an unpredictable time. The memory is therefore allocated
 * in slabs on first use and kept, and ranges of the slabs are leased (first fit, in pages). Each slab except the last can hold the largest
 * frame, so any frame fits once enough others are released.
 *
 * <p>Bodies of up to one page are on the heap and outside the budget, so control operations continue while the budget is exhausted, and a
 * bridge that mirrors nothing holds no direct memory. Their total is bounded by the number of requests in flight.
 */
final class MemoryBudget implements BodyBuffer.Source {
    static final int PAGE_BYTES = 4096;

    private final long budgetBytes;
    private final int slabBytes;
    private final Runnable onReleased;
    private final Runnable onDirectMemoryExhausted;
    private final List<Slab> slabs = new ArrayList<>();
    private long committedBytes;
    private long inUseBytes;
    private long peakBytes;

    /** A slab and its free ranges, as a map from offset to length. No two free ranges are adjacent. */
    private record Slab(ByteBuffer memory, NavigableMap<Integer, Integer> free) {}

    /**
     * Creates a budget.
     *
     * @param budgetBytes at least {@code maxFrameBytes} rounded up to a page
     * @param onReleased called after each release, on the releasing thread
     * @param onDirectMemoryExhausted called when the JVM cannot allocate direct memory that the budget would allow
     */
    MemoryBudget(long budgetBytes, int maxFrameBytes, Runnable onReleased, Runnable onDirectMemoryExhausted) {
        this.budgetBytes = budgetBytes;
        this.slabBytes = pages(maxFrameBytes);
        this.onReleased = onReleased;
        this.onDirectMemoryExhausted = onDirectMemoryExhausted;
    }

    @Override
    public @Nullable BodyBuffer take(int bytes) {
        return bytes <= PAGE_BYTES ? BodyBuffer.onHeap(bytes) : takeDirect(bytes);
    }

    private synchronized @Nullable BodyBuffer takeDirect(int bytes) {
        int length = pages(bytes);
        for (Slab slab : slabs) {
            BodyBuffer lease = takeFrom(slab, bytes, length);
            if (lease != null) {
                return lease;
            }
        }
        int size = (int) Math.min(slabBytes, (budgetBytes - committedBytes) & -PAGE_BYTES);
        Slab added = size < length ? null : commit(size);
        return added == null ? null : takeFrom(added, bytes, length);
    }

    private @Nullable Slab commit(int size) {
        try {
            Slab slab = new Slab(ByteBuffer.allocateDirect(size), new TreeMap<>(Map.of(0, size)));
            slabs.add(slab);
            committedBytes += size;
            return slab;
        } catch (OutOfMemoryError e) {
            // -XX:MaxDirectMemorySize is shared with the broker, which must not be harmed: the frame waits.
            onDirectMemoryExhausted.run();
            return null;
        }
    }

    private @Nullable BodyBuffer takeFrom(Slab slab, int bytes, int length) {
        Map.Entry<Integer, Integer> range = firstFit(slab, length);
        if (range == null) {
            return null;
        }
        int offset = range.getKey();
        int left = range.getValue() - length;
        slab.free.remove(offset);
        if (left > 0) {
            slab.free.put(offset + length, left);
        }
        inUseBytes += length;
        peakBytes = Math.max(peakBytes, inUseBytes);
        return new BodyBuffer(slab.memory.slice(offset, bytes), () -> {
            giveBack(slab, offset, length);
            onReleased.run();
        });
    }

    private static Map.@Nullable Entry<Integer, Integer> firstFit(Slab slab, int length) {
        for (Map.Entry<Integer, Integer> range : slab.free.entrySet()) {
            if (range.getValue() >= length) {
                return Map.entry(range.getKey(), range.getValue());
            }
        }
        return null;
    }

    private synchronized void giveBack(Slab slab, int offset, int length) {
        int start = offset;
        int end = offset + length;
        Map.Entry<Integer, Integer> before = slab.free.lowerEntry(offset);
        if (before != null && before.getKey() + before.getValue() == offset) {
            start = before.getKey();
        }
        Integer after = slab.free.remove(end);
        if (after != null) {
            end += after;
        }
        slab.free.put(start, end - start);
        inUseBytes -= length;
    }

    synchronized long inUseBytes() {
        return inUseBytes;
    }

    synchronized long committedBytes() {
        return committedBytes;
    }

    synchronized long peakBytes() {
        return peakBytes;
    }

    private static int pages(int bytes) {
        return Math.toIntExact(((long) bytes + PAGE_BYTES - 1) & -PAGE_BYTES);
    }
}
