// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import java.io.File;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongUnaryOperator;

/** Shares the free space above {@code disk.floor.bytes} among this broker's concurrent mirror appends. Thread-safe. */
public final class DiskSpace {
    /** For the index entries, snapshots and partial blocks that come with an append. */
    private static final long OVERHEAD_BYTES = 1 << 20;

    private static final long FRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** More than a broker writes while a measurement is fresh. With less room, each append measures. */
    private static final long AMPLE_BYTES = 2L << 30;

    /** Outlasts the backoff of the daemon that retries a rejected append. */
    private static final long REJECTED_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** The free space that an append must leave. */
    public enum Level {
        /** Above the floor, so that followers with equally full disks can replicate everything and stay in the ISR. */
        LEADER(1.1),
        FOLLOWER(1),
        /** For a follower without which a stop, and the writes after it, would lack the minimum ISR. */
        NEEDED_FOLLOWER(0.1);

        private final double floors;

        Level(double floors) {
            this.floors = floors;
        }
    }

    /** A measurement of a log directory's volume. */
    public record Volume(long usableBytes, long totalBytes, long floorBytes, long atNanos) {
        long room(Level level) {
            return (long) (usableBytes - OVERHEAD_BYTES - floorBytes * level.floors);
        }
    }

    private record Rejected(long bytes, long atNanos) {}

    private final Map<String, Volume> volumes = new ConcurrentHashMap<>();
    private final Map<String, Rejected> rejected = new ConcurrentHashMap<>();

    /** Of all directories, which may share a volume. */
    private final AtomicLong reserved = new AtomicLong();

    private volatile LongUnaryOperator floor = totalBytes -> 0;

    /** Applies the node's setting, which is read after the hooks are installed, as a function of a volume's size in bytes. */
    public void floor(LongUnaryOperator ofTotalBytes) {
        floor = ofTotalBytes;
    }

    /** Returns whether an append fits. If so, the caller must {@link #release} its bytes after the write. */
    public boolean reserve(String logDir, long bytes, Level level) {
        // Counted before the measurement, so that every other append is in at least one of the two.
        long needed = reserved.addAndGet(bytes);
        if (volume(logDir).room(level) >= needed + AMPLE_BYTES || fits(measure(logDir), level, needed)) {
            return true;
        }
        release(bytes);
        rejected.put(logDir, new Rejected(bytes, System.nanoTime()));
        return false;
    }

    /** A directory that cannot be measured has size 0. Kafka detects its failure only by a write, which must therefore proceed. */
    private static boolean fits(Volume volume, Level level, long bytes) {
        return volume.totalBytes() == 0 || volume.room(level) >= bytes;
    }

    public void release(long bytes) {
        reserved.addAndGet(-bytes);
    }

    /** Returns whether a leader's append would be rejected: any, or one as large as the last that was. */
    boolean isLow(String logDir) {
        Rejected last = rejected.get(logDir);
        long bytes = last != null && System.nanoTime() - last.atNanos() < REJECTED_NANOS ? last.bytes() : 1;
        return !fits(volume(logDir), Level.LEADER, bytes);
    }

    /** Returns a measurement that is at most 100 ms old. */
    public Volume volume(String logDir) {
        Volume known = volumes.get(logDir);
        return known != null && System.nanoTime() - known.atNanos() < FRESH_NANOS ? known : measure(logDir);
    }

    private Volume measure(String logDir) {
        long atNanos = System.nanoTime();
        File dir = new File(logDir);
        long totalBytes = dir.getTotalSpace();
        Volume fresh = new Volume(dir.getUsableSpace(), totalBytes, floor.applyAsLong(totalBytes), atNanos);
        volumes.put(logDir, fresh);
        return fresh;
    }
}
