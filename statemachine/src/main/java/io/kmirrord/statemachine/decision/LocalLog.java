// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine.decision;

import java.util.List;

/**
 * The log of a partition as its leader describes it. Immutable.
 *
 * @param logStart first offset
 * @param leo log end offset
 * @param highWatermark at most {@code leo}
 * @param epochs the leader-epoch cache, both numbers strictly increasing
 * @param compacted the topic's cleanup policy has or had {@code compact}
 * @param everOpen clients could write to this log at some time: false only for a topic that was created fenced and never stopped since
 * @param replicas the leader and its followers
 * @param controlOnly the log is known to contain only control batches, such as the mark of a stop: no record is lost with it
 */
public record LocalLog(
        long logStart,
        long leo,
        long highWatermark,
        List<EpochStart> epochs,
        boolean compacted,
        boolean everOpen,
        List<ReplicaLog> replicas,
        boolean controlOnly) {
    public LocalLog {
        epochs = List.copyOf(epochs);
        replicas = List.copyOf(replicas);
    }

    /** Describes a log that may hold records. */
    public LocalLog(
            long logStart,
            long leo,
            long highWatermark,
            List<EpochStart> epochs,
            boolean compacted,
            boolean everOpen,
            List<ReplicaLog> replicas) {
        this(logStart, leo, highWatermark, epochs, compacted, everOpen, replicas, false);
    }

    public boolean isEmpty() {
        return leo == logStart;
    }

    /** Returns the newest epoch, -1 if there is none. */
    public int lastEpoch() {
        return epochs.isEmpty() ? -1 : epochs.getLast().epoch();
    }

    /** Returns the epoch of the record before an offset, -1 if there is none. */
    public int epochBefore(long offset) {
        int found = -1;
        for (EpochStart entry : epochs) {
            if (entry.startOffset() < offset) {
                found = entry.epoch();
            }
        }
        return found;
    }

    /** Returns the start offset of an epoch; the log start offset if the log does not contain the epoch. */
    public long startOfEpoch(int epoch) {
        for (EpochStart entry : epochs) {
            if (entry.epoch() == epoch) {
                return Math.max(entry.startOffset(), logStart);
            }
        }
        return logStart;
    }

    /** Returns the end offset of the epochs up to a given one; the log start offset if the log contains none of them. */
    public long endOfEpoch(int epoch) {
        boolean held = false;
        for (EpochStart entry : epochs) {
            if (entry.epoch() > epoch) {
                return held ? entry.startOffset() : logStart;
            }
            held = true;
        }
        return held ? leo : logStart;
    }

    /**
     * Returns whether a cleaner of any replica has passed an offset: a truncation to that offset would lose keys
     * (hazards.md#cut-after-compaction).
     */
    public boolean cleanedBeyond(long offset) {
        return compacted && replicas.stream().anyMatch(replica -> replica.cleanerCheckpoint() > offset);
    }
}
