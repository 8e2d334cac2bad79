// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kmirrord.daemon.datapath.replication.LastBatch;
import io.kmirrord.protocol.BatchHeader;
import io.kmirrord.statemachine.Tail;
import io.kmirrord.statemachine.decision.BatchSearch;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * Runs a {@link BatchSearch} over the batch headers of a local log and its source. Thread-safe; does not block.
 *
 * @param local returns the first local batch that ends at or above an offset; empty if it is only in tiered storage
 * @param source returns the same for the source; empty outside of its log
 * @param sourceStart returns the source's log start offset
 * @param recorded returns the last batch that the source mirrored from this cluster, which it may have removed since
 */
record LogComparison(
        LongFunction<CompletableFuture<Optional<BatchHeader>>> local,
        LongFunction<CompletableFuture<Optional<BatchHeader>>> source,
        Supplier<CompletableFuture<Long>> sourceStart,
        Supplier<CompletableFuture<Optional<BatchHeader>>> recorded) {

    /** Compares the offsets from {@code start} to {@code end}, exclusive, of a local log that has some of them. */
    CompletableFuture<LastBatch> between(long start, long end) {
        BatchSearch search = BatchSearch.of(start, end);
        return local.apply(search.offset())
                .thenCompose(last -> step(search, last)
                        .thenCompose(first -> orRecorded(search, first, last))
                        .thenCompose(this::finish)
                        .thenApply(done -> new LastBatch(tail(done), last.orElse(null), done.commonEnd())));
    }

    /**
     * Returns whether the source has no batch from {@code from} to {@code end}, exclusive, and the last batch below that both logs have
     * is equal. The leader epochs disagree here, so a batch that cannot be compared is not enough.
     *
     * @param start of the local log
     */
    CompletableFuture<Boolean> isCompacted(long start, long from, long end) {
        if (from <= start || from >= end) {
            return completedFuture(false);
        }
        return source.apply(from)
                .thenCompose(next -> next.isPresent() && next.get().baseOffset() >= end
                        ? between(start, from).thenApply(last -> last.tail() == Tail.EQUAL)
                        : completedFuture(false));
    }

    /** Repeats the first step with the recorded batch, if the source's log has not decided it. */
    private CompletableFuture<BatchSearch> orRecorded(
            BatchSearch search, BatchSearch first, Optional<BatchHeader> last) {
        if (tail(first) != Tail.ABSENT || last.isEmpty() || last.get().baseOffset() >= search.high()) {
            return completedFuture(first);
        }
        BatchHeader ours = last.get();
        return recorded.get()
                .thenApply(found -> found.filter(theirs -> theirs.nextOffset() > ours.baseOffset()
                                && LastBatch.compare(ours, theirs) != Tail.ABSENT)
                        .map(theirs -> compared(search, ours, theirs))
                        .orElse(first));
    }

    private static Tail tail(BatchSearch done) {
        if (done.differs()) {
            return Tail.DIFFERENT;
        }
        return done.commonEnd() < 0 ? Tail.ABSENT : Tail.EQUAL;
    }

    private CompletableFuture<BatchSearch> finish(BatchSearch search) {
        return search.isDone()
                ? completedFuture(search)
                : local.apply(search.offset())
                        .thenCompose(ours -> step(search, ours))
                        .thenCompose(this::finish);
    }

    private CompletableFuture<BatchSearch> step(BatchSearch search, Optional<BatchHeader> found) {
        if (found.isEmpty()) {
            return completedFuture(search.nothingBelow(search.offset() + 1));
        }
        BatchHeader ours = found.get();
        if (ours.baseOffset() >= search.high()) {
            return completedFuture(search.nothingAbove());
        }
        long offset = Math.max(search.offset(), ours.baseOffset());
        return source.apply(offset)
                .thenCompose(theirs -> theirs.isPresent()
                        ? completedFuture(compared(search, ours, theirs.get()))
                        : sourceStart
                                .get()
                                .thenApply(
                                        start -> offset < start ? search.nothingBelow(start) : search.nothingAbove()));
    }

    private static BatchSearch compared(BatchSearch search, BatchHeader ours, BatchHeader theirs) {
        return switch (LastBatch.compare(ours, theirs)) {
            case EQUAL -> search.equal(ours.nextOffset());
            case DIFFERENT -> search.different(ours.baseOffset());
            case ABSENT -> search.skipTo(Math.max(ours.nextOffset(), theirs.baseOffset()));
        };
    }
}
