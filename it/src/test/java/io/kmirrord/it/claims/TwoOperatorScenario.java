// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Everything that a seed with a second operator chooses. Immutable.
 *
 * @param transactions whether the applications also write transactions that span both topics
 * @param strays whether clients keep writing to the cluster that is not active, whenever it accepts writes
 * @param replays whether the salvages are replayed before the last prune
 */
record TwoOperatorScenario(
        long seed, Layout layout, boolean transactions, boolean strays, boolean replays, List<Turn> script) {
    /** Lower seeds have no second operator. */
    static final long FIRST_SEED = 3_000_000_000L;

    /** The steps of the first operator's runbooks. */
    enum Task {
        /** The standby stops receiving records, and the source gets more. */
        DISASTER,
        FAILOVER,
        REPAIR,
        FAILBACK,
        REPLAY,
        SWITCHOVER,
        PROMOTE,
        DRILL,
        END_DRILL
    }

    /**
     * A step of the first operator, and what the second one does at that time.
     *
     * @param meanwhile whether the first intervention starts while the step's command is running, instead of after it
     */
    record Turn(Task task, List<Intervention> interventions, boolean meanwhile) {
        @Override
        public String toString() {
            return task + (interventions.isEmpty() ? "" : (meanwhile ? " during " : " then ") + interventions);
        }
    }

    private static final List<Task> DISASTER = List.of(Task.DISASTER, Task.FAILOVER, Task.REPAIR, Task.FAILBACK);
    private static final List<List<Task>> RUNBOOKS = List.of(
            DISASTER,
            Stream.concat(DISASTER.stream(), Stream.of(Task.REPLAY, Task.SWITCHOVER))
                    .toList(),
            List.of(Task.DRILL, Task.END_DRILL),
            List.of(Task.PROMOTE, Task.FAILBACK),
            List.of(Task.SWITCHOVER));
    private static final Set<Task> LONG = Set.of(Task.FAILBACK, Task.SWITCHOVER, Task.PROMOTE, Task.END_DRILL);

    /** A pure function of the seed. */
    static TwoOperatorScenario of(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Layout layout = Scenario.any(
                random, List.of(Layout.ONE_TO_ONE, Layout.ONE_TO_ONE, Layout.ONE_TO_THREE, Layout.THREE_TO_ONE));
        List<Turn> script = new ArrayList<>();
        for (int left = random.nextInt(1, 3); left > 0; left--) {
            for (Task task : Scenario.any(random, RUNBOOKS)) {
                List<Intervention> interventions = Stream.generate(() -> Intervention.of(random))
                        .limit(Scenario.any(random, List.of(0, 1, 1, 2, 3)))
                        .toList();
                script.add(new Turn(
                        task,
                        interventions,
                        LONG.contains(task) && !interventions.isEmpty() && random.nextInt(3) == 0));
            }
        }
        return new TwoOperatorScenario(
                seed, layout, random.nextBoolean(), random.nextBoolean(), random.nextBoolean(), List.copyOf(script));
    }

    /** Returns the name of the mirror on east, with which the names of the topics start. */
    String mirror() {
        return "seed" + seed;
    }

    List<String> topics() {
        return List.of(mirror() + "-a", mirror() + "-b");
    }

    /** Matches the topics, but not those of a replay. */
    String pattern() {
        return mirror() + "-[ab]";
    }
}
