// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.twin;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;

/** The topics of a history, the way their mirrors stop, and the steps after the moves. Immutable. */
record TwinScenario(List<Kind> kinds, Stop stop, List<Step> steps) {
    /** {@link TwinScenarioTest} shows what these cover. */
    static final List<Long> PINNED_SEEDS = List.of(647L, 971L, 6L);

    private static final int REPEATED_OPERATIONS = 3;

    /** The boundary between mirrored and local records. */
    enum Stop {
        MARKED,
        UNMARKED,
        /** Only a failover leaves a gap. */
        OFFSET_GAP
    }

    /** Every history has each operation, because starting the clusters and moving the topics costs more than most of them. */
    static TwinScenario of(long seed) {
        // Random's first values are nearly equal for adjacent seeds.
        Random random = new Random(new SplittableRandom(seed).nextLong());
        List<Operation> operations = new ArrayList<>(EnumSet.complementOf(EnumSet.of(Operation.REMOVE_AGENT)));
        random.ints(REPEATED_OPERATIONS, 0, operations.size()).forEach(index -> operations.add(operations.get(index)));
        Collections.shuffle(operations, random);
        operations.add(Operation.REMOVE_AGENT);
        return new TwinScenario(
                List.of(Kind.values()),
                Stop.values()[random.nextInt(Stop.values().length)],
                operations.stream()
                        .map(operation -> new Step(operation, 1 + random.nextInt(3)))
                        .toList());
    }

    List<String> topics() {
        return kinds.stream().flatMap(kind -> kind.topics().stream()).toList();
    }
}
