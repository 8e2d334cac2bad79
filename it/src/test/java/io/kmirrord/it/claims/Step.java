// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/**
 * One step of a round.
 *
 * @param choice not negative; selects the topic, partition, node or size
 */
record Step(Action action, int choice) {
    private static final int RANDOM_STEPS = 14;

    /** The weight is the relative frequency among the random steps. */
    enum Action {
        BURST(5),
        SLOW_PRODUCER(1),
        OPEN_TRANSACTION(2),
        END_TRANSACTION(2),
        COMMIT_OFFSETS(3),
        NEW_TOPIC(2),
        /** A consumer on the destination auto-creates a topic, which the source then creates too. */
        AUTO_CREATED_TOPIC(1),
        NEW_PARTITION(1),
        QUOTA(1),
        NETWORK_FAULT(2),
        KILL_DAEMON(1),
        KILL_BROKER(1),
        REPAIR(3),
        PAUSE(2),
        RESUME(1),
        DESCRIBE(4),
        PLAN(4),
        VERIFY(1),
        PROMOTE(0),
        SWITCHOVER(0),
        FAILOVER(0),
        FAILBACK(0);

        private final int weight;

        Action(int weight) {
            this.weight = weight;
        }
    }

    /** Returns the steps of a seed; it ends with a failover and failback, a promotion, or, for multiples of 5, a switchover. */
    static List<Step> script(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<Action> weighted = new ArrayList<>();
        for (Action action : Action.values()) {
            weighted.addAll(Collections.nCopies(action.weight, action));
        }
        List<Action> actions = new ArrayList<>();
        while (actions.size() < RANDOM_STEPS) {
            actions.add(weighted.get(random.nextInt(weighted.size())));
        }
        if (random.nextInt(4) == 0) {
            actions.addAll(List.of(Action.FAILOVER, Action.FAILBACK));
        } else {
            // A promotion is most tempted to succeed when everything works and one thing has just changed.
            List<Action> late =
                    List.of(Action.SLOW_PRODUCER, Action.OPEN_TRANSACTION, Action.NEW_TOPIC, Action.COMMIT_OFFSETS);
            actions.addAll(List.of(
                    Action.REPAIR,
                    Action.RESUME,
                    Action.DESCRIBE,
                    late.get(random.nextInt(late.size())),
                    seed % 5 == 0 ? Action.SWITCHOVER : Action.PROMOTE));
        }
        return actions.stream()
                .map(action -> new Step(action, random.nextInt(1_000)))
                .toList();
    }

    <T> T among(List<T> candidates) {
        return candidates.get(choice % candidates.size());
    }
}
