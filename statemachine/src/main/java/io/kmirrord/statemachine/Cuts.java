// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Records that a generation removed from the log, all of them salvaged first. Immutable.
 *
 * @param count of truncations, 0 or more
 * @param records in all of them, including the clients' transaction markers and excluding the control records of stops
 * @param bytes in all of them
 * @param newest the last ones, oldest first; a state must stay small
 * @param stoppedEnd the log end offset at which a stop found a generation that had not started to replicate; otherwise 0
 */
public record Cuts(int count, long records, long bytes, List<Cut> newest, long stoppedEnd) {
    /** The number of recent truncations that are kept individually. */
    public static final int KEPT = 4;

    public static final Cuts NONE = new Cuts(0, 0, 0, List.of());

    /**
     * One truncation.
     *
     * @param id under which it was salvaged, which also names the salvage
     * @param from first offset that was removed
     * @param end offset after the last
     * @param bytes of the salvage
     */
    public record Cut(EffectId id, SalvageReason reason, long from, long end, long records, long bytes) {}

    public Cuts {
        newest = List.copyOf(newest);
    }

    /** Creates the truncations of a generation that was not stopped before it replicated. */
    public Cuts(int count, long records, long bytes, List<Cut> newest) {
        this(count, records, bytes, newest, 0);
    }

    /** Returns the same without the last truncation, if there is one. */
    public Cuts withoutLast() {
        if (newest.isEmpty()) {
            return this;
        }
        Cut last = newest.getLast();
        return new Cuts(
                count - 1,
                records - last.records(),
                bytes - last.bytes(),
                newest.subList(0, newest.size() - 1),
                stoppedEnd);
    }

    /** Returns the same for a generation that is stopped before it has replicated. Salvaged records may still be in its log. */
    Cuts stoppedAt(long end) {
        Cuts made = !newest.isEmpty() && newest.getLast().end() == end ? withoutLast() : this;
        return new Cuts(made.count, made.records, made.bytes, made.newest, Math.max(0, end));
    }

    /** Returns the truncation of a consistent failover, which is the last of its generation; null if there is none. */
    public @Nullable Cut rewind() {
        Cut last = newest.isEmpty() ? null : newest.getLast();
        return last != null && last.reason() == SalvageReason.REWIND ? last : null;
    }

    /** Returns the same without a rewind that was salvaged but never truncated, as the end of the mirrored data shows. */
    Cuts endingAt(long end) {
        Cut last = rewind();
        return last == null || end <= last.from() ? this : withoutLast();
    }

    /**
     * Adds a salvaged truncation, unless it removes no records.
     *
     * @param again the barrier of the last truncation was not reached, so records that are salvaged again were not removed by it
     */
    Cuts with(Cut cut, boolean again) {
        if (cut.bytes() == 0) {
            return this;
        }
        List<Cut> all = new ArrayList<>(newest);
        Cuts before = this;
        if (again && !all.isEmpty() && cut.end() > all.getLast().from()) {
            Cut replaced = all.removeLast();
            before = new Cuts(count - 1, records - replaced.records(), bytes - replaced.bytes(), all);
        }
        all.add(cut);
        return new Cuts(
                before.count + 1,
                before.records + cut.records(),
                before.bytes + cut.bytes(),
                all.subList(Math.max(0, all.size() - KEPT), all.size()));
    }
}
