// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.LocalLog;
import org.jspecify.annotations.Nullable;

/** Something that happened to a partition. A value; immutable. */
public sealed interface Event {

    /** A result, or a report of a running effect. Dropped unless its id is the expected one. */
    sealed interface Result extends Event {
        EffectId id();
    }

    /**
     * This daemon's broker leads the partition, at a new leader epoch. Sent after a read to the end of the state topic, so that nothing
     * acknowledged before is missing.
     *
     * @param desired newest desired state of the topic, null if there is none
     * @param recorded the winning record in the view, null if there is none
     * @param fence of the partition in the metadata log, null if there is none
     */
    record LeadershipGained(
            int leaderEpoch,
            @Nullable DesiredState desired,
            Settings settings,
            @Nullable Recorded recorded,
            @Nullable FenceSeen fence)
            implements Event {}

    /** Another broker is the leader, or the bridge is unreachable. */
    record LeadershipLost() implements Event {}

    /** The view shows a changed desired state or changed settings. An operator recovers a FAILED partition with a newer desired state. */
    record DesiredStateChanged(DesiredState desired, Settings settings) implements Event {}

    record RetryDue(EffectId id) implements Result {}

    /**
     * The source responded.
     *
     * @param sourceClusterId of the cluster that responded
     * @param sourceLeaderEpoch from its metadata
     * @param sourceLogStart its log start offset
     * @param sourceLogEnd its high watermark
     */
    record PositionRead(
            EffectId id,
            SourcePosition position,
            String sourceClusterId,
            int sourceLeaderEpoch,
            long sourceLogStart,
            long sourceLogEnd)
            implements Result {}

    /** The fence is in force on this broker. {@code stopEpoch} is -1 unless it was to be decided. */
    record FencePut(EffectId id, int stopEpoch) implements Result {}

    record LogDescribed(EffectId id, LocalLog log) implements Result {}

    /**
     * The source's largest epoch not above the requested one, and its end offset; (-1, -1) if it has none.
     *
     * @param compacted whether batches show that compaction explains the missing epochs (hazards.md#compacted-epoch)
     */
    record EpochAnswered(EffectId id, int epoch, long endOffset, boolean compacted) implements Result {
        public EpochAnswered(EffectId id, int epoch, long endOffset) {
            this(id, epoch, endOffset, false);
        }
    }

    /**
     * A truncation was measured.
     *
     * @param bytes that it removes
     * @param nextEpoch epoch of the first source batch at or above the truncation offset; without one, the source leader epoch
     * @param ownRecords control records and offset gaps of stops among the removed records
     * @param compaction why a replica cannot be truncated there without losing compacted records; empty if every replica can
     * @param sparedBelow the source still has the records below this offset, and they were not measured; 0 if all were
     */
    record CutMeasured(EffectId id, long bytes, int nextEpoch, long ownRecords, String compaction, long sparedBelow)
            implements Result {
        /** Creates the result for a truncation that removes no control record. */
        public CutMeasured(EffectId id, long bytes, int nextEpoch) {
            this(id, bytes, nextEpoch, 0, "", 0);
        }
    }

    /**
     * The records that a truncation removes are salvaged.
     *
     * @param savedTo up to which offset
     * @param records that were saved, transaction markers included
     * @param bytes that were saved; 0 if there was nothing
     */
    record Salvaged(EffectId id, long savedTo, long records, long bytes) implements Result {}

    record CutDone(EffectId id, long leo) implements Result {}

    record BarrierReached(EffectId id) implements Result {}

    /**
     * The logs were compared.
     *
     * @param commonEnd offset after the last batch that is equal in both; -1 if none was found
     */
    record TailCompared(EffectId id, Tail tail, long commonEnd) implements Result {}

    /** The controller wrote the epoch; the resulting leadership arrives as {@link LeadershipGained}. */
    record EpochRaised(EffectId id) implements Result {}

    record FetcherStopped(EffectId id) implements Result {}

    /** HW = LEO. {@code lastEpoch} is the newest of the epoch cache, -1 if it is empty. */
    record HighWatermarkReached(EffectId id, long leo, int lastEpoch, String lastBatch) implements Result {
        /** Creates the result without {@link Position#lastBatch}. */
        public HighWatermarkReached(EffectId id, long leo, int lastEpoch) {
            this(id, leo, lastEpoch, "");
        }
    }

    record OpenAborted(EffectId id) implements Result {}

    /** The offset of a stop's last mark, and the offset gap before it. */
    record MarkPut(EffectId id, long offset, long gap) implements Result {
        public MarkPut(EffectId id, long offset) {
            this(id, offset, 0);
        }
    }

    record PartitionOpened(EffectId id) implements Result {}

    record EffectFailed(EffectId id, Failure failure) implements Result {}

    /**
     * Batches were appended, or the source had no new records.
     *
     * @param level the partition has caught up with the source
     * @param gap that was confirmed from {@code leo} on; otherwise null
     */
    record FetchProgressed(
            EffectId id, long leo, boolean level, @Nullable TrailingGap gap) implements Result {
        public FetchProgressed(EffectId id, long leo, boolean level) {
            this(id, leo, level, null);
        }
    }

    /**
     * Source metadata shows a leader epoch. An epoch that only a batch shows is EffectFailed CORRUPT_EPOCH
     * (hazards.md#corrupt-leader-epoch).
     */
    record SourceEpochSeen(EffectId id, int sourceLeaderEpoch) implements Result {}

    /**
     * The source's log is no longer a continuation of the local one.
     *
     * @param offset at which the source's history changed at the latest, -1 if unknown; for {@link Divergence#UNCOMPARED}, the log end
     * @param lastEpoch the highest leader epoch that can be common; -1 if unknown
     */
    record SourceDiverged(EffectId id, Divergence divergence, String detail, long offset, int lastEpoch)
            implements Result {
        public SourceDiverged(EffectId id, Divergence divergence, String detail) {
            this(id, divergence, detail, -1, -1);
        }
    }

    /** The source's log starts above the local log end offset: retention or DeleteRecords overtook the mirror. */
    record GapFound(EffectId id, long leo, long sourceLogStart) implements Result {}

    /**
     * The partition stopped following the source's log start offset, or follows it again.
     *
     * @param sinceMs when it stopped, 0 if it follows
     * @param sourceStart the source's log start offset at that time, 0 if it follows
     */
    record LogStartHeld(EffectId id, long sinceMs, long sourceStart) implements Result {}
}
