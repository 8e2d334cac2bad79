// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.salvage.replay;

import io.kmirrord.statemachine.Position;

/**
 * The part of a salvage that the active cluster may lack. No leader epoch shows that it has a batch, because the stops of both clusters
 * can choose the same one (I17). Stored in receipts. Immutable.
 *
 * @param from the first offset that was not replicated
 * @param lme the last epoch that was replicated; after an unclean election, later ones also occur below {@code from}
 * @param stopEpoch in a receipt of 0.7.0 or earlier, the epoch from which that run skipped the batches; otherwise above all epochs
 */
record LostRange(long from, int lme, int stopEpoch) {
    static LostRange startingAt(long offset) {
        return new LostRange(offset, Integer.MAX_VALUE, Integer.MAX_VALUE);
    }

    static LostRange of(long from, Position stop) {
        return new LostRange(from, stop.lme() < 0 ? Integer.MAX_VALUE : stop.lme(), Integer.MAX_VALUE);
    }

    LostRange withAllEpochs() {
        return new LostRange(from, lme, Integer.MAX_VALUE);
    }

    boolean contains(long offset, int epoch) {
        return epoch < stopEpoch && (offset >= from || epoch > lme);
    }
}
