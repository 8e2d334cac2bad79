// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/**
 * One step of a round.
 *
 * @param mirror not negative; selects the mirror, unless the action concerns all of them
 * @param choice not negative; selects the topic, partition, node, size or variant
 */
record Step(Action action, int mirror, int choice) {
    private static final int MIN_RANDOM_STEPS = 4;
    private static final int MAX_RANDOM_STEPS = 14;

    /** The weight is the relative frequency among the random steps. */
    enum Action {
        BURST(10),
        SLOW_PRODUCER(2),
        OPEN_TRANSACTION(4),
        END_TRANSACTION(4),
        COMMIT_OFFSETS(6),
        NEW_TOPIC(4),
        /** A consumer on the destination auto-creates a topic, which the source then creates too. */
        AUTO_CREATED_TOPIC(1),
        NEW_PARTITION(2),
        DELETE_TOPIC(2),
        DELETE_GROUP(2),
        QUOTA(2),
        NETWORK_FAULT(4),
        KILL_DAEMON(2),
        KILL_BROKER(2),
        ROLLING_RESTART(1),
        REPAIR(6),
        PAUSE(4),
        RESUME(2),
        DESCRIBE(8),
        PLAN(8),
        VERIFY(2),
        /** The operator ends every fault and pause, and stops the mirror topics whose source was deleted. */
        CLEAN_UP(0),
        /** The source is restored from a snapshot of its disks, and gets other records at offsets that were replicated. */
        RESTORE(0),
        /** The operator does what the failure code of a diverged partition advises. */
        FOLLOW_ADVICE(0),
        USABLE(0),
        PROMOTE(0),
        /** For a mirror with a prefix, which cannot switch over, this is a promotion and a failback. */
        SWITCHOVER(0),
        KILLED_SWITCHOVER(0),
        SWITCH_BACK(0),
        FAILOVER(0),
        FAILBACK(0);

        private final int weight;

        Action(int weight) {
            this.weight = weight;
        }
    }

    /** Returns random steps, followed by a failover and failback, a promotion, a switchover, or a switchover and switch back. */
    static List<Step> script(SplittableRandom random) {
        List<Action> weighted = new ArrayList<>();
        for (Action action : Action.values()) {
            weighted.addAll(Collections.nCopies(action.weight, action));
        }
        List<Action> actions = new ArrayList<>();
        for (int left = random.nextInt(MIN_RANDOM_STEPS, MAX_RANDOM_STEPS + 1); left > 0; left--) {
            actions.add(Scenario.any(random, weighted));
        }
        actions.addAll(ending(random));
        return actions.stream()
                .map(action -> new Step(action, random.nextInt(6), random.nextInt(1_000)))
                .toList();
    }

    private static List<Action> ending(SplittableRandom random) {
        List<Action> actions = new ArrayList<>();
        boolean restore = random.nextInt(6) == 0;
        if (random.nextInt(4) == 0) {
            if (restore) {
                actions.addAll(List.of(Action.CLEAN_UP, Action.RESTORE));
            }
            actions.addAll(List.of(Action.FAILOVER, Action.FAILBACK, Action.USABLE));
            return actions;
        }
        actions.add(Action.CLEAN_UP);
        if (restore) {
            actions.addAll(List.of(Action.RESTORE, Action.FOLLOW_ADVICE));
        }
        // A promotion is most likely to succeed wrongly when everything works and one thing has just changed.
        actions.add(Action.USABLE);
        actions.add(Scenario.any(
                random,
                List.of(Action.SLOW_PRODUCER, Action.OPEN_TRANSACTION, Action.NEW_TOPIC, Action.COMMIT_OFFSETS)));
        if (random.nextInt(3) == 0) {
            actions.add(Action.PROMOTE);
            return actions;
        }
        actions.addAll(List.of(random.nextInt(3) == 0 ? Action.KILLED_SWITCHOVER : Action.SWITCHOVER, Action.USABLE));
        if (random.nextBoolean()) {
            actions.addAll(List.of(Action.SWITCH_BACK, Action.USABLE));
        }
        return actions;
    }

    <T> T among(List<T> candidates) {
        return candidates.get(choice % candidates.size());
    }

    <T> T mirrorAmong(List<T> mirrors) {
        return mirrors.get(mirror % mirrors.size());
    }
}
