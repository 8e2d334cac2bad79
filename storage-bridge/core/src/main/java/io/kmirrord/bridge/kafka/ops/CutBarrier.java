// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.kafka.KnownReplicas;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Detects when no follower can still append records that a truncation removed. A fetch response with the old data may be in flight even
 * though the leader already sees the follower at the truncation offset.
 *
 * <p>It uses no clock (hazards.md#proof-of-a-cut): each fetch of a follower replaces its state object with a new one. A fetch may have read
 * before the truncation and be recorded after it, because Kafka reads under the partition's lock and records after releasing it
 * (Partition.fetchRecords). The following fetch was sent later, so two changes since the truncation always suffice. One suffices if the
 * follower had fetched above the truncation offset, because it returns to that offset only after it has truncated.
 *
 * <p>A barrier ends with its leader epoch, because the daemon repeats an unfinished truncation in the next one.
 *
 * <p>Confined to the lock of its {@link PartitionSlot}; snapshots are taken under the partition's lock.
 */
final class CutBarrier {
    /** State of a follower at the leader: the identity of its state object, and the offset that it fetched at. */
    record Seen(int nodeId, Object state, long fetchOffset, boolean inSync) {}

    /** Conditions to wait for. */
    enum Kind {
        /** A truncation. */
        CUT,
        /** A truncation that was made in an earlier leader epoch. */
        REPEATED,
        /** Nothing was removed, but a former leader can have a longer log. One fetch shows that it does not. */
        UNCHANGED,
        /** First half of RESTART_AT: the log is empty and starts at 0. */
        EMPTIED,
        /** Second half of RESTART_AT: the log is empty and starts at the requested offset. */
        STARTED
    }

    private static final class Progress {
        final Object atCut;
        final long offsetAtCut;
        Object last;
        int changes;

        Progress(Object state, long fetchOffset) {
            this.atCut = state;
            this.offsetAtCut = fetchOffset;
            this.last = state;
        }
    }

    private final Kind kind;
    private final long offset;
    private final int highestEpochCut;
    private final boolean assignedMustPass;
    private final Map<Integer, Progress> followers = new HashMap<>();
    private final int leaderEpoch;
    private final int staleEpoch;

    /**
     * Starts a barrier.
     *
     * @param offset log end offset after the truncation
     * @param highestEpochCut highest epoch that a replica may still hold above the offset, -1 for none
     * @param assignedMustPass true if followers that are not in sync are awaited as well
     * @param staleEpoch the last leader epoch in which a replica can have fetched the removed records
     * @param seen every remote replica, taken under the write lock that was held for the truncation
     */
    CutBarrier(
            Kind kind,
            long offset,
            int highestEpochCut,
            boolean assignedMustPass,
            int leaderEpoch,
            int staleEpoch,
            List<Seen> seen) {
        this.kind = kind;
        this.offset = offset;
        this.highestEpochCut = highestEpochCut;
        this.assignedMustPass = assignedMustPass;
        this.leaderEpoch = leaderEpoch;
        this.staleEpoch = staleEpoch;
        for (Seen follower : seen) {
            followers.put(follower.nodeId(), new Progress(follower.state(), follower.fetchOffset()));
        }
    }

    int staleEpoch() {
        return staleEpoch;
    }

    /** Returns the offset to which a replica that has not passed must truncate. */
    long validEnd() {
        return isCut() ? offset : 0;
    }

    long offset() {
        return offset;
    }

    /** Returns the highest epoch that was removed. Kafka's own divergence check can distinguish higher epochs. */
    int highestEpochCut() {
        return highestEpochCut;
    }

    /** Returns whether appends are blocked until out-of-sync followers have passed too. */
    boolean awaitsAll() {
        return assignedMustPass && kind != Kind.UNCHANGED;
    }

    /** Returns whether the barrier no longer applies to a leader in this epoch. */
    boolean isOver(int epoch) {
        return epoch != leaderEpoch;
    }

    private boolean isCut() {
        return kind != Kind.EMPTIED && kind != Kind.STARTED;
    }

    /**
     * The followers that have not passed.
     *
     * @param awaited the followers to wait for; empty when the barrier is passed
     * @param all the awaited and the out-of-sync followers; while there are any, only epochs above the truncated ones may be appended
     */
    record Lagging(List<Integer> awaited, List<Integer> all) {
        static final Lagging NONE = new Lagging(List.of(), List.of());
    }

    /**
     * Checks the followers again.
     *
     * @param known shows which replicas will truncate before they fetch; null if nothing is recorded
     * @param seen every remote replica, taken under the read lock
     */
    @SuppressWarnings("ReferenceEquality") // Each fetch replaces the state, possibly with an equal one.
    Lagging lagging(@Nullable KnownReplicas known, List<Seen> seen) {
        followers.keySet().retainAll(seen.stream().map(Seen::nodeId).toList());
        Lagging lagging = new Lagging(new ArrayList<>(), new ArrayList<>());
        for (Seen now : seen) {
            Progress progress = followers.get(now.nodeId());
            if (progress == null) {
                // Assigned after the truncation, so all its fetches read after it. Its first fetch must still be seen.
                progress = new Progress(new Object(), Long.MAX_VALUE);
                followers.put(now.nodeId(), progress);
            }
            if (progress.last != now.state()) {
                progress.last = now.state();
                progress.changes++;
            }
            boolean distrusted = !now.inSync()
                    && known != null
                    && known.truncates(now.nodeId(), staleEpoch, leaderEpoch, validEnd());
            if (!distrusted && !passed(progress, now)) {
                lagging.all().add(now.nodeId());
                if (assignedMustPass || now.inSync()) {
                    lagging.awaited().add(now.nodeId());
                }
            }
        }
        return lagging;
    }

    @SuppressWarnings("ReferenceEquality") // Each fetch replaces the state, possibly with an equal one.
    private boolean passed(Progress progress, Seen now) {
        if (progress.last == progress.atCut || now.fetchOffset() < 0) {
            return false;
        }
        if (kind == Kind.STARTED) {
            return now.fetchOffset() >= offset;
        }
        if (kind == Kind.UNCHANGED) {
            return true;
        }
        boolean cameDown = progress.offsetAtCut > offset && now.fetchOffset() <= offset;
        return cameDown || progress.changes >= 2;
    }

    /** Returns true if the first batch of an append may be appended although the barrier is not passed. */
    boolean lets(int firstEpoch) {
        return isCut() && firstEpoch > highestEpochCut;
    }

    /** Returns the reason why an append is blocked, for messages. */
    String describe(List<Integer> lagging) {
        String what = kind == Kind.EMPTIED
                ? "the first step of a restart is waiting for its barrier"
                : "a truncation to offset " + offset + " is waiting for its barrier";
        return what + "; lagging replicas: " + lagging
                + (isCut() ? "; until then only epochs above " + highestEpochCut + " may follow" : "");
    }
}
