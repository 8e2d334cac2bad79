// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.plan;

import io.kmirrord.model.view.RecoveryCause;
import java.util.List;
import java.util.Optional;

/**
 * Selects and reads the rounds around a recovery point. For one search in one recording.
 *
 * <p>A plan needs one window of rounds before its point, in which markers of transaction version 1 are matched, and one after it,
 * which shows what the point undoes.
 */
final class Slices {
    /** The most journal data that one plan reads. */
    static final long MOST_BYTES = 64L << 20;

    private final List<Span> spans;
    private final Logs logs;
    private final long windowMs;
    private Optional<Slice> loaded = Optional.empty();

    /** The rounds of the spans from {@code first} to {@code last}, by their index in the recording. */
    record Slice(int first, int last, List<Round> rounds) {}

    Slices(List<Span> spans, Logs logs, long windowMs) {
        this.spans = spans;
        this.logs = logs;
        this.windowMs = windowMs;
    }

    /** Returns the slice around a span. It ends at the span {@code most} or before. */
    Slice around(int middle, int most) throws NoRecoveryPoint {
        long atMs = spans.get(middle).atMs();
        long bytes = spans.get(middle).bytes();
        if (bytes > MOST_BYTES) {
            throw new NoRecoveryPoint(
                    RecoveryCause.TOO_LARGE,
                    "the journal has " + bytes + " bytes in a quarter of consistent.failover.window.ms; accepted: "
                            + MOST_BYTES + ". Lower that setting");
        }
        int first = middle;
        int last = middle;
        for (boolean grown = true; grown; ) {
            grown = false;
            if (first > 0
                    && atMs - spans.get(first).atMs() < windowMs
                    && bytes + spans.get(first - 1).bytes() <= MOST_BYTES) {
                bytes += spans.get(--first).bytes();
                grown = true;
            }
            if (last < most
                    && spans.get(last).atMs() - atMs <= windowMs
                    && bytes + spans.get(last + 1).bytes() <= MOST_BYTES) {
                bytes += spans.get(++last).bytes();
                grown = true;
            }
        }
        if (loaded.isEmpty() || loaded.get().first() != first || loaded.get().last() != last) {
            loaded = Optional.of(new Slice(first, last, logs.rounds(spans.subList(first, last + 1))));
        }
        return loaded.get();
    }

    /**
     * Returns an offset below which a partition has no marker that is newer than a slice; 0 if none is known.
     *
     * @param ordered whether the log may end at {@link Ordering.Later#before}, which needs every offset from that base's floor on
     */
    long unwrittenUntil(Slice slice, int partition, boolean ordered) {
        // A marker can precede the round that reads its transaction by one round, so the newest base is not a bound.
        int bound = spans.size() - 2;
        if (bound <= slice.last()) {
            return 0;
        }
        boolean written = spans.subList(slice.first(), spans.size()).stream().anyMatch(span -> span.writes(partition));
        long end = written ? 0 : Math.max(0, spans.get(bound).end(partition));
        return ordered ? Math.min(end, spans.get(bound).floor(partition)) : end;
    }
}
