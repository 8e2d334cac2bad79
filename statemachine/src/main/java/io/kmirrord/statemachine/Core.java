// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import org.jspecify.annotations.Nullable;

/**
 * Fields of every state of a led partition. Immutable.
 *
 * @param step number of the last transition, also the state epoch of the state that it persisted
 */
public record Core(
        PartitionId partition,
        long generation,
        int leaderEpoch,
        int step,
        DesiredState desired,
        Settings settings,
        Memory memory) {

    /** Returns the id of the effects that the last transition requested, and of their pending results. */
    public EffectId effectId() {
        return new EffectId(generation, leaderEpoch, step);
    }

    Core next() {
        return new Core(partition, generation, leaderEpoch, step + 1, desired, settings, memory);
    }

    Core withDesired(DesiredState newDesired, Settings newSettings) {
        return new Core(partition, generation, leaderEpoch, step, newDesired, newSettings, memory);
    }

    Core withMemory(Memory newMemory) {
        return new Core(partition, generation, leaderEpoch, step, desired, settings, newMemory);
    }

    Core withContinuity(Continuity known) {
        return withMemory(memory.withContinuity(known));
    }

    /** Returns the same generation under a new leadership. Steps of the previous leadership never recur. */
    Core led(int newLeaderEpoch) {
        return new Core(partition, generation, newLeaderEpoch, step, desired, settings, memory);
    }

    /** Returns the next generation, which keeps the stop position of the previous one. */
    Core reborn(Position lastStop) {
        Position remembered = new Position(
                lastStop.sourceClusterId(),
                lastStop.lme(),
                lastStop.lmo(),
                memory.mirroredBelowEpoch(lastStop.stopEpoch()),
                lastStop.contactMs(),
                lastStop.lastBatch());
        Memory fresh = Memory.beginning(lastStop.isKnown() ? remembered : null)
                .withChosenStart(memory.chosenStart())
                .withReversedStart(memory.reversedStart())
                .withAnchor(memory.anchor())
                .withContinuity(memory.continuity())
                .withOffsetGaps(memory.offsetGaps().withOwn(0));
        boolean leftOpen = lastStop.stopEpoch() < 0 && memory.touch() != Touch.UNTOUCHED;
        return new Core(
                partition,
                desired.generation(),
                leaderEpoch,
                step,
                desired,
                settings,
                leftOpen ? fresh.withTouch(Touch.CUT) : fresh);
    }

    boolean hasNextGeneration() {
        return desired.generation() > generation;
    }

    /** Returns whether this generation must end. */
    boolean mustStop() {
        return hasNextGeneration() || desired.state() == Desired.STOPPED;
    }

    /** Returns whether the mirror must not skip records that the source has deleted, and has not skipped them yet. */
    boolean forbidsGap(long leo, long sourceLogStart) {
        return settings.onGap() == Settings.OnGap.FAIL && !memory.gaps().holds(leo, sourceLogStart);
    }

    /** Returns the operator's start offset, 0 for the whole partition. */
    long chosenStart() {
        return desired.chosenStarts().getOrDefault(partition.partition(), 0L);
    }

    /** Returns where a consistent failover ends this partition; null if it stops where it is. */
    Rewind.@Nullable Target target() {
        Rewind rewind = rewind();
        return rewind == null ? null : rewind.partitions().get(partition.partition());
    }

    /** Returns whether this generation has replicated, and a stop at its current position was requested. */
    boolean isPlainStop() {
        return desired.generation() == generation
                && desired.state() == Desired.STOPPED
                && desired.rewind() == null
                && memory.touch() == Touch.MIRRORED
                && memory.cuts().rewind() == null;
    }

    /** Returns the offset gap that this generation's stop is to leave; 0 for none, or {@link OffsetGaps#LOSSLESS}. */
    long offsetGap() {
        return desired.generation() == generation && desired.state() == Desired.STOPPED ? desired.offsetGap() : 0;
    }

    /** Returns whether a stop may open the partition. */
    boolean mayOpen() {
        Rewind rewind = rewind();
        return rewind == null || rewind.open();
    }

    private @Nullable Rewind rewind() {
        return desired.generation() == generation && desired.state() == Desired.STOPPED ? desired.rewind() : null;
    }

    boolean mustPause() {
        return !mustStop() && desired.state() == Desired.PAUSED;
    }
}
