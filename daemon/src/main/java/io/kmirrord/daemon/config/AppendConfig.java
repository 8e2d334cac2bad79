// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.config;

import io.kmirrord.model.settings.SettingsReader;
import java.nio.file.Path;

/**
 * Settings for appends to the local broker. Immutable.
 *
 * @param inFlight concurrent appends in flight for one partition
 * @param unreplicatedMaxBytes how far a partition may run ahead of its high watermark
 * @param unpackedMaxBytes memory that a broker may need to read the records of one batch of a compacted topic; 0: not checked
 */
public record AppendConfig(Path bridgeSocket, int inFlight, long unreplicatedMaxBytes, long unpackedMaxBytes) {

    static AppendConfig from(SettingsReader settings) {
        return new AppendConfig(
                settings.get(DaemonSetting.BRIDGE_SOCKET),
                settings.get(DaemonSetting.APPEND_IN_FLIGHT),
                settings.get(DaemonSetting.APPEND_UNREPLICATED_MAX),
                settings.get(DaemonSetting.APPEND_UNPACKED_MAX));
    }
}
