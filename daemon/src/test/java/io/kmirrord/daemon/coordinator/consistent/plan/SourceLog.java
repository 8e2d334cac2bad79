// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.plan;

import io.kmirrord.daemon.coordinator.consistent.plan.Round.Offset;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A partition of the modelled source: of a data topic, the offsets log or the transaction log. It forgets nothing. */
final class SourceLog {
    enum Kind {
        DATA,
        COMMIT,
        ABORT,
        PREPARE,
        COMPLETE
    }

    /** A batch of one record. {@code atMs} is by the leader's clock and {@code appendedAt} is true time. */
    record Entry(
            Kind kind,
            @Nullable ModelTransaction transaction,
            int key,
            List<Offset> offsets,
            long atMs,
            double appendedAt) {}

    private static final int KEYS = 12;

    final int number;
    final List<Entry> entries = new ArrayList<>();
    /** The offsets that compaction has not removed. */
    final BitSet present = new BitSet();

    /** By offset, the true time at which the high watermark passed it. */
    final List<Double> acknowledgedAt = new ArrayList<>();

    int start;
    int highWatermark;
    /** The offset of the leader's clock from true time. */
    double clockOffset;

    private final Timeline time;
    private final Map<ModelTransaction, Integer> unstable = new LinkedHashMap<>();

    SourceLog(int number, Timeline time, double clockOffset) {
        this.number = number;
        this.time = time;
        this.clockOffset = clockOffset;
    }

    /** Appends, and acknowledges when the high watermark has passed the entry. */
    void append(Kind kind, @Nullable ModelTransaction transaction, List<Offset> offsets, Runnable acknowledged) {
        int offset = entries.size();
        long atMs = 1_000_000 + (long) Math.floor(time.now() + clockOffset);
        entries.add(new Entry(kind, transaction, time.below(KEYS), offsets, atMs, time.now()));
        present.set(offset);
        if (kind == Kind.DATA && transaction != null) {
            transaction.logs.add(this);
            unstable.putIfAbsent(transaction, offset);
        }
        time.after(time.chance(0.01) ? time.between(5, 80) : time.between(0.1, 3), () -> {
            for (; highWatermark <= offset; highWatermark++) {
                Entry replicated = entries.get(highWatermark);
                acknowledgedAt.add(time.now());
                if (replicated.kind() != Kind.DATA) {
                    unstable.remove(replicated.transaction());
                }
            }
            acknowledged.run();
        });
    }

    int lastStable() {
        return unstable.isEmpty()
                ? highWatermark
                : Math.min(highWatermark, unstable.values().iterator().next());
    }

    /** Removes aborted and replaced records below a stable offset from a replica of this log. */
    void compact(BitSet replica, int limit) {
        BitSet keys = new BitSet();
        for (int at = replica.previousSetBit(limit - 1); at >= 0; at = replica.previousSetBit(at - 1)) {
            Entry entry = entries.get(at);
            if (entry.kind() != Kind.DATA) {
                continue;
            }
            if (keys.get(entry.key()) || (entry.transaction() != null && !entry.transaction().committed)) {
                replica.clear(at);
            } else {
                keys.set(entry.key());
            }
        }
    }
}
