// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import io.kmirrord.statemachine.decision.LocalLog;
import org.jspecify.annotations.Nullable;

/**
 * Evidence against a log being a prefix of its source's log. It is recorded because compaction and retention erase it from the
 * logs (hazards.md#compacted-epoch), and it outlasts its generation. Immutable.
 *
 * @param proof of a divergence that no truncation has removed yet; null if there is none
 * @param excusedMs wall clock at which replication last continued from a batch that could not be compared; 0 if it never did
 * @param excusedEnd the log end offset at that time; 0 if the log has been aligned since
 */
public record Continuity(@Nullable Proof proof, long excusedMs, long excusedEnd) {
    public static final Continuity NONE = new Continuity(null, 0, 0);

    /**
     * An observed divergence. Only an equal batch at the end of the disputed records refutes it, as when a lost leader returns.
     *
     * @param offset from which the logs differ at the latest; -1 if unknown
     * @param lastEpoch the highest leader epoch that can be common; -1 if unknown
     * @param leaderEpoch the highest of both clusters at the time, which orders the proof among their stops
     */
    public record Proof(long offset, int lastEpoch, int leaderEpoch) {
        /** Returns the first disputed offset of a log; -1 if only the records up to an equal batch are undisputed. */
        long start(LocalLog log) {
            return lastEpoch < 0 ? offset : lower(offset, log.endOfEpoch(lastEpoch));
        }

        private Proof and(Proof other) {
            return new Proof(
                    lower(offset, other.offset),
                    (int) lower(lastEpoch, other.lastEpoch),
                    Math.max(leaderEpoch, other.leaderEpoch));
        }

        private static long lower(long one, long other) {
            return one < 0 || other < 0 ? Math.max(one, other) : Math.min(one, other);
        }
    }

    /**
     * Returns whether replication may continue at the log end without another decision of the state machine.
     *
     * @param commonEnd offset after the last batch that is equal on the source; -1 if none could be compared
     * @param compacted whether the destination compacts the topic. If not, and no batch can be compared, retention or tiering has
     *     removed them, which changes no key's value
     */
    public boolean allows(long logEnd, long commonEnd, boolean compacted) {
        return commonEnd >= logEnd || (proof == null && (excusedEnd == logEnd || (commonEnd < 0 && !compacted)));
    }

    Continuity diverged(@Nullable Proof found) {
        return found == null ? this : new Continuity(proof == null ? found : proof.and(found), excusedMs, excusedEnd);
    }

    Continuity withoutProof() {
        return new Continuity(null, excusedMs, excusedEnd);
    }

    /** Drops a proof that is older than a stop of the other cluster's mirror, which has aligned the logs since. */
    Continuity after(int mirroredBelowEpoch) {
        return proof != null && proof.leaderEpoch() < mirroredBelowEpoch ? withoutProof() : this;
    }

    Continuity excused(long logEnd, long nowMs) {
        return new Continuity(proof, Math.max(nowMs, excusedMs + 1), logEnd);
    }

    /** Returns what remains after the disputed records were truncated or found equal. */
    Continuity aligned() {
        return new Continuity(null, excusedMs, 0);
    }
}
