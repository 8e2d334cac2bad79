// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.switchover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.TwoSites;
import java.util.concurrent.atomic.AtomicBoolean;

/** Runs {@code mirrorctl} and interferes when it announces a step. Stateless. */
final class Interruption {
    private Interruption() {}

    /** No handler of the command catches it, so the command undoes nothing, as after SIGKILL. */
    private static final class Killed extends Error {
        private static final long serialVersionUID = 1L;
    }

    /** Ends the command at the first progress line that contains the text. */
    static void killAt(TwoSites sites, String line, String step) {
        assertThatThrownBy(() -> at(sites, line, step, () -> {
                    throw new Killed();
                }))
                .isInstanceOf(Killed.class);
    }

    /** Runs an action at the first progress line that contains the text, then lets the command continue. */
    static Console at(TwoSites sites, String line, String step, Runnable action) {
        AtomicBoolean reached = new AtomicBoolean();
        Console run = Console.in(
                sites.environment(),
                text -> {
                    if (text.contains(step) && !reached.getAndSet(true)) {
                        action.run();
                    }
                },
                line.split(" ", -1));
        assertThat(reached).as("'%s' in%n%s%s", step, run.out(), run.err()).isTrue();
        return run;
    }
}
