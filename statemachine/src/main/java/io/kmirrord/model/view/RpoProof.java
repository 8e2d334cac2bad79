// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import java.util.List;
import java.util.Map;

/** One daemon's part of the proofs of a mirror's pending {@link RpoLimit}s, by topic. Immutable. Component names are those of the JSON. */
public record RpoProof(Map<String, Topic> topics) implements RpoValue {
    /**
     * The evidence for one attempt.
     *
     * @param partitions their number on the source
     * @param met those whose leader enforced and met the limit, in order
     * @param discontinuities as in {@link RpoLimit}
     */
    public record Topic(long attempt, int partitions, List<Integer> met, long discontinuities) {
        public Topic {
            met = List.copyOf(met);
        }
    }

    public RpoProof {
        topics = Map.copyOf(topics);
    }
}
