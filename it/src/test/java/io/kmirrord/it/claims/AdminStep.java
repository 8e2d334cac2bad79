// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * One step of a history with another administrator.
 *
 * @param onActive whether a change is made on the cluster that the applications use, or on the standby
 * @param topic from 1 to {@link #TOPICS}; topic 0 is never changed, so nothing excuses damage to it
 * @param choice not negative; selects the config or variant
 * @param meanwhile the changes that are made while the command of a move runs
 */
record AdminStep(Kind kind, boolean onActive, int topic, int choice, List<AdminStep> meanwhile) {
    /** The last one does not exist at the start. */
    static final int TOPICS = 3;

    /** The weight is the relative frequency among the random steps. */
    enum Kind {
        DELETE(3),
        /** Deletes the topic first if it exists. */
        CREATE(4),
        WIDEN(3),
        CONFIGURE(12),
        /** Removes every config that is set on the topic, as a topic operator does whose resource lists none. */
        RESET_CONFIGS(1),
        /** The standby gets a topic whose name differs only by '_' for '.', and the active cluster gets the topic. */
        COLLIDE(1),
        /** The topic is deleted on the active cluster, stopped, and deleted on the standby. */
        RETIRE(2),
        WRITE(2),
        /** A daemon of the standby stays down until the operator's next command. */
        KILL_DAEMON(1),
        /** Waits until the standby has everything that {@code describe} does not name. */
        SETTLE(4),
        FAILOVER(0),
        PROMOTE(0),
        /** For a mirror with a prefix, this is a promotion and a failback. */
        SWITCHOVER(0),
        FAILBACK(0);

        private final int weight;

        Kind(int weight) {
            this.weight = weight;
        }
    }

    private static final List<Kind> WEIGHTED = Stream.of(Kind.values())
            .flatMap(kind -> Collections.nCopies(kind.weight, kind).stream())
            .toList();
    private static final Set<Kind> CHANGES = EnumSet.range(Kind.DELETE, Kind.RESET_CONFIGS);
    private static final Set<Kind> WHILE_STOPPED = EnumSet.range(Kind.DELETE, Kind.WRITE);
    private static final Set<Kind> WHILE_MIRRORED = EnumSet.range(Kind.DELETE, Kind.SETTLE);

    /** Returns one to three moves in alternating directions, with random steps before each move and each failback. */
    static List<AdminStep> script(SplittableRandom random) {
        List<AdminStep> script = new ArrayList<>();
        for (int left = Scenario.any(random, List.of(1, 2, 2, 3)); left > 0; left--) {
            script.addAll(some(random, WHILE_MIRRORED, random.nextInt(6)));
            Kind move = Scenario.any(random, List.of(Kind.FAILOVER, Kind.PROMOTE, Kind.SWITCHOVER));
            if (move == Kind.FAILOVER) {
                // A failover is responsible only for the changes that the daemons have had time to detect.
                script.add(of(random, Kind.SETTLE, List.of()));
                script.addAll(some(random, CHANGES, random.nextInt(2)));
            }
            boolean disturbed = move != Kind.FAILOVER && random.nextInt(5) == 0;
            script.add(of(random, move, some(random, CHANGES, disturbed ? 1 : 0)));
            if (move != Kind.SWITCHOVER && left > 1) {
                script.addAll(some(random, WHILE_STOPPED, random.nextInt(4)));
                script.add(of(random, Kind.FAILBACK, List.of()));
            }
        }
        return List.copyOf(script);
    }

    private static List<AdminStep> some(SplittableRandom random, Set<Kind> kinds, int count) {
        List<AdminStep> steps = new ArrayList<>();
        while (steps.size() < count) {
            Kind kind = Scenario.any(random, WEIGHTED);
            if (kinds.contains(kind)) {
                steps.add(of(random, kind, List.of()));
            }
        }
        return List.copyOf(steps);
    }

    private static AdminStep of(SplittableRandom random, Kind kind, List<AdminStep> meanwhile) {
        boolean creates = kind == Kind.CREATE || kind == Kind.COLLIDE;
        int topic = Scenario.any(random, creates ? List.of(1, 2, TOPICS) : List.of(1, 1, 1, 1, 2, 2, 2, TOPICS));
        return new AdminStep(kind, random.nextBoolean(), topic, random.nextInt(1_000_000), meanwhile);
    }

    /** Returns {@code key=value}, or {@code key=} to remove the key. */
    String config() {
        return ConfigChanges.select(choice);
    }

    @Override
    public String toString() {
        if (CHANGES.contains(kind)) {
            return kind + " t" + topic + (onActive ? " on the active" : " on the standby")
                    + (kind == Kind.CONFIGURE ? " " + config() : "");
        }
        return kind
                + (WHILE_STOPPED.contains(kind) ? " t" + topic : "")
                + (meanwhile.isEmpty() ? "" : " during " + meanwhile);
    }
}
