// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import io.kmirrord.model.settings.NameList;
import java.util.Map;
import java.util.OptionalLong;

/**
 * The response to a {@link DaemonRequest.StartRequest}. Immutable.
 *
 * @param generation empty if the response has no readable one
 * @param skipped topics that were already started
 * @param refused topics that cannot be mirrored
 * @param leftStopped topics that the destination has taken over
 * @param retention empty unless new topics get a different retention than expected
 */
public record StartOutcome(
        OptionalLong generation,
        NameList started,
        NameList skipped,
        NameList created,
        NameList refused,
        NameList leftStopped,
        String retention,
        StartEffects effects) {
    /** Reads the stored form; accepts any details. */
    public static StartOutcome of(Map<String, String> details) {
        return new StartOutcome(
                StoredNumber.parse(StartKey.GENERATION.text(details)),
                StartKey.STARTED.names(details),
                StartKey.SKIPPED.names(details),
                StartKey.CREATED.names(details),
                StartKey.REFUSED.names(details),
                StartKey.LEFT_STOPPED.names(details),
                StartKey.RETENTION.text(details),
                StartEffects.of(details));
    }

    /** Returns the stored form. */
    public Map<String, String> details() {
        Map<String, String> details = effects.details();
        generation.ifPresent(number -> details.put(StartKey.GENERATION.stored(), Long.toString(number)));
        details.put(StartKey.STARTED.stored(), started.stored());
        details.put(StartKey.SKIPPED.stored(), skipped.stored());
        details.put(StartKey.CREATED.stored(), created.stored());
        details.put(StartKey.REFUSED.stored(), refused.stored());
        StartKey.LEFT_STOPPED.putUnlessEmpty(details, leftStopped.stored());
        StartKey.RETENTION.putUnlessEmpty(details, retention);
        return details;
    }
}
