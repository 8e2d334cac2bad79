// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongUnaryOperator;
import org.apache.kafka.common.Uuid;

/**
 * Shares the free space above {@code disk.floor.bytes} among this broker's mirror appends and the leaders that it follows
 * (hazards.md#full-disk). Each claim is counted before the volume is measured, so every other append is in at least one of the two.
 * Thread-safe.
 */
public final class DiskSpace {
    /** The most bytes that a leader is granted beyond what it needs. */
    public static final long MAX_SPARE_BYTES = 256L << 20;

    /** For the index entries, snapshots and partial blocks that come with an append. */
    private static final long OVERHEAD_BYTES = 1 << 20;

    /** A leader gets this fraction of the unclaimed room, so that an idle one does not block the others. */
    private static final int SPARE_DIVISOR = 4;

    private static final long FRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** More than a broker writes while a measurement is fresh. With less room, each append measures. */
    private static final long AMPLE_BYTES = 2L << 30;

    /** Outlasts the backoff of the daemon that retries a rejected append. */
    private static final long REJECTED_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** A leader renews its grant every second while it appends, or while this broker has records to fetch. */
    private static final long GRANT_NANOS = TimeUnit.SECONDS.toNanos(15);

    /** A measurement of a log directory's volume. */
    public record Volume(long usableBytes, long totalBytes, long floorBytes, long atNanos) {
        /** A directory that cannot be measured has size 0. Kafka detects its failure only by a write, which must therefore proceed. */
        long room() {
            return totalBytes == 0 ? Long.MAX_VALUE : Math.max(0, usableBytes - floorBytes) - OVERHEAD_BYTES;
        }
    }

    private record Claim(long bytes, long atNanos) {}

    /** @param directory the id by which the leader knows {@code logDir} */
    private record Grantee(int leader, Uuid directory, String logDir) {}

    private final Map<String, Volume> volumes = new ConcurrentHashMap<>();
    private final Map<String, Object> devices = new ConcurrentHashMap<>();
    private final Map<String, Claim> rejected = new ConcurrentHashMap<>();
    private final Map<Grantee, Claim> grants = new ConcurrentHashMap<>();

    /** The total for all directories, which may share a volume. */
    private final AtomicLong reserved = new AtomicLong();

    private volatile LongUnaryOperator floor = totalBytes -> 0;

    /** Applies the node's setting, which is read after the hooks are installed, as a function of a volume's size in bytes. */
    public void floor(LongUnaryOperator ofTotalBytes) {
        floor = ofTotalBytes;
    }

    /** Returns whether an append of this broker fits. If so, the caller must {@link #release} its bytes after the write. */
    public boolean reserve(String logDir, long bytes) {
        reserved.addAndGet(bytes);
        if (fits(logDir, bytes)) {
            return true;
        }
        release(bytes);
        return false;
    }

    public void release(long bytes) {
        reserved.addAndGet(-bytes);
    }

    /** Replaces a leader's grant. Returns the bytes that it may append from now on, or -1 if what it needs does not fit. */
    long grant(String logDir, DiskQuery query) {
        Grantee grantee = new Grantee(query.leader(), query.directory(), logDir);
        long needed = query.unfetchedBytes() + query.neededBytes();
        grants.put(grantee, new Claim(needed, System.nanoTime()));
        long spare = Math.min(MAX_SPARE_BYTES, Math.max(0, measure(logDir).room() - claimed(logDir)) / SPARE_DIVISOR);
        grants.put(grantee, new Claim(needed + spare, System.nanoTime()));
        if (fits(logDir, query.neededBytes())) {
            return query.neededBytes() + spare;
        }
        grants.put(grantee, new Claim(query.unfetchedBytes(), System.nanoTime()));
        return -1;
    }

    /** Returns whether all claims fit; otherwise notes the size of the rejected append. */
    private boolean fits(String logDir, long bytes) {
        long claimed = claimed(logDir);
        if (volume(logDir).room() >= claimed + AMPLE_BYTES || measure(logDir).room() >= claimed) {
            return true;
        }
        if (bytes > 0) {
            rejected.put(logDir, new Claim(bytes, System.nanoTime()));
        }
        return false;
    }

    private long claimed(String logDir) {
        long bytes = reserved.get();
        long now = System.nanoTime();
        grants.values().removeIf(grant -> now - grant.atNanos() >= GRANT_NANOS);
        for (Map.Entry<Grantee, Claim> grant : grants.entrySet()) {
            if (device(grant.getKey().logDir()).equals(device(logDir))) {
                bytes += grant.getValue().bytes();
            }
        }
        return bytes;
    }

    private Object device(String logDir) {
        return devices.computeIfAbsent(logDir, path -> {
            try {
                return Files.getAttribute(Path.of(path), "unix:dev");
            } catch (IOException e) {
                return path; // Kafka takes the directory offline with its next write
            }
        });
    }

    /** Returns whether an append would be rejected, either of any size or as large as the last rejected one. */
    public boolean isLow(String logDir) {
        Claim last = rejected.get(logDir);
        long bytes = last != null && System.nanoTime() - last.atNanos() < REJECTED_NANOS
                ? last.bytes() + claimed(logDir)
                : 1;
        return volume(logDir).room() < bytes;
    }

    /** Returns why a directory has no room, and the remedy. Without the free bytes, because the daemon logs each distinct reason. */
    public String shortage(String logDir, int broker) {
        Volume volume = volume(logDir);
        return "log directory " + logDir + " on broker " + broker + " has no room above disk.floor.bytes ("
                + volume.floorBytes() + "). "
                + (volume.floorBytes() < volume.totalBytes()
                        ? "Free disk space to resume appends"
                        : "The volume has only " + volume.totalBytes()
                                + " bytes: set a lower value, such as 10%, and restart the broker");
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
