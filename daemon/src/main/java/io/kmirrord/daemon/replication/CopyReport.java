// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.replication;

import io.kmirrord.statemachine.Divergence;
import io.kmirrord.statemachine.decision.Failure;

/**
 * Report of a copy to the state machine of its partition. All but {@link SourceAnswered}, {@link Progressed} and {@link EpochSeen}
 * end the copy.
 */
public sealed interface CopyReport {

    /** The source answered a fetch: its high watermark, and how far the copy was then. */
    record SourceAnswered(long sourceEnd, long reached) implements CopyReport {}

    /**
     * Batches were appended, or the source said that there is nothing new.
     *
     * @param level all that the source has is here or being appended
     */
    record Progressed(long end, boolean level) implements CopyReport {}

    /** The source's metadata shows a leader epoch; the copy waits while ours is not above it. */
    record EpochSeen(int sourceLeaderEpoch) implements CopyReport {}

    /** The source does not contain the copy any more; see {@link io.kmirrord.statemachine.Event.SourceDiverged}. */
    record Diverged(Divergence divergence, String detail, long offset, int lastEpoch) implements CopyReport {
        Diverged(Divergence divergence, String detail, long offset) {
            this(divergence, detail, offset, -1);
        }
    }

    /** The source's cleaner removed records from an offset on before they were copied, among them maybe tombstones. */
    record TombstonesMissed(long offset) implements CopyReport {}

    /** The source begins above the end of the copy. */
    record Gap(long end, long sourceLogStart) implements CopyReport {}

    /** Repeating does not help, or did not. */
    record Failed(Failure failure) implements CopyReport {}
}
