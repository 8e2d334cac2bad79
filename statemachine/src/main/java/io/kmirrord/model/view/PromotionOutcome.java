// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import io.kmirrord.model.settings.NameList;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The response to a {@link DaemonRequest.PromotionCheck} or {@link DaemonRequest.SwitchoverCheck} that found nothing left behind.
 * Otherwise the response is {@link ObstacleLines}. Immutable.
 *
 * @param generation the highest of the topics that were compared; empty if the response has no readable one
 * @param notes what is reported but does not prevent the move, without line breaks
 * @param transactionalIds describes the producers that a switchover affects; empty while neither cluster is writable
 */
public record PromotionOutcome(OptionalLong generation, NameList notes, Optional<String> transactionalIds) {
    private static final String GENERATION = "generation";
    private static final String NOTES = "notes";
    private static final String TRANSACTIONAL_IDS = "transactionalIds";

    /** Reads the stored form; accepts any details. */
    public static PromotionOutcome of(Map<String, String> details) {
        return new PromotionOutcome(
                StoredNumber.parse(details.get(GENERATION)),
                NameList.parse(details.getOrDefault(NOTES, "").lines().toList()),
                Optional.ofNullable(details.get(TRANSACTIONAL_IDS)));
    }

    public PromotionOutcome withTransactionalIds(String description) {
        return new PromotionOutcome(generation, notes, Optional.of(description));
    }

    /** Returns the stored form. */
    public Map<String, String> details() {
        Map<String, String> details = new HashMap<>();
        generation.ifPresent(number -> details.put(GENERATION, Long.toString(number)));
        details.put(NOTES, notes.joined("\n"));
        transactionalIds.ifPresent(description -> details.put(TRANSACTIONAL_IDS, description));
        return details;
    }
}
