// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * State that the operator last requested. Immutable.
 *
 * @param generation of the mirror topic, 1 or more; only increases
 * @param revision counts the changes within one generation
 * @param state of every partition once the operator's request is fulfilled
 * @param overwriteLocal the operator agreed that a log may be emptied
 * @param confirmCut the operator agreed to a truncation beyond the limits
 * @param seenEnds by partition, the end of the log that the operator was shown: records at or above that offset are not truncated; a
 *     partition that is not in it has no such bound
 * @param chosenStarts by partition, the operator's start offset; a partition that is not in it is replicated in full
 * @param rewind of a consistent failover; null for a plain stop, and ignored in every state but STOPPED
 * @param offsetGap offsets that the stop leaves unused; 0 for none, or {@link OffsetGaps#LOSSLESS}
 */
public record DesiredState(
        long generation,
        int revision,
        Desired state,
        boolean overwriteLocal,
        boolean confirmCut,
        Map<Integer, Long> seenEnds,
        Map<Integer, Long> chosenStarts,
        @Nullable Rewind rewind,
        long offsetGap) {

    /** Creates a desired state without bounds, of a topic that is replicated in full. */
    public DesiredState(long generation, int revision, Desired state, boolean overwriteLocal, boolean confirmCut) {
        this(generation, revision, state, overwriteLocal, confirmCut, Map.of(), Map.of(), null, 0);
    }

    public DesiredState {
        seenEnds = Map.copyOf(seenEnds);
        chosenStarts = Map.copyOf(chosenStarts);
        if (generation < 1) {
            throw new IllegalArgumentException("generation " + generation + "; accepted: 1 or more");
        }
    }

    /** Returns whether this desired state replaces another: higher generation; within one, STOPPED, then the revision. */
    public boolean replaces(DesiredState other) {
        if (generation != other.generation) {
            return generation > other.generation;
        }
        boolean stopped = state == Desired.STOPPED;
        boolean otherStopped = other.state == Desired.STOPPED;
        return stopped != otherStopped ? stopped : revision > other.revision;
    }
}
