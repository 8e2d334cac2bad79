// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import io.kmirrord.daemon.source.SourceLeader;

/** The replication state of a partition. */
public sealed interface CopyState {

    /** Returns the fields that all states share. */
    Head head();

    CopyPhase phase();

    /**
     * Returns the initial state.
     *
     * @param leaderEpoch DLE of the leadership that it runs under; it never outlives that
     * @param highestSourceEpoch under which earlier runs of this generation could append, -1 if not known
     */
    static CopyState initial(int leaderEpoch, int highestSourceEpoch) {
        return new Waiting(new Head(leaderEpoch, highestSourceEpoch, SourceStatus.NONE, 0, 0, 0));
    }

    /**
     * Fields of every state.
     *
     * @param highestSourceEpoch the highest SLE below the DLE so far: a batch with a higher epoch is a foreign write
     * @param attempt identifies the requests in flight; only increases
     * @param failures consecutive failures of any kind since the last successful append
     * @param doubts those failures that are reported only after several consecutive occurrences
     */
    record Head(int leaderEpoch, int highestSourceEpoch, SourceStatus status, long attempt, int failures, int doubts) {
        Head next() {
            return new Head(leaderEpoch, highestSourceEpoch, status, attempt + 1, failures, doubts);
        }

        Head failed() {
            return new Head(leaderEpoch, highestSourceEpoch, status, attempt + 1, failures + 1, doubts);
        }

        Head doubted() {
            return new Head(leaderEpoch, highestSourceEpoch, status, attempt + 1, failures + 1, doubts + 1);
        }

        Head succeeded() {
            return failures == 0 ? this : new Head(leaderEpoch, highestSourceEpoch, status, attempt, 0, 0);
        }

        Head with(SourceStatus sourceStatus) {
            SourceLeader source = sourceStatus.source();
            int highest = source != null && source.epoch() < leaderEpoch
                    ? Math.max(highestSourceEpoch, source.epoch())
                    : highestSourceEpoch;
            return new Head(leaderEpoch, highest, sourceStatus, attempt, failures, doubts);
        }

        /** The leader on the source. States that need one are only created while it exists. */
        SourceLeader source() {
            SourceLeader source = status.source();
            if (source == null) {
                throw new IllegalStateException("no source leader in attempt " + attempt);
            }
            return source;
        }
    }

    /** See {@link CopyPhase#WAITING}. */
    record Waiting(Head head) implements CopyState {
        @Override
        public CopyPhase phase() {
            return CopyPhase.WAITING;
        }
    }

    /**
     * See {@link CopyPhase#BEGINNING}.
     *
     * @param stage the step that is awaited
     * @param log the local log as BEGIN found it; {@link LogEnd#UNREAD} before that
     */
    record Beginning(Head head, Stage stage, LogEnd log) implements CopyState {
        @Override
        public CopyPhase phase() {
            return CopyPhase.BEGINNING;
        }
    }

    /** Steps of BEGINNING. */
    enum Stage {
        BEGIN,
        TAIL,
        OFFSETS,
        /** The connection was interrupted during TAIL or OFFSETS, so the awaited response may describe a log that was replaced. */
        OUTDATED
    }

    /** See {@link CopyPhase#COPYING}. */
    record Copying(Head head, Progress progress) implements CopyState {
        @Override
        public CopyPhase phase() {
            return CopyPhase.COPYING;
        }
    }

    /** See {@link CopyPhase#ENDED}. */
    record Ended(Head head) implements CopyState {
        @Override
        public CopyPhase phase() {
            return CopyPhase.ENDED;
        }
    }
}
