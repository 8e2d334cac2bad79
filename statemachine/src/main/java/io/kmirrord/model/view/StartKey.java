// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import io.kmirrord.model.settings.NameList;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The keys of a {@link StartOutcome} and a {@link PreviewOutcome}. They are stored and appear in JSON, so they never change. */
public enum StartKey {
    GENERATION("generation"),
    STARTED("topics"),
    SKIPPED("skipped"),
    CREATED("created"),
    REFUSED("refused"),
    LEFT_STOPPED("left stopped"),
    TAKEN_OVER("taken over by the destination"),
    UNTESTED("creation not tested"),
    REJECTED("would be rejected"),
    RETENTION("retention"),
    ACTIVE_GROUPS("groups with active members"),
    IDLE_GROUPS("groups past the truncation offset"),
    UNCHECKED_GROUPS("groups not checked"),
    MORE_TRUNCATIONS("would cut more");

    private final String stored;

    StartKey(String stored) {
        this.stored = stored;
    }

    /** Looks up a stored key; empty for that of a partition, another response or a later release. */
    public static Optional<StartKey> of(String stored) {
        return Stream.of(values()).filter(key -> key.stored.equals(stored)).findFirst();
    }

    public String stored() {
        return stored;
    }

    String text(Map<String, String> details) {
        return details.getOrDefault(stored, "");
    }

    NameList names(Map<String, String> details) {
        return NameList.parse(text(details));
    }

    void putUnlessEmpty(Map<String, String> details, String value) {
        if (!value.isEmpty()) {
            details.put(stored, value);
        }
    }
}
