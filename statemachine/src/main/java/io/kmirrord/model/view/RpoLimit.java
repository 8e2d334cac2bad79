// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The destination's record of a topic's RPO limit. While it exists, the daemons confirm the topic's progress to the source.
 * Immutable. Component names are those of the JSON.
 *
 * @param attempt of the limit that the source stores
 * @param discontinuities a count that grows with each gap and truncation of the generation, as it was before the proof
 * @param proven whether every source leader was seen to enforce and meet the limit, and none has been seen without it since
 * @param releaseAfterMs after which a closed source partition reopens; 0: never
 * @param provenUntilRelease replaces {@code proven} under an automatic release
 * @param pending whether the {@link RpoProof}s of the daemons may prove the limit
 */
public record RpoLimit(
        UUID topicId,
        long generation,
        long attempt,
        long maxMs,
        long discontinuities,
        boolean proven,
        long releaseAfterMs,
        boolean provenUntilRelease,
        boolean pending)
        implements RpoValue {

    /** Creates a limit without an automatic release. */
    public RpoLimit(UUID topicId, long generation, long attempt, long maxMs, long discontinuities, boolean proven) {
        this(topicId, generation, attempt, maxMs, discontinuities, proven, 0, false, false);
    }

    public boolean hasProof() {
        return proven || provenUntilRelease;
    }

    /** Returns the limit with or without a proof. It is no longer pending, so no daemon can undo a withdrawal. */
    public RpoLimit withProven(boolean value) {
        return with(value, discontinuities);
    }

    /** Returns a pending limit as proven if the daemons have seen all of its partitions meet it. */
    RpoLimit after(List<RpoProof.Topic> proofs) {
        List<RpoProof.Topic> own = proofs.stream()
                .filter(one -> pending && one.attempt() == attempt)
                .toList();
        Set<Integer> met = own.stream().flatMap(one -> one.met().stream()).collect(Collectors.toSet());
        int partitions = own.stream().mapToInt(RpoProof.Topic::partitions).max().orElse(0);
        return partitions > 0 && IntStream.range(0, partitions).allMatch(met::contains)
                ? with(
                        true,
                        own.stream()
                                .mapToLong(RpoProof.Topic::discontinuities)
                                .min()
                                .orElseThrow())
                : this;
    }

    private RpoLimit with(boolean proof, long count) {
        return new RpoLimit(
                topicId,
                generation,
                attempt,
                maxMs,
                count,
                proof && releaseAfterMs == 0,
                releaseAfterMs,
                proof && releaseAfterMs != 0,
                false);
    }
}
