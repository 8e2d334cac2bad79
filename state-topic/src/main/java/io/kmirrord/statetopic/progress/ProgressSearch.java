// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.progress;

import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statetopic.Activity;
import io.kmirrord.statetopic.PartitionProgress;
import io.kmirrord.statetopic.ProgressNeed;
import io.kmirrord.statetopic.codec.ProgressCodec;
import io.kmirrord.statetopic.kafka.Deadline;
import io.kmirrord.statetopic.progress.ProgressLog.Period;
import io.kmirrord.statetopic.progress.SnapshotRecords.Contents;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the newest reports for one request. The last 20 seconds contain a snapshot of every running daemon. While a partition lacks
 * offsets, the search continues backwards for a limited number of bytes, and then before the last heartbeat of each silent daemon.
 * Not thread-safe.
 */
final class ProgressSearch {
    private static final Logger LOG = LoggerFactory.getLogger(ProgressSearch.class);
    private static final long MINUTE_MS = 60_000;
    private static final long HOUR_MS = 60 * MINUTE_MS;
    private static final long LATEST_MS = 20_000;

    /** Ages at which the older periods start.  */
    private static final List<Long> OLDER_MS =
            List.of(MINUTE_MS, 3 * MINUTE_MS, 11 * MINUTE_MS, 30 * MINUTE_MS, HOUR_MS);

    /** Uncompressed, and mostly skipped by the header. The whole hour of a small cluster is less. */
    static final long OLDER_BYTES = 128L << 20;

    /** Where a daemon's last snapshot is, relative to its last heartbeat. */
    private static final long BEFORE_HEARTBEAT_MS = 45_000;

    private static final long AFTER_HEARTBEAT_MS = 15_000;

    private final ProgressLog log;
    private final ProgressCodec codec;
    private final ProgressNeed need;
    private final long nowMs;
    private final NewestReports found = new NewestReports();
    private final Set<Contents> decoded = new HashSet<>();
    private long bytesLeft = Long.MAX_VALUE;

    ProgressSearch(ProgressLog log, ProgressCodec codec, ProgressNeed need, long nowMs) {
        this.log = log;
        this.codec = codec;
        this.need = need;
        this.nowMs = nowMs;
    }

    /**
     * To be called once.
     *
     * @param timeout for the last 20 seconds
     * @param patience for everything older
     * @param olderBytes limits the search backwards
     * @return empty if the timeout passed
     */
    Optional<Map<PartitionId, PartitionProgress>> run(Deadline timeout, Deadline patience, long olderBytes) {
        if (!read(new Period(nowMs - LATEST_MS, Period.END), timeout)) {
            return Optional.empty();
        }
        bytesLeft = olderBytes;
        long reachedMs = readBackwards(patience);
        bytesLeft = Long.MAX_VALUE;
        readSilentDaemons(reachedMs, patience);
        return Optional.of(reports());
    }

    private boolean ranInLastHour(ProgressNeed.Daemon daemon) {
        return daemon.heartbeatMs() > nowMs - HOUR_MS;
    }

    /** Returns the time since which everything has been read. */
    private long readBackwards(Deadline patience) {
        long reachedMs = nowMs - LATEST_MS;
        for (long ageMs : OLDER_MS) {
            if (found.cover(need.leaderEpochs()) || !read(new Period(nowMs - ageMs, reachedMs), patience)) {
                break;
            }
            reachedMs = nowMs - ageMs;
        }
        return reachedMs;
    }

    private void readSilentDaemons(long reachedMs, Deadline patience) {
        List<ProgressNeed.Daemon> silent = need.daemons().stream()
                .filter(this::ranInLastHour)
                .filter(daemon -> daemon.heartbeatMs() - BEFORE_HEARTBEAT_MS < reachedMs)
                .sorted(Comparator.comparingLong(ProgressNeed.Daemon::heartbeatMs)
                        .reversed())
                .toList();
        for (ProgressNeed.Daemon daemon : silent) {
            Period last = new Period(
                    daemon.heartbeatMs() - BEFORE_HEARTBEAT_MS,
                    Math.min(reachedMs, daemon.heartbeatMs() + AFTER_HEARTBEAT_MS),
                    OptionalInt.of(daemon.nodeId()));
            if (found.cover(need.leaderEpochs()) || !read(last, patience)) {
                return;
            }
        }
    }

    /** Reads a period completely or not at all: a report from its start may be outdated by one that was not read. */
    private boolean read(Period period, Deadline deadline) {
        Map<Contents, ConsumerRecord<byte[], byte[]>> snapshots = new HashMap<>();
        NewestReports changes = new NewestReports();
        boolean whole = !deadline.passed()
                && log.scan(period, deadline, record -> {
                    Optional<Contents> contents = Contents.read(record.headers());
                    if (contents.isEmpty()) {
                        // Decodes the whole mirror, because any of a daemon's reports shows that its others are still
                        // valid.
                        decode(record, id -> need.topicIds().containsKey(id.mirror()))
                                .forEach(report -> changes.add(report, record));
                    } else if (!decoded.contains(contents.get())
                            && contents.get().mayServe(need)) {
                        snapshots.put(contents.get(), record);
                    }
                    bytesLeft -= value(record).length;
                    return bytesLeft >= 0;
                });
        if (!whole) {
            return false;
        }
        found.addAll(changes);
        snapshots.forEach((contents, record) -> {
            List<PartitionProgress> reports = decode(record, need::includes);
            reports.forEach(report -> found.add(report, record));
            // An unreadable record supersedes nothing.
            if (!reports.isEmpty()) {
                decoded.add(contents);
            }
        });
        return true;
    }

    private Map<PartitionId, PartitionProgress> reports() {
        Map<PartitionId, PartitionProgress> reports = new HashMap<>();
        for (NewestReports.Found newest : found.all()) {
            PartitionProgress report = found.completed(newest.report());
            boolean expired = newest.timestampMs() < nowMs - Activity.WINDOW_MS;
            reports.put(
                    report.partition(), expired ? report.with(report.activity().expired()) : report);
        }
        return reports;
    }

    private List<PartitionProgress> decode(ConsumerRecord<byte[], byte[]> record, Predicate<PartitionId> wanted) {
        try {
            return codec.decode(value(record), wanted);
        } catch (IOException e) {
            LOG.warn(
                    "Skipped offset {} of {}-{}: {}",
                    record.offset(),
                    record.topic(),
                    record.partition(),
                    e.toString());
            return List.of();
        }
    }

    private static byte[] value(ConsumerRecord<byte[], byte[]> record) {
        return Objects.requireNonNullElse(record.value(), new byte[0]);
    }
}
