// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import java.util.Optional;

/**
 * The part of a log that began with the previous stop, and that a new start has replaced with the source's records, as at the end of a
 * drill. Groups that the stop moved must return. A salvage does not always show that, because it lacks a mark that had
 * expired. Immutable.
 *
 * @param lmo of that stop
 * @param end the highest offset that the log had reached; {@link Long#MAX_VALUE} if unknown
 */
public record DiscardedStop(long lmo, long end) {
    /** Returns empty if the log was not changed, or if the source may have replicated the stop in a failback. */
    public static Optional<DiscardedStop> of(Memory memory) {
        Position stop = memory.lastStop();
        boolean changed = memory.cuts().count() > 0 || memory.anchor().offset() >= 0;
        if (stop == null
                || !changed
                || memory.touch() != Touch.MIRRORED
                || !stop.sourceClusterId().equals(memory.sourceClusterId())) {
            return Optional.empty();
        }
        // A source that has replicated the mark has a higher leader epoch (I2).
        if (memory.highestSourceEpoch() < 0 || memory.highestSourceEpoch() >= stop.stopEpoch()) {
            return Optional.empty();
        }
        return Optional.of(new DiscardedStop(
                stop.lmo(),
                memory.cuts().newest().stream().mapToLong(Cuts.Cut::end).max().orElse(Long.MAX_VALUE)));
    }
}
