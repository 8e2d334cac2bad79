// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import io.kmirrord.statemachine.decision.Failure;
import org.jspecify.annotations.Nullable;

/** State of a mirror partition at one daemon. Data only; immutable, comparable, printable. */
public sealed interface PartitionState {

    StateName name();

    PartitionId partition();

    /** A state of a partition that this daemon acts for. */
    sealed interface Led extends PartitionState {
        Core core();

        /** The same state with another core. */
        Led with(Core core);

        /** Name of the job or step that is in progress, empty in a state that has none. */
        default String jobName() {
            return "";
        }

        @Override
        default PartitionId partition() {
            return core().partition();
        }
    }

    /** Nothing is recorded, or another broker is the leader: this daemon does not act. */
    record Unknown(PartitionId partition) implements PartitionState {
        @Override
        public StateName name() {
            return StateName.UNKNOWN;
        }
    }

    /** Makes the log a prefix of the source's. */
    record Preparing(Core core, PreparingJob job) implements Led {
        @Override
        public StateName name() {
            return StateName.PREPARING;
        }

        @Override
        public Preparing with(Core other) {
            return new Preparing(other, job);
        }

        @Override
        public String jobName() {
            return (job instanceof PreparingJob.Aligning aligning ? aligning.alignment() : job)
                    .getClass()
                    .getSimpleName();
        }
    }

    /** Raises the DLE above a source leader epoch. Ends with the resulting leadership. */
    record EpochFencing(Core core, int sourceLeaderEpoch) implements Led {
        @Override
        public StateName name() {
            return StateName.EPOCH_FENCING;
        }

        @Override
        public EpochFencing with(Core other) {
            return new EpochFencing(other, sourceLeaderEpoch);
        }
    }

    /** Follows a source that diverged. */
    record UleRecovery(Core core, Alignment alignment) implements Led {
        @Override
        public StateName name() {
            return StateName.ULE_RECOVERY;
        }

        @Override
        public UleRecovery with(Core other) {
            return new UleRecovery(other, alignment);
        }

        @Override
        public String jobName() {
            return alignment.getClass().getSimpleName();
        }
    }

    /** Fetches and appends. */
    record Mirroring(Core core) implements Led {
        @Override
        public StateName name() {
            return StateName.MIRRORING;
        }

        @Override
        public Mirroring with(Core other) {
            return new Mirroring(other);
        }
    }

    /** The fetcher is being removed. */
    record Pausing(Core core) implements Led {
        @Override
        public StateName name() {
            return StateName.PAUSING;
        }

        @Override
        public Pausing with(Core other) {
            return new Pausing(other);
        }
    }

    /** No fetcher, read-only. */
    record Paused(Core core) implements Led {
        @Override
        public StateName name() {
            return StateName.PAUSED;
        }

        @Override
        public Paused with(Core other) {
            return new Paused(other);
        }
    }

    /**
     * Becomes writable.
     *
     * @param position LME and LMO, null until step 3; once recorded never changed in this generation
     * @param stopEpoch E, -1 until the fence's result reports it
     * @param mark as {@link Recorded#mark}, -1 until step 6
     * @param describedEnd in SALVAGING, the log end offset up to which all batches are known to be mirrored; else -1
     */
    record Stopping(
            Core core, StoppingStep step, @Nullable Position position, int stopEpoch, long mark, long describedEnd)
            implements Led {
        public Stopping(Core core, StoppingStep step, @Nullable Position position, int stopEpoch, long mark) {
            this(core, step, position, stopEpoch, mark, -1);
        }

        Stopping withMark(long offset) {
            return new Stopping(core, step, position, stopEpoch, offset);
        }

        @Override
        public StateName name() {
            return StateName.STOPPING;
        }

        @Override
        public Stopping with(Core other) {
            return new Stopping(other, step, position, stopEpoch, mark, describedEnd);
        }

        @Override
        public String jobName() {
            return step.name();
        }
    }

    /** Writable. */
    record Stopped(Core core, Position position, long mark) implements Led {
        @Override
        public StateName name() {
            return StateName.STOPPED;
        }

        @Override
        public Stopped with(Core other) {
            return new Stopped(other, position, mark);
        }
    }

    /**
     * Waits for its next retry, or for an operator.
     *
     * @param previous state to return to, never itself FAILED
     * @param attempt n of at most {@code settings.retry.maxAttempts}
     * @param nextRetryMs wall clock of the next retry, -1 if there is no automatic retry
     */
    record Failed(Core core, Failure failure, Led previous, int attempt, long nextRetryMs) implements Led {
        @Override
        public StateName name() {
            return StateName.FAILED;
        }

        @Override
        public Failed with(Core other) {
            return new Failed(other, failure, previous, attempt, nextRetryMs);
        }
    }
}
