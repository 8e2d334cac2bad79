// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import java.util.HashMap;
import java.util.Map;

/**
 * A survey's prediction for a promotion. Immutable.
 *
 * @param obstacles for which the coordinator would reject a promotion without waiting
 * @param incomplete whether one of a promotion's checks failed or took too long, so that there can be further objections
 */
public record PromotionOutlook(ObstacleLines obstacles, boolean incomplete) {
    public static final PromotionOutlook NONE = new PromotionOutlook(ObstacleLines.NONE, false);

    private static final String INCOMPLETE = "checks incomplete";

    /** Reads it from the outcome of a survey. */
    public static PromotionOutlook of(RecordValue.Outcome outcome) {
        return new PromotionOutlook(
                ObstacleLines.of(outcome),
                Boolean.parseBoolean(outcome.details().get(INCOMPLETE)));
    }

    /** Returns the stored form, which is empty for {@link #NONE}. */
    public Map<String, String> details() {
        Map<String, String> details = new HashMap<>();
        if (!obstacles.lines().isEmpty()) {
            details.putAll(obstacles.details(ComparisonCode.LAG));
        }
        if (incomplete) {
            details.put(INCOMPLETE, Boolean.toString(true));
        }
        return details;
    }
}
