// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.settings;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * The spelling in which the settings of a mirror are stored. Daemons of earlier releases accept only this spelling, and
 * they read the state topic during a rolling upgrade. Pure.
 */
public final class Spelling {
    private static final String REMOTE_STORAGE = TopicConfigValues.PREFIX + ConfigSettings.REMOTE_STORAGE;

    private Spelling() {}

    /** Returns the settings with {@code False} as {@code false} and {@code PLAINTEXT://host:9092} as {@code host:9092}. */
    public static Map<String, String> canonical(Map<String, String> settings) {
        Map<String, String> canonical = new TreeMap<>(settings);
        canonical.replaceAll((key, value) -> {
            if (key.equals(SourceSettings.BOOTSTRAP) && value.contains("://")) {
                return withoutListeners(value);
            }
            boolean word = key.equals(REMOTE_STORAGE) || MirrorSetting.TABLE.hasForm(key, Setting.Form.WORD);
            return word ? value.toLowerCase(Locale.ROOT) : value;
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
