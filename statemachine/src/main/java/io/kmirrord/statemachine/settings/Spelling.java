// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine.settings;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The spelling in which the settings of a mirror are stored. Daemons of earlier releases accept only this spelling, and
 * they read the state topic during a rolling upgrade. Pure.
 */
public final class Spelling {
    /** Keys whose values are case-insensitive words. */
    private static final Set<String> WORDS = Stream.concat(
                    Stream.of(
                                    MirrorSetting.ON_GAP,
                                    MirrorSetting.ON_LONG_PAUSE,
                                    MirrorSetting.SALVAGE_SCOPE,
                                    MirrorSetting.ON_SOURCE_DELETE,
                                    MirrorSetting.ON_SOURCE_SHRINK,
                                    MirrorSetting.SUPPORT_UNCLEAN_ELECTION,
                                    MirrorSetting.ACLS_ENABLED)
                            .map(Setting::key),
                    Stream.of(TopicConfigValues.PREFIX + ConfigSettings.REMOTE_STORAGE))
            .collect(Collectors.toUnmodifiableSet());

    private Spelling() {}

    /** Returns the settings with {@code False} as {@code false} and {@code PLAINTEXT://host:9092} as {@code host:9092}. */
    public static Map<String, String> canonical(Map<String, String> settings) {
        Map<String, String> canonical = new TreeMap<>(settings);
        canonical.replaceAll((key, value) -> {
            if (key.equals(SourceSettings.BOOTSTRAP) && value.contains("://")) {
                return withoutListeners(value);
            }
            return WORDS.contains(key) ? value.toLowerCase(Locale.ROOT) : value;
        });
        return canonical;
    }

    /** An invalid value stays unchanged, so that the check of the settings reports it as it was written. */
    private static String withoutListeners(String servers) {
        try {
            List<String> endpoints = SourceSettings.endpoints(servers);
            return SourceSettings.hasSecuredListener(servers) ? servers : String.join(",", endpoints);
        } catch (IllegalArgumentException e) {
            return servers;
        }
    }
}
