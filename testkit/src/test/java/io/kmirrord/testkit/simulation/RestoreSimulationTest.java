// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statemachine.Divergence;
import io.kmirrord.statemachine.Event;
import io.kmirrord.statemachine.Machine;
import io.kmirrord.statemachine.Tail;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Histories in which a cluster is restored from a snapshot and reuses its leader epoch. */
final class RestoreSimulationTest {
    private static final int HISTORIES = Integer.getInteger("restore.seeds", 1_000);
    private static final int LENGTH = 500;

    @Test
    void noHistoryJoinsTheLogsFromBeforeAndAfterARestore() {
        AtomicInteger noticed = new AtomicInteger();
        AtomicInteger located = new AtomicInteger();
        Stepper counting = (state, event, now) -> {
            if (event instanceof Event.SourceDiverged diverged && diverged.divergence() == Divergence.BATCHES) {
                noticed.incrementAndGet();
            }
            if (event instanceof Event.TailCompared compared
                    && compared.tail() == Tail.DIFFERENT
                    && compared.commonEnd() >= 0) {
                located.incrementAndGet();
            }
            return Machine.step(state, event, now);
        };
        for (int seed = 0; seed < HISTORIES; seed++) {
            List<SimEvent> history = SimEvent.withRestores(seed, LENGTH);
            if (Shrinker.violation(history, new SimOptions(counting, false)) != null) {
                List<SimEvent> shrunk = Shrinker.shrink(history, SimOptions.REAL);
                throw new AssertionError(
                        "seed " + seed + ", shrunk to " + shrunk.size() + " events:\n" + SimEvent.source(shrunk),
                        Shrinker.violation(shrunk, SimOptions.REAL));
            }
        }
        assertThat(noticed).hasValueGreaterThan(20);
        assertThat(located).hasValueGreaterThan(20);
    }

    @Test
    void aMachineThatTrustsTheEpochsIsCaught() {
        Stepper trusting = (state, event, now) -> Machine.step(
                state,
                event instanceof Event.TailCompared compared
                        ? new Event.TailCompared(compared.id(), Tail.EQUAL, Long.MAX_VALUE)
                        : event,
                now);
        assertThat(IntStream.range(0, HISTORIES)
                        .mapToObj(seed -> Shrinker.violation(
                                SimEvent.withRestores(seed, LENGTH), new SimOptions(trusting, false)))
                        .filter(Objects::nonNull)
                        .findFirst())
                .isPresent();
    }
}
