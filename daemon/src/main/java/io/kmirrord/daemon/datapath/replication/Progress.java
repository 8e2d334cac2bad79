// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import java.util.ArrayList;
import java.util.List;

/**
 * The replication progress of a partition.
 *
 * @param log the local log; its end includes appends in flight
 * @param ahead chunks appended, or being appended, above the high watermark, oldest first
 * @param appendsInFlight of this attempt
 * @param fetching a fetch is in flight or wanted
 * @param sourceHighWatermark -1 until the first response
 * @param sourceLogStart -1 until the first response
 * @param logStartPending a SET_LOG_START is in flight
 * @param mayStartAt how far the log start may follow that of the source
 */
public record Progress(
        LogEnd log,
        List<Chunk> ahead,
        int appendsInFlight,
        boolean fetching,
        long sourceHighWatermark,
        long sourceLogStart,
        boolean logStartPending,
        long mayStartAt) {

    /** The maximum number of chunks. Beyond it, neighbours are merged, so that small appends do not grow the list. */
    private static final int MAX_CHUNKS = 64;

    /** Bytes up to an offset. */
    public record Chunk(long endOffset, long bytes) {}

    public Progress {
        ahead = List.copyOf(ahead);
    }

    static Progress start(LogEnd log) {
        return new Progress(log, List.of(), 0, true, -1, -1, false, log.start());
    }

    /** Returns the end of the appends that the broker has confirmed. Those in flight may be rejected, or have been. */
    public long confirmedEnd() {
        if (appendsInFlight == 0) {
            return log.end();
        }
        int confirmed = ahead.size() - appendsInFlight;
        return confirmed > 0 ? ahead.get(confirmed - 1).endOffset() : log.highWatermark();
    }

    /** Bytes above the high watermark. */
    long bytesAhead() {
        long bytes = 0;
        for (Chunk chunk : ahead) {
            bytes += chunk.bytes();
        }
        return bytes;
    }

    /** The high watermark must be requested: something waits for it, and no append in flight will report it. */
    public boolean wantsHighWatermark() {
        return appendsInFlight == 0 && log.highWatermark() < log.end();
    }

    CopyReport answer() {
        return new CopyReport.SourceAnswered(sourceHighWatermark, log.highWatermark());
    }

    CopyReport report() {
        return new CopyReport.Progressed(log.end(), log.end() >= sourceHighWatermark);
    }

    /** Returns whether a response without records and with these source offsets leaves the progress unchanged. */
    boolean isNoNews(long highWatermark, long logStart) {
        return fetching && highWatermark == sourceHighWatermark && logStart == sourceLogStart && !logStartBehind();
    }

    /** Returns the highest log start offset that is allowed now. */
    long wantedLogStart() {
        return Math.min(sourceLogStart, mayStartAt);
    }

    boolean logStartBehind() {
        return !logStartPending && wantedLogStart() > log.start() && wantedLogStart() <= log.highWatermark();
    }

    Progress startingAt(long offset) {
        return new Progress(
                log, ahead, appendsInFlight, fetching, sourceHighWatermark, sourceLogStart, logStartPending, offset);
    }

    Progress appending(BatchRange batches) {
        List<Chunk> chunks = new ArrayList<>(ahead);
        if (chunks.size() >= MAX_CHUNKS) {
            Chunk last = chunks.removeLast();
            chunks.add(new Chunk(batches.nextOffset(), last.bytes() + batches.bytes()));
        } else {
            chunks.add(new Chunk(batches.nextOffset(), batches.bytes()));
        }
        // An empty log that starts inside a batch takes the whole batch, and starts at its base until the next
        // description.
        long start = Math.min(log.start(), batches.baseOffset());
        // Its high watermark falls too. A SET_LOG_START sent now could overtake the append, which would undo it.
        long highWatermark = Math.min(log.highWatermark(), batches.baseOffset());
        LogEnd end = new LogEnd(log.token(), start, batches.nextOffset(), highWatermark, batches.lastEpoch());
        return with(end, chunks, appendsInFlight + 1, false);
    }

    Progress appended(long highWatermark) {
        Progress replicated = replicated(highWatermark);
        return with(replicated.log, replicated.ahead, appendsInFlight - 1, fetching);
    }

    Progress replicated(long highWatermark) {
        if (highWatermark <= log.highWatermark()) {
            return this;
        }
        List<Chunk> chunks = ahead.stream()
                .filter(chunk -> chunk.endOffset() > highWatermark)
                .toList();
        LogEnd end = new LogEnd(log.token(), log.start(), log.end(), highWatermark, log.lastEpoch());
        return with(end, chunks, appendsInFlight, fetching);
    }

    Progress sourceAt(long highWatermark, long logStart) {
        return new Progress(
                log, ahead, appendsInFlight, fetching, highWatermark, logStart, logStartPending, mayStartAt);
    }

    Progress withFetching(boolean now) {
        return with(log, ahead, appendsInFlight, now);
    }

    private Progress with(LogEnd end, List<Chunk> chunks, int appends, boolean fetches) {
        return new Progress(
                end, chunks, appends, fetches, sourceHighWatermark, sourceLogStart, logStartPending, mayStartAt);
    }

    Progress settingLogStart() {
        return new Progress(
                log, ahead, appendsInFlight, fetching, sourceHighWatermark, sourceLogStart, true, mayStartAt);
    }

    Progress logStartSet(long start) {
        LogEnd end = new LogEnd(log.token(), start, log.end(), log.highWatermark(), log.lastEpoch());
        return new Progress(
                end, ahead, appendsInFlight, fetching, sourceHighWatermark, sourceLogStart, false, mayStartAt);
    }
}
