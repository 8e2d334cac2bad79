// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.verify;

import io.kmirrord.model.settings.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * One comparison of a partition's replicas with the source, from its log start to the end that it had when the comparison began; in
 * progress or finished. Immutable.
 *
 * @param generation of the mirror topic
 * @param sinceMs wall clock of the request for it, or of its start if there was no request; identifies the pass
 * @param from first offset compared, -1 before the first
 * @param to offset up to which everything was compared, exclusive; -1 before the first
 * @param end where the pass ends, exclusive; -1 before the first
 * @param bytes of batches that were read from the source
 * @param excused records that only one of source and replica has because of compaction, summed over the replicas
 * @param differing differences, listed or not
 * @param differences the first of them
 * @param problem why something was not compared, or is not yet; empty if there is no problem
 * @param endedMs wall clock, 0 while it is in progress
 * @param sourceOnly offsets of the source below the log start offset of a replica, which cannot be compared
 * @param keysTo the latest records were compared for the keys whose hash is below this, up to {@link #ALL_KEYS}
 * @param followUp whether a suspicion is unresolved; if the pass has ended, it is repeated without a request
 */
public record VerifyPass(
        long generation,
        long sinceMs,
        long from,
        long to,
        long end,
        long bytes,
        long excused,
        int differing,
        List<CopyDifference> differences,
        String problem,
        long endedMs,
        long sourceOnly,
        int keysTo,
        boolean followUp) {
    /** Keeps the record small. */
    public static final int MOST_LISTED = 20;
    /** The end of the range of key hashes. */
    public static final int ALL_KEYS = 1 << 30;

    public VerifyPass {
        differences = List.copyOf(differences);
        problem = Printable.line(problem);
    }

    /** Returns a pass that has compared nothing yet. */
    public static VerifyPass begin(long generation, long sinceMs) {
        return new VerifyPass(generation, sinceMs, -1, -1, -1, 0, 0, 0, List.of(), "", 0, 0, 0, false);
    }

    /** Returns whether the whole range was compared without a difference. */
    public boolean isEqual() {
        return endedMs > 0 && differing == 0 && problem.isEmpty() && !lacksKeys();
    }

    /** Returns whether records were attributed to compaction without comparing all keys, as releases up to 0.4.0 do. */
    public boolean lacksKeys() {
        return excused > 0 && keysTo < ALL_KEYS;
    }

    /** Returns whether all offsets and keys of the in-sync replicas were compared. */
    public boolean isComplete() {
        return end >= 0 && to >= end && !lacksKeys();
    }

    /** Returns the pass after the keys with a hash below {@code hash} were compared. */
    public VerifyPass withKeysTo(int hash) {
        return changed(copy -> copy.keysTo = hash);
    }

    /** Returns the pass with the decision whether to repeat it. */
    public VerifyPass withFollowUp(boolean needed) {
        return changed(copy -> copy.followUp = needed);
    }

    /** Returns the pass with its bounds: from the later of {@code start} and the offset already compared to {@code last}. */
    public VerifyPass within(long start, long last) {
        return changed(copy -> {
            copy.from = from < 0 ? start : from;
            copy.to = Math.max(start, to);
            copy.end = last;
        });
    }

    /** Returns the pass with the number of older offsets that only the source has. */
    public VerifyPass withSourceOnly(long offsets) {
        return changed(copy -> copy.sourceOnly = offsets);
    }

    /**
     * Returns the pass after a further step.
     *
     * @param next offset up to which everything is compared now
     * @param found differences of this step, by offset
     */
    public VerifyPass advanced(long next, long moreBytes, long moreExcused, List<CopyDifference> found) {
        List<CopyDifference> all = new ArrayList<>(differences);
        int count = differing;
        for (CopyDifference one : found) {
            int before = lastOf(all, one.node());
            if (before >= 0 && all.get(before).continues(one)) {
                all.set(before, all.get(before).extendedTo(one.last()));
                continue;
            }
            count++;
            if (all.size() < MOST_LISTED) {
                all.add(one);
            }
        }
        return new VerifyPass(
                generation,
                sinceMs,
                from,
                next,
                end,
                bytes + moreBytes,
                excused + moreExcused,
                count,
                all,
                problem,
                endedMs,
                sourceOnly,
                keysTo,
                followUp);
    }

    private static int lastOf(List<CopyDifference> all, int nodeId) {
        for (int i = all.size() - 1; i >= 0; i--) {
            if (all.get(i).node() == nodeId) {
                return i;
            }
        }
        return -1;
    }

    /** Returns the pass with the problem that blocks it; an empty text clears the problem. */
    public VerifyPass hindered(String why) {
        return changed(copy -> copy.problem = why);
    }

    /** Returns the finished pass. */
    public VerifyPass ended(long nowMs) {
        return changed(copy -> copy.endedMs = nowMs);
    }

    private VerifyPass changed(Consumer<Copy> change) {
        Copy copy = new Copy();
        change.accept(copy);
        return new VerifyPass(
                generation,
                sinceMs,
                copy.from,
                copy.to,
                copy.end,
                bytes,
                excused,
                differing,
                differences,
                copy.problem,
                copy.endedMs,
                copy.sourceOnly,
                copy.keysTo,
                copy.followUp);
    }

    /** The components that {@link #changed} can replace. */
    private final class Copy {
        private long from = VerifyPass.this.from;
        private long to = VerifyPass.this.to;
        private long end = VerifyPass.this.end;
        private String problem = VerifyPass.this.problem;
        private long endedMs = VerifyPass.this.endedMs;
        private long sourceOnly = VerifyPass.this.sourceOnly;
        private int keysTo = VerifyPass.this.keysTo;
        private boolean followUp = VerifyPass.this.followUp;
    }
}
