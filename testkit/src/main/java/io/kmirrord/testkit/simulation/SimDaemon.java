// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.simulation;

import io.kmirrord.statemachine.Effect;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.Event;
import io.kmirrord.statemachine.PartitionState;
import io.kmirrord.statemachine.Recorded;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The daemon beside a broker. Its in-memory state is lost when it dies. */
final class SimDaemon {
    final SimCluster cluster;
    final int broker;
    PartitionState state;
    boolean asleep;
    /** The wall clock of its host, compared with true time. */
    long clockAheadMs;
    /** Leadership must be checked again. */
    boolean watch = true;
    /** The desired state must be read again. */
    boolean watched;

    final Deque<Effect> effects = new ArrayDeque<>();
    /** Announced states that its writer has not written yet, oldest first. They outlast a leadership. */
    final Deque<Recorded> announced = new ArrayDeque<>();

    final List<Event> inbox = new ArrayList<>();
    final List<Timer> timers = new ArrayList<>();

    @Nullable
    Fetcher fetcher;

    int tries;

    /** A retry that is due at a true time. */
    record Timer(long atMs, EffectId id) {}

    /** A fetcher and its single response in flight. */
    static final class Fetcher {
        final EffectId id;
        final int leaderEpoch;
        long token;

        @Nullable
        Response response;

        boolean reported;
        /** Restores of both clusters at the last comparison of batches. */
        int comparedRestores;

        Fetcher(EffectId id, int leaderEpoch, long token) {
            this.id = id;
            this.leaderEpoch = leaderEpoch;
            this.token = token;
        }
    }

    /** Batches read for an end offset. */
    record Response(long expected, List<Batch> batches) {}

    SimDaemon(SimCluster cluster, int broker) {
        this.cluster = cluster;
        this.broker = broker;
        state = new PartitionState.Unknown(cluster.partition);
    }

    void crash() {
        state = new PartitionState.Unknown(cluster.partition);
        effects.clear();
        announced.clear();
        inbox.clear();
        timers.clear();
        fetcher = null;
        asleep = false;
        watch = true;
        tries = 0;
    }

    boolean ready(long nowMs) {
        return busy() || fetcher != null || timers.stream().anyMatch(timer -> timer.atMs() <= nowMs);
    }

    boolean busy() {
        return !effects.isEmpty() || !announced.isEmpty() || !inbox.isEmpty() || watch || watched;
    }

    @Override
    public String toString() {
        return cluster.name + broker + (asleep ? " asleep" : "") + " " + state + " effects " + effects + " inbox "
                + inbox;
    }
}
