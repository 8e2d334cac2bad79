// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.config;

import io.kmirrord.model.settings.SettingsReader;
import java.nio.file.Path;

/**
 * Settings for the sources that this daemon may connect to. Immutable.
 *
 * @param dir folder of the source profiles, NAME.properties
 * @param unlistedAllowed mirrors may name sources without a profile, by their addresses and in plain text
 * @param unlistedSet the file sets {@code sources.unlisted.allowed}, to either value
 */
public record SourcesConfig(Path dir, boolean unlistedAllowed, boolean unlistedSet, boolean closesAfterFailover) {
    static SourcesConfig from(SettingsReader settings) {
        return new SourcesConfig(
                settings.get(DaemonSetting.SOURCES_DIR),
                settings.get(DaemonSetting.SOURCES_UNLISTED),
                settings.isSet(DaemonSetting.SOURCES_UNLISTED.key()),
                settings.get(DaemonSetting.CLOSE_AFTER_FAILOVER));
    }
}
