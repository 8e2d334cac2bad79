// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import io.kmirrord.statemachine.Divergence;
import io.kmirrord.statemachine.TrailingGap;
import io.kmirrord.statemachine.decision.Failure;
import org.jspecify.annotations.Nullable;

/**
 * A report from replication to the partition's state machine. All but {@link SourceAnswered}, {@link Progressed} and {@link EpochSeen} end
 * replication.
 */
public sealed interface CopyReport {

    /** The source responded to a fetch. Carries its high watermark and the offset replicated at that time. */
    record SourceAnswered(long sourceEnd, long reached) implements CopyReport {}

    /**
     * Batches were appended, or the source reported no new records.
     *
     * @param level whether all of the source's records are on the destination or being appended
     * @param gap that was confirmed from {@code end} on; otherwise null
     */
    record Progressed(long end, boolean level, @Nullable TrailingGap gap) implements CopyReport {
        public Progressed(long end, boolean level) {
            this(end, level, null);
        }
    }

    /** The source's metadata shows a leader epoch; replication waits until the local epoch is above it. */
    record EpochSeen(int sourceLeaderEpoch) implements CopyReport {}

    /** The source no longer contains the replicated log; see {@link io.kmirrord.statemachine.Event.SourceDiverged}. */
    record Diverged(Divergence divergence, String detail, long offset, int lastEpoch) implements CopyReport {
        Diverged(Divergence divergence, String detail, long offset) {
            this(divergence, detail, offset, -1);
        }
    }

    /** The source's cleaner removed unreplicated records, possibly including tombstones, starting at an offset. */
    record TombstonesMissed(long offset) implements CopyReport {}

    /** The source's log start offset is above the end of the mirror partition. */
    record Gap(long end, long sourceLogStart) implements CopyReport {}

    /** The error is not retriable, or the retries failed. */
    record Failed(Failure failure) implements CopyReport {}
}
