// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.plan;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A base and the rounds up to the next one. It keeps only the data that selects the rounds that a plan must read, so a journal can be much
 * larger than the memory. Confined to one thread.
 */
public final class Span {
    private final Round.EntryId id;
    private final long offset;
    private final long atMs;
    private final List<Round.Topic> topics;
    private final Map<String, Round.Absence> absent;
    private final long[] ends;
    private final long[] floors;
    private final long[] starts;

    /** The partitions that its transactions write to. */
    private final BitSet written = new BitSet();

    private int rounds;
    private long end;
    private long bytes;
    private long lastMs;

    /**
     * @param offset of the base's first record in the journal, and {@code end} after its last
     * @param topics equal to those of the base, and shared with other spans
     */
    public Span(Round.EntryId id, long offset, long end, long bytes, Round base, List<Round.Topic> topics) {
        Round.Base state = Objects.requireNonNull(base.base());
        this.id = id;
        this.offset = offset;
        this.topics = topics;
        atMs = base.atMs();
        absent = Objects.requireNonNullElse(state.absent(), Map.of());
        ends = array(base.ends());
        floors = array(base.floors());
        starts = array(state.starts());
        state.pending().forEach(one -> one.partitions().forEach(written::set));
        add(base, end, bytes);
    }

    private static long[] array(List<Long> offsets) {
        return offsets.stream().mapToLong(Long::longValue).toArray();
    }

    /** Adds the next round, which ends at an offset of the journal. */
    public void add(Round round, long roundEnd, long roundBytes) {
        round.prepared().forEach(one -> one.partitions().forEach(written::set));
        rounds++;
        end = roundEnd;
        bytes += roundBytes;
        lastMs = round.atMs();
    }

    public Round.EntryId id() {
        return id;
    }

    /** Returns the journal offset of its first record. */
    public long offset() {
        return offset;
    }

    /** Returns the journal offset after its last record. */
    public long endOffset() {
        return end;
    }

    /** Returns the number of its rounds, including the base. */
    public int rounds() {
        return rounds;
    }

    public long bytes() {
        return bytes;
    }

    /** Returns the wall clock time of its base. */
    public long atMs() {
        return atMs;
    }

    /** Returns the wall clock time of its last round. */
    public long lastMs() {
        return lastMs;
    }

    public List<Round.Topic> topics() {
        return topics;
    }

    public int partitions() {
        return ends.length;
    }

    public Round.@Nullable Absence absence(String topic) {
        return absent.get(topic);
    }

    /** Returns the source's end offset at the base, or {@link Round#UNKNOWN}. */
    public long end(int partition) {
        return partition < ends.length ? ends[partition] : 0;
    }

    public long floor(int partition) {
        return partition < floors.length ? floors[partition] : 0;
    }

    /** Returns the source's log start offset at the base. */
    public long start(int partition) {
        return partition < starts.length ? starts[partition] : 0;
    }

    boolean writes(int partition) {
        return written.get(partition);
    }
}
