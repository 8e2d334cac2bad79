// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.simulation;

import io.kmirrord.statemachine.GroupOffset;
import io.kmirrord.statemachine.GroupOffset.Committed;
import org.jspecify.annotations.Nullable;

/** The consumer group of a cluster as its coordinators store it, and the in-flight commits of its syncs. */
final class SimGroup {
    /** Null: nothing was committed. */
    @Nullable
    Committed committed;

    /** The sync that committed it, null if that was a client or a stop. */
    @Nullable
    Sync synced;

    /** Whether the group has members. */
    boolean active;

    /** The lowest log end after a truncation that no sync has followed yet; -1 if there is none. */
    long cutTo = -1;

    /** The number of times that the high watermark fell. */
    int falls;

    /** Number of commits that syncs made. */
    int syncs;

    /** Number of commits that came too late. */
    int refusals;

    /** The daemon that owns the mirror. */
    int owner;

    final Owner[] owners = new Owner[SimCluster.BROKERS];
    private int producerEpoch;

    /** The part of a daemon that owns the mirror, or believes so. */
    static final class Owner {
        /** The epoch of the transactional id {@code kmirrord-groups-<mirror>}; 0 if it must be initialised. */
        int producerEpoch;

        /** A commit in flight. */
        @Nullable
        Sync pending;

        private long generation;
        private long lastSynced = -1;

        long lastSynced(long now) {
            return generation == now ? lastSynced : -1;
        }

        void synced(long now, long offset) {
            generation = now;
            lastSynced = offset;
        }

        /** Starts a new owner, which does not know what the previous one synced. */
        void takesOver(int epoch) {
            producerEpoch = epoch;
            lastSynced = -1;
        }

        void restart() {
            producerEpoch = 0;
            pending = null;
            lastSynced = -1;
        }
    }

    /**
     * A commit that was decided, and the basis of the decision.
     *
     * @param situation the state that the owner had read
     * @param falls how often the high watermark had fallen until then
     */
    record Sync(
            GroupOffset.Commit commit,
            GroupOffset.Situation situation,
            int producerEpoch,
            long generation,
            int falls) {}

    SimGroup() {
        for (int broker = 0; broker < owners.length; broker++) {
            owners[broker] = new Owner();
        }
    }

    /** InitProducerId: returns the only epoch that may commit from now on. */
    int initProducerId() {
        return ++producerEpoch;
    }

    boolean mayCommit(int epoch) {
        return epoch == producerEpoch;
    }

    /** Records that the log was truncated to an offset. */
    void cut(long end) {
        cutTo = cutTo < 0 ? end : Math.min(cutTo, end);
    }
}
