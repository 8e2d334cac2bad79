// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

/**
 * Identifies all effects that one step requests. Their results carry the same id, so that a stale result is recognised and dropped.
 * Increases with every transition of a partition: first generation, then leader epoch, then step. Immutable.
 *
 * @param generation of the mirror topic
 * @param leaderEpoch destination leader epoch under which the effect was requested; -1 before the first leadership
 * @param step number of the transition; also the state epoch of a state persisted by it
 */
public record EffectId(long generation, int leaderEpoch, int step) implements Comparable<EffectId> {
    @Override
    public int compareTo(EffectId other) {
        int byGeneration = Long.compare(generation, other.generation);
        int byEpoch = byGeneration != 0 ? byGeneration : Integer.compare(leaderEpoch, other.leaderEpoch);
        return byEpoch != 0 ? byEpoch : Integer.compare(step, other.step);
    }
}
