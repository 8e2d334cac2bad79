// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * One event of a history. The numbers select among the options that exist at that moment, so that an event is meaningful in every history.
 */
public record SimEvent(Kind kind, int a, int b) {

    /** The kinds of events and their frequencies. Group events are drawn separately. */
    public enum Kind {
        /** A daemon carries out an effect, takes an event, or fetches. */
        DAEMON(260),
        REPLICATE(120),
        PRODUCE(20),
        TRANSACTION(4),
        TIME(6),
        /** An effect fails before it is done, or after. */
        EFFECT_FAILS(2),
        DAEMON_CRASHES(2),
        DAEMON_SLEEPS(1),
        DAEMON_WAKES(4),
        BROKER_DIES(1),
        BROKER_RETURNS(6),
        /** A log directory fails while its broker keeps running, and comes back empty. */
        LOG_DIR_FAILS(1),
        /** The clock of a daemon's host is set, by up to an hour. */
        CLOCK_STEPS(1),
        ISR_SHRINKS(1),
        LEADER_MOVES(2),
        UNCLEAN_ELECTION(2),
        RETENTION(2),
        COMPACTION_CHECK(1),
        OPERATOR_START(4),
        OPERATOR_STOP(2),
        OPERATOR_PAUSE(1),
        OPERATOR_RESUME(2),
        RECOVER(4),
        GROUP_CLIENT(0),
        GROUP_SYNC(0),
        /** A cluster is restored from a snapshot; see {@link #withRestores}. */
        RESTORE(0),
        /** A broker dies and loses what it has not flushed; see {@link #withPowerLosses}. */
        POWER_FAILS(0),
        /** The kernel flushes the replicas of a cluster. */
        WRITE_BACK(0);

        private final int weight;

        Kind(int weight) {
            this.weight = weight;
        }
    }

    private static final List<Kind> DRAW = draw();
    /** The ratio of events of a group's clients and of the owners of mirrors to other events. */
    private static final int CLIENTS = 2;

    private static final int OWNERS = 4;
    private static final int GROUP_EVERY = 16;
    private static final int RESTORES = 8;
    private static final int POWER_LOSSES = 8;

    private static List<Kind> draw() {
        List<Kind> kinds = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            for (int i = 0; i < kind.weight; i++) {
                kinds.add(kind);
            }
        }
        return kinds;
    }

    /**
     * Returns a history of a seed.
     *
     * @param length number of its events, those of groups not counted
     */
    public static List<SimEvent> history(long seed, int length) {
        Random random = new Random(seed);
        // Uses a separate random source, so that group events do not change the other events of a seed's history.
        Random groups = new Random(~seed);
        List<SimEvent> events = new ArrayList<>(length);
        for (int i = 0; i < length; i++) {
            Kind kind = DRAW.get(random.nextInt(DRAW.size()));
            events.add(new SimEvent(kind, random.nextInt(1 << 20), random.nextInt(1 << 20)));
            int group = groups.nextInt(GROUP_EVERY);
            if (group < CLIENTS + OWNERS) {
                Kind drawn = group < CLIENTS ? Kind.GROUP_CLIENT : Kind.GROUP_SYNC;
                events.add(new SimEvent(drawn, groups.nextInt(1 << 20), groups.nextInt(1 << 20)));
            }
        }
        return events;
    }

    /**
     * Returns the history of a seed with some restores, after each of which clients write to the reused offsets. It has no unclean
     * elections: followers compare only leader epochs, so a replica with a longer log would keep its batches from before a restore.
     */
    public static List<SimEvent> withRestores(long seed, int length) {
        List<SimEvent> events = history(seed, length);
        events.removeIf(event -> event.kind() == Kind.UNCLEAN_ELECTION);
        Random random = new Random(seed + length);
        for (int restore = 0; restore < RESTORES; restore++) {
            int at = random.nextInt(events.size());
            int cluster = random.nextInt(2);
            for (int written = random.nextInt(6); written > 0; written--) {
                events.add(at, new SimEvent(Kind.PRODUCE, cluster, 1));
            }
            events.add(at, new SimEvent(Kind.RESTORE, cluster, random.nextInt(1 << 20)));
        }
        return events;
    }

    /** Returns the history of a seed with some power losses, after each of which the broker restarts. */
    public static List<SimEvent> withPowerLosses(long seed, int length) {
        List<SimEvent> events = history(seed, length);
        Random random = new Random(seed + length);
        for (int loss = 0; loss < POWER_LOSSES; loss++) {
            int cluster = random.nextInt(2);
            int broker = random.nextInt(SimCluster.BROKERS);
            events.add(random.nextInt(events.size()), new SimEvent(Kind.WRITE_BACK, cluster, 0));
            events.addAll(
                    random.nextInt(events.size()),
                    List.of(
                            new SimEvent(Kind.POWER_FAILS, cluster, broker),
                            new SimEvent(Kind.BROKER_RETURNS, cluster, broker)));
        }
        return events;
    }

    /** Java source of a history, to paste into a test. */
    public static String source(List<SimEvent> events) {
        StringBuilder text = new StringBuilder();
        for (SimEvent event : events) {
            text.append("        event(")
                    .append(event.kind())
                    .append(", ")
                    .append(event.a())
                    .append(", ")
                    .append(event.b())
                    .append("),\n");
        }
        return text.toString();
    }
}
