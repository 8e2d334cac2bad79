// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.settings;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The mirrors for which a daemon connects to a source that is named by address instead of by profile. Immutable.
 *
 * @param entries each is a result of {@link #entry}, or {@code *} for every mirror and address. Daemons store them in a file
 *     and in their heartbeats, so the text must not change between releases
 */
public record AllowedAddresses(List<String> entries) {
    private static final String WILDCARD = "*";

    public static final AllowedAddresses ALL = new AllowedAddresses(List.of(WILDCARD));
    public static final AllowedAddresses NONE = new AllowedAddresses(List.of());

    public AllowedAddresses {
        entries = List.copyOf(entries);
    }

    /**
     * Returns {@code MIRROR BOOTSTRAP_SERVERS [ADDRESS_MAP]}: every setting that decides where a daemon connects.
     *
     * @return empty for a source that is named by profile
     */
    public static Optional<String> entry(String mirror, SourceSettings source) {
        if (!source.profile().isEmpty()) {
            return Optional.empty();
        }
        String addressMap = source.addressMap().replaceAll("\\s", "");
        return Optional.of((mirror + " " + String.join(",", source.bootstrap()) + " " + addressMap).strip());
    }

    /** As {@link #entry(String, SourceSettings)}, for a mirror's stored settings; also empty if they are invalid. */
    public static Optional<String> entry(String mirror, Map<String, String> config) {
        return MirrorSettings.usable(config).flatMap(settings -> entry(mirror, settings.source()));
    }

    public boolean allows(String entry) {
        return allowsAll() || entries.contains(entry);
    }

    public boolean allowsAll() {
        return entries.contains(WILDCARD);
    }
}
