// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.codec;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kmirrord.model.view.RecoveryCause;
import io.kmirrord.model.view.RecoveryPoint;
import io.kmirrord.model.view.RecoveryProblem;
import io.kmirrord.model.view.RecoverySets;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The coordinator's response to a failover that decides for each set of topics. It only explains: the desired states show which topics
 * have opened. Immutable. Component names are those of the JSON.
 *
 * @param closed the sets that stay read-only
 * @param point the total of the sets that fail over; null if there are none
 * @param unordered why the derived order does not apply; empty if it does, or if there is none
 * @param waiting the condition that a started rewind still waits for; empty if all have finished
 */
public record SetsOutcome(RecoverySets closed, @Nullable RecoveryPoint point, String unordered, String waiting) {
    private static final String DETAIL = "result";
    private static final ObjectMapper JSON =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    /** Returns the outcome of a failover that could not search for recovery points. */
    public static SetsOutcome blocked(List<String> topics, RecoveryCause cause, String reason) {
        return new SetsOutcome(
                RecoverySets.of(
                        List.of(RecoverySets.TopicSet.blocked(topics, List.of(), new RecoveryProblem(cause, reason)))),
                null,
                "",
                "");
    }

    /** Returns the details of an outcome. Each set lists only its first topics, so that any mirror's outcome fits in a record. */
    public Map<String, String> details() {
        List<RecoverySets.TopicSet> sets =
                closed.sets().stream().map(RecoverySets.TopicSet::abridged).toList();
        RecoverySets listed = new RecoverySets(sets, closed.omitted(), List.of(), closed.confirmLoss());
        return Map.of(
                DETAIL,
                JSON.valueToTree(new SetsOutcome(listed, point, unordered, waiting))
                        .toString());
    }

    /**
     * Reads the details of an outcome.
     *
     * @throws IllegalArgumentException if they are malformed
     */
    public static SetsOutcome of(Map<String, String> details) {
        try {
            return JSON.readValue(details.getOrDefault(DETAIL, ""), SetsOutcome.class);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(e.getOriginalMessage(), e);
        }
    }
}
