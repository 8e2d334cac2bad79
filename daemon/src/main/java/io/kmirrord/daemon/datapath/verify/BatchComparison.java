// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.verify;

import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.verify.CopyDifference;
import io.kmirrord.protocol.BatchHeader;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Compares the responses of the source and a replica for the same offset. For one comparison; pure. */
final class BatchComparison {
    private final int nodeId;
    private final LogPart source;
    private final LogPart copy;
    private final boolean compacted;
    private final List<CopyDifference> differences = new ArrayList<>();
    private long excused;

    private BatchComparison(int nodeId, LogPart source, LogPart copy, boolean compacted) {
        this.nodeId = nodeId;
        this.source = source;
        this.copy = copy;
        this.compacted = compacted;
    }

    /**
     * Outcome of a comparison.
     *
     * @param next offset below which everything is compared; the start of the comparison if either side returned too little
     * @param excused records that one side lacks, which compaction may have removed
     */
    record Result(long next, List<CopyDifference> differences, long excused) {
        Result {
            differences = List.copyOf(differences);
        }
    }

    /**
     * Compares byte for byte, headers included.
     *
     * @param nodeId broker of the replica
     * @param from batches that end below it are compared already
     * @param until batches that begin at or above it are not compared yet
     * @param compacted whether the source or the mirror partition may be compacted; records that both have must then be equal, and either
     *     may lack any record
     */
    static Result of(int nodeId, LogPart source, LogPart copy, long from, long until, boolean compacted) {
        if (source.holdsTheSame(copy)) {
            return new Result(Math.min(until, source.nextOffset()), List.of(), 0);
        }
        BatchComparison comparison = new BatchComparison(nodeId, source, copy, compacted);
        long next = comparison.run(source.sound(from, until), copy.sound(from, until), from);
        return new Result(next, comparison.differences, comparison.excused);
    }

    private long run(LogPart.Sound there, LogPart.Sound here, long from) {
        long next = from;
        int i = 0;
        int j = 0;
        while (true) {
            BatchHeader a = i < there.batches().size() ? there.batches().get(i) : null;
            BatchHeader b = j < here.batches().size() ? here.batches().get(j) : null;
            if (a == null && b == null) {
                return end(there, here, next, from);
            }
            if (a != null && b != null && a.baseOffset() <= b.lastOffset() && b.baseOffset() <= a.lastOffset()) {
                next = Math.max(a.nextOffset(), b.nextOffset());
                if (a.baseOffset() != b.baseOffset() || a.lastOffset() != b.lastOffset()) {
                    add(
                            Math.min(a.baseOffset(), b.baseOffset()),
                            next - 1,
                            "a batch with offsets " + b.baseOffset() + " to " + b.lastOffset() + ", on the source "
                                    + a.baseOffset() + " to " + a.lastOffset());
                    // The next batch on either side may start earlier, so reading resumes from there.
                    return next;
                }
                compare(a, b);
                i++;
                j++;
            } else if (a != null && (b == null || a.lastOffset() < b.baseOffset())) {
                if (here.end() <= a.lastOffset()) {
                    return beside(a, here, next, "");
                }
                alone(a, "missing");
                next = a.nextOffset();
                i++;
            } else {
                BatchHeader only = Objects.requireNonNull(b);
                if (there.end() <= only.lastOffset()) {
                    return beside(only, there, next, "on the source ");
                }
                alone(only, "not on the source");
                next = only.nextOffset();
                j++;
            }
        }
    }

    private void alone(BatchHeader batch, String text) {
        if (compacted) {
            excused += batch.recordCount();
        } else {
            add(batch.baseOffset(), batch.lastOffset(), text);
        }
    }

    private void add(long first, long last, String text) {
        differences.add(new CopyDifference(nodeId, first, last, text));
    }

    /** One side has a batch, and the other ends before it, because it is corrupt at that point or returned less data. */
    private long beside(BatchHeader batch, LogPart.Sound other, long next, String where) {
        if (other.damage().isEmpty()) {
            return next;
        }
        add(batch.baseOffset(), batch.lastOffset(), where + other.damage());
        return batch.nextOffset();
    }

    /** Neither side has another valid batch. The end of a corrupt batch without a valid counterpart is unknown. */
    private long end(LogPart.Sound there, LogPart.Sound here, long next, long from) {
        long end = Math.max(next, Math.min(there.end(), here.end()));
        String damage = !here.damage().isEmpty()
                ? here.damage()
                : !there.damage().isEmpty() ? "on the source " + there.damage() : "";
        if (end > from || damage.isEmpty()) {
            return end;
        }
        add(from, from, damage);
        return from + 1;
    }

    /** Compares two batches with the same offsets. */
    private void compare(BatchHeader a, BatchHeader b) {
        if (source.batch(a).equals(copy.batch(b))) {
            return;
        }
        String header = headers(a, b);
        if (header != null) {
            add(a.baseOffset(), a.lastOffset(), header);
            return;
        }
        RecordComparison.Result records = RecordComparison.of(source.batch(a), copy.batch(b));
        if (records.difference() != null) {
            add(a.baseOffset(), a.lastOffset(), records.difference());
        } else if (compacted) {
            excused += records.onOneSide();
        } else {
            add(
                    a.baseOffset(),
                    a.lastOffset(),
                    records.onOneSide() > 0
                            ? Plural.of(records.onOneSide(), "record") + " present on only one side"
                            : "the same records, encoded differently");
        }
    }

    /** Compares the header fields that compaction preserves. */
    private static @Nullable String headers(BatchHeader a, BatchHeader b) {
        return a.leaderEpoch() != b.leaderEpoch()
                ? differs("leader epoch", a.leaderEpoch(), b.leaderEpoch())
                : a.producerId() != b.producerId()
                        ? differs("producer id", a.producerId(), b.producerId())
                        : a.producerEpoch() != b.producerEpoch()
                                ? differs("producer epoch", a.producerEpoch(), b.producerEpoch())
                                : a.baseSequence() != b.baseSequence()
                                        ? differs("sequence", a.baseSequence(), b.baseSequence())
                                        : null;
    }

    private static String differs(String what, long there, long here) {
        return what + " " + here + ", on the source " + there;
    }
}
