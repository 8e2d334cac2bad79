// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine.decision;

import java.nio.charset.StandardCharsets;
import java.util.Set;

/**
 * The producer ids that a destination assigns to its own clients, disjoint from those in mirrored batches
 * (hazards.md#producer-id-collision). A value; pure.
 *
 * <p>A slot is 2^40 consecutive ids, about a year's worth at the highest rate at which a broker can request them from its controller. Every
 * cluster starts in slot 0, which no cluster owns. A cluster's slot is a permanently fixed hash of its id: FNV-1a of 64 bits over its UTF-8
 * bytes, mixed so that every bit counts in the remainder, modulo {@link #HASHED_SLOTS}, plus 1. If two clusters have the same slot s, both
 * leave it: the one with the lower id takes s + 1 and the other s + 2, so the result does not depend on which is the destination first. A
 * cluster that mirrors with a third one may still be in s, which is why both avoid it.
 *
 * @param slot of the destination, 1 to 2^22 - 1
 * @param avoided slots that the source may use
 */
public record ProducerIdRange(int slot, Set<Integer> avoided) {
    /** Ids of a slot, as a power of two. */
    public static final int SLOT_BITS = 40;
    /** The number of initial slots. Some above them are reserved for moving up; all are below 2^62, the bridge's limit. */
    public static final int HASHED_SLOTS = (1 << 22) - 1025;

    public ProducerIdRange {
        avoided = Set.copyOf(avoided);
    }

    /** A decision on the current next producer id. */
    public sealed interface Verdict {}

    /**
     * The next id may stay.
     *
     * @param least lower bound of every id that the destination assigns from now on
     */
    public record Keep(long least) implements Verdict {}

    /**
     * The next id must be raised.
     *
     * @param next to at least this one
     */
    public record Raise(long next) implements Verdict {}

    /** Returns the range of a destination for one source; their ids may be any text. */
    public static ProducerIdRange of(String clusterId, String sourceClusterId) {
        int slot = slotOf(clusterId);
        int source = slotOf(sourceClusterId);
        if (slot != source) {
            return new ProducerIdRange(slot, Set.of(source));
        }
        boolean lower = clusterId.compareTo(sourceClusterId) < 0;
        return new ProducerIdRange(lower ? slot + 1 : slot + 2, Set.of(slot, lower ? slot + 2 : slot + 1));
    }

    /** Returns the first id of the destination's slot. */
    public long base() {
        return first(slot);
    }

    /**
     * Checks the next id that the controller assigns. An id at or above the base and outside the avoided slots is kept, so that a
     * reservation for another source stays valid. An id in an avoided slot moves up to the next free slot.
     *
     * @param present 0 or more
     */
    public Verdict judge(long present) {
        if (present < base()) {
            return new Raise(base());
        }
        long in = present >>> SLOT_BITS;
        long free = in;
        while (avoided.contains((int) free)) {
            free++;
        }
        return free == in ? new Keep(first(in)) : new Raise(first(free));
    }

    private static long first(long slot) {
        return slot << SLOT_BITS;
    }

    /** Returns a cluster's initial slot: 1 to {@link #HASHED_SLOTS}. */
    static int slotOf(String clusterId) {
        long hash = 0xcbf29ce484222325L;
        for (byte b : clusterId.getBytes(StandardCharsets.UTF_8)) {
            hash = (hash ^ (b & 0xff)) * 0x100000001b3L;
        }
        hash = (hash ^ (hash >>> 33)) * 0xff51afd7ed558ccdL;
        hash = (hash ^ (hash >>> 33)) * 0xc4ceb9fe1a85ec53L;
        return 1 + (int) Long.remainderUnsigned(hash ^ (hash >>> 33), HASHED_SLOTS);
    }
}
