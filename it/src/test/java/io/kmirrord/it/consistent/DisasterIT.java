// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.consistent;

import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Kills the source under both applications, and checks them after the default failover or {@code --consistent}. {@code -Dconsistent.rounds=5} and
 * {@code -Dconsistent.seed=100} select consecutive seeds, {@code -Dconsistent.where=replicas=3,cleaner=true} skips those without
 * these factors, and {@code -Dconsistent.verbose=true} prints the history of correct rounds too.
 */
@Tag("disasters1")
final class DisasterIT extends Disasters {
    DisasterIT() {
        super(1);
    }

    @Test
    @Tag("invariant")
    void transactionsAheadOfAPausedTopicAreUndone() {
        play(Scenario.simple(0, Scenario.Lag.PAUSED), Optional.empty());
    }
}
