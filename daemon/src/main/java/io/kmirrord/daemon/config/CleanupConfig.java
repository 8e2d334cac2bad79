// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.config;

import io.kmirrord.model.settings.SettingsReader;
import java.time.Duration;

/**
 * Settings of the removal of obsolete state. Immutable.
 *
 * @param delay for which a record must be obsolete
 * @param operations kept in each mirror's history
 */
public record CleanupConfig(Duration delay, int operations) {
    static CleanupConfig from(SettingsReader settings) {
        return new CleanupConfig(
                Duration.ofMillis(settings.get(DaemonSetting.CLEANUP_DELAY)), settings.get(DaemonSetting.HISTORY_MAX));
    }
}
