// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.config;

import io.kmirrord.model.settings.SettingsReader;

/**
 * Settings for fetches from sources. Immutable.
 *
 * @param memoryBytes bound of all fetched data in memory
 * @param maxBytes of one response, at most a quarter of the memory
 * @param partitionMaxBytes of one partition in one response
 * @param maxWaitMs how long the source may hold a request without data
 * @param bytesPerSecond of all mirrors at most, 0: no limit; the value at startup
 * @param yields whether partitions that are catching up slow down for clients of the local broker; the value at startup
 */
public record FetchConfig(
        long memoryBytes, int maxBytes, int partitionMaxBytes, int maxWaitMs, long bytesPerSecond, boolean yields) {
    static FetchConfig from(SettingsReader settings) {
        long memory = settings.get(DaemonSetting.FETCH_MEMORY);
        int max = settings.get(DaemonSetting.FETCH_MAX);
        if (max > memory / 4) {
            settings.problem(
                    "fetch.max.bytes",
                    "fetch.max.bytes = '" + max + "'; accepted: at most a quarter of fetch.memory.bytes, " + memory / 4
                            + ", so that one response never holds up all others");
        }
        return new FetchConfig(
                memory,
                max,
                settings.get(DaemonSetting.FETCH_PARTITION_MAX),
                settings.get(DaemonSetting.FETCH_MAX_WAIT),
                settings.get(DaemonSetting.FETCH_BYTES_PER_SECOND),
                settings.get(DaemonSetting.FETCH_YIELDS));
    }
}
