// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.kafka.metadata.PartitionRegistration;
import org.jspecify.annotations.Nullable;

/**
 * The replicas of a mirror partition whose logs are valid, as stored in the metadata log (hazards.md#returning-replica). A replica is
 * trusted from the start of the mirror, or from when it first joins the ISR after its assignment. Until then it is joining, and any log
 * that it has from an earlier assignment is unreliable. A replica that misses a truncation is joining again, but keeps its log below that
 * offset. Immutable.
 *
 * @param since for each replica the leader epoch at which it was found to be joining, or {@link #TRUSTED}
 * @param missed for the joining replicas that may keep a part of their log, ascending by epoch and offset. A list is dropped unless it ends
 *     with the replica's epoch in {@code since}, because an older controller changes only that
 */
public record KnownReplicas(SortedMap<Integer, Integer> since, SortedMap<Integer, List<Missed>> missed) {
    /** The placeholder for the epoch of a replica that is no longer joining. */
    public static final int TRUSTED = -1;

    /** Older ones are merged, which only makes a replica truncate more. */
    private static final int MAX_MISSED = 3;

    /** A log is invalid from {@code offset} on, unless it was valid in leader epoch {@code epoch} or later. */
    public record Missed(int epoch, long offset) {}

    public KnownReplicas {
        SortedMap<Integer, List<Missed>> current = new TreeMap<>();
        for (Map.Entry<Integer, List<Missed>> replica : missed.entrySet()) {
            Missed last = replica.getValue().get(replica.getValue().size() - 1);
            if (last.offset() > 0 && last.epoch() == since.getOrDefault(replica.getKey(), TRUSTED)) {
                current.put(replica.getKey(), List.copyOf(replica.getValue()));
            }
        }
        since = Collections.unmodifiableSortedMap(new TreeMap<>(since));
        missed = Collections.unmodifiableSortedMap(current);
    }

    /** Creates a record in which joining replicas keep nothing. */
    public KnownReplicas(SortedMap<Integer, Integer> since) {
        this(since, new TreeMap<>());
    }

    /** Returns the record for a partition that was just created or was never mirrored before, in which all replicas are trusted. */
    public static KnownReplicas allOf(Iterable<Integer> replicas) {
        SortedMap<Integer, Integer> since = new TreeMap<>();
        replicas.forEach(replica -> since.put(replica, TRUSTED));
        return new KnownReplicas(since);
    }

    /**
     * Returns the record for the current assignment. A removed replica is dropped, so it is joining if it is assigned again.
     *
     * @param present the current record, or null if there is none
     */
    public static KnownReplicas next(@Nullable KnownReplicas present, PartitionRegistration now) {
        if (present == null) {
            return allOf(Arrays.stream(now.replicas).boxed().toList());
        }
        SortedMap<Integer, Integer> since = new TreeMap<>();
        for (int replica : now.replicas) {
            Integer before = present.since.get(replica);
            boolean good = contains(now.isr, replica) || contains(now.elr, replica);
            since.put(replica, good ? TRUSTED : before != null ? before : Integer.valueOf(now.leaderEpoch));
        }
        return new KnownReplicas(since, present.missed);
    }

    /** Returns this record after an assigned replica has missed a truncation to an offset. */
    public KnownReplicas distrusting(int replica, int leaderEpoch, long offset) {
        int epoch = Math.max(leaderEpoch, since.getOrDefault(replica, TRUSTED));
        if (truncates(replica, epoch - 1, epoch, offset)) {
            return this;
        }
        List<Missed> all = new ArrayList<>(missedBy(replica));
        all.removeIf(earlier -> earlier.offset() >= offset);
        all.add(new Missed(epoch, offset));
        if (all.size() > MAX_MISSED) {
            Missed oldest = all.remove(0);
            all.set(0, new Missed(all.get(0).epoch(), oldest.offset()));
        }
        SortedMap<Integer, Integer> nextSince = new TreeMap<>(since);
        nextSince.put(replica, epoch);
        SortedMap<Integer, List<Missed>> nextMissed = new TreeMap<>(missed);
        nextMissed.put(replica, all);
        return new KnownReplicas(nextSince, nextMissed);
    }

    private List<Missed> missedBy(int replica) {
        int epoch = since.getOrDefault(replica, TRUSTED);
        return epoch == TRUSTED ? List.of() : missed.getOrDefault(replica, List.of(new Missed(epoch, 0)));
    }

    /**
     * Returns whether a replica, before it fetches in {@code leaderEpoch}, drops everything from an offset on that it has fetched up to
     * {@code staleEpoch}.
     */
    public boolean truncates(int replica, int staleEpoch, int leaderEpoch, long offset) {
        return missedBy(replica).stream()
                .anyMatch(one -> one.epoch() > staleEpoch && one.epoch() <= leaderEpoch && one.offset() <= offset);
    }

    /** Returns the offset to which a replica with the verdict {@link Verdict#TRUNCATE} must truncate; 0 to empty its log. */
    long validEnd(int replica, int goodSince) {
        return missedBy(replica).stream()
                .filter(one -> one.epoch() > goodSince)
                .mapToLong(Missed::offset)
                .min()
                .orElse(0);
    }

    /** Decisions on the log of a replica that becomes a follower. */
    public enum Verdict {
        KEEP,
        /** As {@link #KEEP}, regardless of what the metadata still records: the replica is in sync, or may be needed as a leader. */
        KEEP_AS_GOOD,
        /** Only the log below {@link #validEnd} is valid. */
        TRUNCATE
    }

    /**
     * Decides on the log of a replica that becomes a follower.
     *
     * @param known the partition's record in the metadata, or null if there is none
     * @param now the partition in the same metadata
     * @param goodSince leader epoch at which this log instance was empty or valid, {@link #TRUSTED} if no such epoch is known
     */
    static Verdict judge(@Nullable KnownReplicas known, PartitionRegistration now, int replica, int goodSince) {
        Integer since = known == null ? Integer.valueOf(TRUSTED) : known.since.get(replica);
        if (since != null && since == TRUSTED) {
            return Verdict.KEEP;
        }
        if (contains(now.isr, replica) || contains(now.elr, replica) || contains(now.lastKnownElr, replica)) {
            return Verdict.KEEP_AS_GOOD;
        }
        // Without a leader there is no replica to fetch from, and this log may be the only one left.
        boolean nobodyElse = now.leader < 0 || now.leader == replica;
        int joined = since == null ? now.leaderEpoch : since;
        return nobodyElse || goodSince >= joined ? Verdict.KEEP : Verdict.TRUNCATE;
    }

    private static boolean contains(int[] nodes, int node) {
        return IntStream.of(nodes).anyMatch(each -> each == node);
    }
}
