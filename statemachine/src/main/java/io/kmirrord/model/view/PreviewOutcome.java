// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import io.kmirrord.model.settings.NameList;
import java.util.Map;
import java.util.Optional;

/**
 * The response to a {@link DaemonRequest.StartPreview}. Immutable.
 *
 * @param refused topics that cannot be mirrored
 * @param untested topics whose creation could not be validated
 * @param takenOver topics that the destination took over, and the source has not taken back; an earlier release does not report them
 * @param rejection the code with which the start would be rejected for lack of a confirmation; otherwise empty
 * @param retention empty unless new topics get a different retention than expected
 */
public record PreviewOutcome(
        NameList refused,
        NameList untested,
        Optional<NameList> takenOver,
        String rejection,
        String retention,
        StartEffects effects) {
    /** The outcome of a start that needs no request. */
    public static final PreviewOutcome NONE = of(Map.of());

    /** Reads the stored form; accepts any details. */
    public static PreviewOutcome of(Map<String, String> details) {
        return new PreviewOutcome(
                StartKey.REFUSED.names(details),
                StartKey.UNTESTED.names(details),
                Optional.ofNullable(details.get(StartKey.TAKEN_OVER.stored())).map(NameList::parse),
                StartKey.REJECTED.text(details),
                StartKey.RETENTION.text(details),
                StartEffects.of(details));
    }

    public PreviewOutcome withTakenOver(NameList topics) {
        return new PreviewOutcome(refused, untested, Optional.of(topics), rejection, retention, effects);
    }

    /** Returns whether the start would be granted for every topic. */
    public boolean rejectsNothing() {
        return refused.isEmpty() && rejection.isEmpty();
    }

    /** Returns the stored form. */
    public Map<String, String> details() {
        Map<String, String> details = effects.details();
        StartKey.REFUSED.putUnlessEmpty(details, refused.stored());
        StartKey.UNTESTED.putUnlessEmpty(details, untested.stored());
        takenOver.ifPresent(topics -> details.put(StartKey.TAKEN_OVER.stored(), topics.stored()));
        StartKey.REJECTED.putUnlessEmpty(details, rejection);
        StartKey.RETENTION.putUnlessEmpty(details, retention);
        return details;
    }
}
