// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source;

import io.kmirrord.statemachine.decision.Failure;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The latest metadata of a source cluster. Immutable.
 *
 * @param topics the requested topics that exist, by name
 * @param unavailable why a requested topic is not in {@code topics}, by name
 * @param denied topics that the source reports as missing but may still have, by name
 * @param outdated topics for which the source reports lower leader epochs than those in {@code topics}, by name
 * @param blocker why nothing may currently be replicated from this source (another cluster, no permission, ...), or null
 * @param clusterId from the last response, null before the first
 */
public record SourceView(
        Map<String, SourceTopic> topics,
        Map<String, Failure> unavailable,
        Map<String, Denial> denied,
        Map<String, Denial> outdated,
        @Nullable Failure blocker,
        @Nullable String clusterId) {

    /**
     * Responses that contradict the known metadata of a topic.
     *
     * @param sinceMs the time of the first of these consecutive responses
     * @param answers the number of responses
     */
    public record Denial(long sinceMs, int answers) {
        Denial again() {
            return new Denial(sinceMs, answers + 1);
        }

        boolean hasLasted(long nowMs, long leastMs, int leastAnswers) {
            return nowMs - sinceMs >= leastMs && answers >= leastAnswers;
        }
    }

    /** Returns whether the source has responded, and replication from it is allowed. */
    public boolean answers() {
        return clusterId != null && blocker == null;
    }

    /** Nothing known. */
    public static final SourceView NONE = new SourceView(Map.of(), Map.of(), Map.of(), Map.of(), null, null);

    public SourceView {
        topics = Map.copyOf(topics);
        unavailable = Map.copyOf(unavailable);
        denied = Map.copyOf(denied);
        outdated = Map.copyOf(outdated);
    }
}
