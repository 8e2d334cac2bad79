// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.replay;

import io.kmirrord.statemachine.Position;

/**
 * The part of a salvage that the active cluster lacks. Stored in receipts. Immutable.
 *
 * @param from the first offset that was not replicated
 * @param lme the last epoch that was replicated; after an unclean election, later ones also occur below {@code from}
 * @param stopEpoch batches of this epoch or a later one came from the active cluster
 */
record LostRange(long from, int lme, int stopEpoch) {
    static LostRange startingAt(long offset) {
        return new LostRange(offset, Integer.MAX_VALUE, Integer.MAX_VALUE);
    }

    static LostRange of(long from, Position stop) {
        return new LostRange(
                from,
                stop.lme() < 0 ? Integer.MAX_VALUE : stop.lme(),
                stop.stopEpoch() < 0 ? Integer.MAX_VALUE : stop.stopEpoch());
    }

    boolean contains(long offset, int epoch) {
        return epoch < stopEpoch && (offset >= from || epoch > lme);
    }
}
