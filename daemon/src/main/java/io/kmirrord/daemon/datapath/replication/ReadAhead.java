// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import io.kmirrord.protocol.BatchHeader;
import io.kmirrord.protocol.FetchPosition;
import io.kmirrord.protocol.FetchedPartition;
import io.kmirrord.protocol.RecordBatches;
import io.kmirrord.protocol.WireException;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The read-ahead fetches of one partition. Kafka serves a fetch at any offset, so the next read need not wait for the previous one: it
 * starts at that read's end offset, as estimated from the sizes seen so far. If reads overlap, each batch is used once; if a read ends
 * before the next starts, the missing range is read too. Replication receives the same data as from a fetch at its own offset, because all
 * reads are served by the same leader in the same epoch, whose log only grows. Confined to the shard's queue.
 */
final class ReadAhead implements AutoCloseable {
    private final FetchPosition begin;
    /** Sorted by offset. */
    private final List<Read> reads = new ArrayList<>();

    private long position;
    private long sourceEnd;
    private long sourceStart;
    private double bytesPerOffset;
    private double bytesPerBatch;

    /** One fetch. */
    static final class Read {
        private final FetchPosition position;
        private final long expectedEnd;
        private @Nullable SharedAnswer answer;
        private List<BatchHeader> batches = List.of();

        private Read(FetchPosition position, long expectedEnd) {
            this.position = position;
            this.expectedEnd = expectedEnd;
        }

        FetchPosition position() {
            return position;
        }

        private long end() {
            return answer == null ? expectedEnd : batches.getLast().nextOffset();
        }

        /** The response contains all batches from this offset to its end. */
        private long start() {
            return answer == null
                    ? position.fetchOffset()
                    : Math.min(position.fetchOffset(), batches.get(0).baseOffset());
        }

        private void close() {
            if (answer != null) {
                answer.release();
            }
        }
    }

    /**
     * Starts after the response to an ordinary fetch.
     *
     * @param answer with records
     */
    ReadAhead(FetchedPartition answer) {
        begin = answer.position();
        List<BatchHeader> batches = RecordBatches.headers(answer.records());
        position = batches.getLast().nextOffset();
        learn(answer, batches);
    }

    /**
     * Returns whether a response has batches from which reading can continue. An ordinary fetch reports the problem of any other response.
     */
    static boolean sound(FetchedPartition answer) {
        return !batches(answer).isEmpty();
    }

    /** Returns the batches of a response that is {@link #sound}, otherwise none. */
    private static List<BatchHeader> batches(FetchedPartition answer) {
        if (answer.error() != Errors.NONE
                || answer.divergingEpoch() != null
                || !answer.records().isReadable()) {
            return List.of();
        }
        try {
            List<BatchHeader> batches = RecordBatches.headers(answer.records());
            boolean sound = FetchedEvents.rising(batches)
                    && batches.get(0).lastOffset() >= answer.position().fetchOffset();
            return sound ? batches : List.of();
        } catch (WireException e) {
            return List.of();
        }
    }

    private void learn(FetchedPartition answer, List<BatchHeader> batches) {
        sourceEnd = Math.max(sourceEnd, answer.highWatermark());
        sourceStart = Math.max(sourceStart, answer.logStartOffset());
        long offsets = batches.getLast().nextOffset() - batches.get(0).baseOffset();
        double bytes = answer.records().readableBytes();
        bytesPerOffset = bytes / Math.max(1, offsets);
        bytesPerBatch = bytes / batches.size();
    }

    /** Usual size of a batch. */
    int batchBytes() {
        return (int) bytesPerBatch;
    }

    /** The bytes left to replicate, estimated from the sizes seen so far. */
    double bytesLeft() {
        return Math.max(0, sourceEnd - position) * bytesPerOffset;
    }

    /** Returns whether replication continues at the end of the last delivered data, with the same leader. */
    boolean continuesAt(FetchPosition wanted) {
        return wanted.fetchOffset() == position && wanted.currentLeaderEpoch() == begin.currentLeaderEpoch();
    }

    /** Returns whether no read covers the data at the replication position. */
    boolean blocked() {
        return reads.stream().noneMatch(read -> read.start() <= position && read.end() > position);
    }

    /** Returns whether the data at the replication position has arrived. */
    boolean ready() {
        return reads.stream()
                .anyMatch(read -> read.answer != null && read.start() <= position && read.end() > position);
    }

    int reads() {
        return reads.size();
    }

    /** Returns the number of reads in flight. */
    int underWay() {
        return reads() - unused();
    }

    /** Returns the number of responses that are waiting to be consumed. */
    int unused() {
        return (int) reads.stream().filter(read -> read.answer != null).count();
    }

    /**
     * Starts the next read: of a missing range between two reads, otherwise after the last read. Replication is then no longer
     * {@link #blocked}.
     *
     * @param maxBytes of one read
     * @return null if there is nothing to read
     */
    @Nullable
    Read next(int maxBytes) {
        long at = position;
        boolean known = true;
        for (int i = 0; i < reads.size(); i++) {
            Read read = reads.get(i);
            if (read.end() <= at) {
                continue;
            }
            if (known && read.start() > at) {
                // The first batch is returned whole, however little is missing.
                double missing = Math.max(bytesPerBatch, (read.start() - at) * bytesPerOffset);
                return insert(i, at, (int) Math.min(missing, maxBytes), read.start());
            }
            known = read.answer != null;
            at = read.end();
        }
        if (at >= sourceEnd) {
            return null;
        }
        // Half a batch before the offset is read again, the last batch is incomplete, and sizes vary a little. One
        // batch is always returned whole.
        double offsets = Math.max(bytesPerBatch, maxBytes - 1.5 * bytesPerBatch) / bytesPerOffset;
        return insert(reads.size(), at, maxBytes, at + Math.max(1, (long) offsets));
    }

    private Read insert(int index, long offset, int maxBytes, long expectedEnd) {
        FetchPosition next =
                new FetchPosition(begin.partition(), offset, begin.currentLeaderEpoch(), -1, Math.max(1, maxBytes));
        Read read = new Read(next, expectedEnd);
        reads.add(index, read);
        return read;
    }

    /** Removes a read that was not sent or returned no data. */
    void remove(Read read) {
        reads.remove(read);
    }

    /** Takes ownership of a response. If it is not {@link #sound}, returns false and the caller keeps it. */
    boolean arrived(Read read, FetchedPartition answer) {
        List<BatchHeader> batches = batches(answer);
        if (batches.isEmpty()) {
            return false;
        }
        read.batches = batches;
        read.answer = new SharedAnswer(answer);
        learn(answer, batches);
        return true;
    }

    /** Releases the responses that replication has passed. */
    void dropPassed() {
        reads.removeIf(read -> {
            boolean passed = read.answer != null && read.end() <= position;
            if (passed) {
                read.close();
            }
            return passed;
        });
    }

    /**
     * Returns the data at the replication position, if it has arrived.
     *
     * @param wanted a position for which {@link #continuesAt} holds; its maxBytes is the limit, but the first batch is returned whole
     */
    @Nullable
    FetchedPartition take(FetchPosition wanted) {
        dropPassed();
        for (Read read : reads) {
            SharedAnswer answer = read.answer;
            if (answer != null && read.start() <= position) {
                return part(read, answer, wanted);
            }
        }
        return null;
    }

    private FetchedPartition part(Read read, SharedAnswer answer, FetchPosition wanted) {
        int first = 0;
        while (read.batches.get(first).lastOffset() < position) {
            first++;
        }
        BatchHeader last = read.batches.get(first);
        int from = last.position();
        for (BatchHeader batch : read.batches.subList(first, read.batches.size())) {
            if (batch.position() + batch.sizeInBytes() - from > wanted.maxBytes()) {
                break;
            }
            last = batch;
        }
        position = last.nextOffset();
        return answer.part(wanted, from, last.position() + last.sizeInBytes() - from, sourceEnd, sourceStart);
    }

    /** Releases the responses that have arrived; the caller is responsible for reads in flight. */
    @Override
    public void close() {
        reads.forEach(Read::close);
        reads.clear();
    }
}
