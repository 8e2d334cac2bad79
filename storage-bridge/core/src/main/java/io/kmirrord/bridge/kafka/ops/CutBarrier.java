// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.kafka.KnownReplicas;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds out when no follower can still append what a cut removed: a response with the old data may be on its way while the leader has the
 * follower at the cut already.
 *
 * <p>No clock (hazards.md#proof-of-a-cut): each fetch of a follower puts a new state object in place of the old one. A
 * fetch may have read before the cut and be recorded after it, since Kafka reads under the partition's lock and records
 * after it (Partition .fetchRecords). The fetch after that one was sent later, so two changes since the cut always
 * suffice. One suffices where the follower had fetched above the cut: it comes back to the cut only after it truncated.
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
        /** A cut. */
        CUT,
        /** A cut that was made in an earlier leader epoch. */
        REPEATED,
        /** Nothing was removed, but a former leader can have a longer log. One fetch shows that it has not. */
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
     * @param offset log end offset after the cut
     * @param highestEpochCut highest epoch that a replica may still hold above the offset, -1 for none
     * @param assignedMustPass true if followers that are not in sync are awaited as well
     * @param staleEpoch the last leader epoch in which a replica can have fetched what was removed
     * @param seen every remote replica, taken under the write lock that the cut was made under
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

    /** Returns the highest epoch that was removed: what lies above it, Kafka's own divergence check can tell apart. */
    int highestEpochCut() {
        return highestEpochCut;
    }

    /** Returns whether it holds appends until followers that are not in sync have passed, too. */
    boolean awaitsAll() {
        return assignedMustPass && kind != Kind.UNCHANGED;
    }

    /** Returns whether a leader of this epoch has nothing to do with it any more. */
    boolean isOver(int epoch) {
        return epoch != leaderEpoch;
    }

    private boolean isCut() {
        return kind != Kind.EMPTIED && kind != Kind.STARTED;
    }

    /**
     * Followers that have not passed.
     *
     * @param awaited those that a waiter waits for, empty when the barrier is passed
     * @param all those and the ones out of sync: while there are any, only epochs above the cut ones may follow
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
    Lagging lagging(@Nullable KnownReplicas known, List<Seen> seen) {
        followers.keySet().retainAll(seen.stream().map(Seen::nodeId).toList());
        Lagging lagging = new Lagging(new ArrayList<>(), new ArrayList<>());
        for (Seen now : seen) {
            Progress progress = followers.get(now.nodeId());
            if (progress == null) {
                // Assigned since: whatever it fetched, it read after the cut. Its first fetch must be seen.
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

    /** Returns true if the first batch of an append may go in although the barrier is not passed. */
    boolean lets(int firstEpoch) {
        return isCut() && firstEpoch > highestEpochCut;
    }

    /** Returns what hinders an append, for messages. */
    String describe(List<Integer> lagging) {
        String what = kind == Kind.EMPTIED
                ? "the first step of a restart is waiting for its barrier"
                : "a truncation to offset " + offset + " is waiting for its barrier";
        return what + "; lagging replicas: " + lagging
                + (isCut() ? "; until then only epochs above " + highestEpochCut + " may follow" : "");
    }
}
