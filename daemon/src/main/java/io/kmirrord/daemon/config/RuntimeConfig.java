// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.config;

import io.kmirrord.model.settings.SettingsReader;
import io.kmirrord.protocol.Backoff;
import io.kmirrord.protocol.Endpoint;
import java.time.Duration;

/**
 * Settings of the daemon process. Immutable.
 *
 * @param shards threads that run the partitions' state machines
 * @param networkThreads event loops towards the source
 * @param summaryInterval between summary lines in the log
 * @param discoveryInterval between two checks for new topics on the source
 * @param heartbeatInterval between two heartbeats
 * @param httpListen where metrics and health are served
 * @param partitionSeriesMax partitions with metric series of their own
 */
public record RuntimeConfig(
        int shards,
        int networkThreads,
        Backoff backoff,
        Duration summaryInterval,
        Duration discoveryInterval,
        Duration heartbeatInterval,
        Endpoint httpListen,
        int partitionSeriesMax) {

    static RuntimeConfig from(SettingsReader settings) {
        long min = settings.get(DaemonSetting.RETRY_BACKOFF_MIN);
        long max = settings.get(DaemonSetting.RETRY_BACKOFF_MAX);
        if (max < min) {
            settings.problem(
                    "retry.backoff.max.ms",
                    "retry.backoff.max.ms = '" + max + "'; accepted: at least retry.backoff.min.ms, " + min);
            max = min;
        }
        return new RuntimeConfig(
                settings.get(DaemonSetting.SHARDS),
                settings.get(DaemonSetting.NETWORK_THREADS),
                new Backoff(Duration.ofMillis(min), Duration.ofMillis(max)),
                Duration.ofMillis(settings.get(DaemonSetting.SUMMARY_INTERVAL)),
                Duration.ofMillis(settings.get(DaemonSetting.DISCOVERY_INTERVAL)),
                Duration.ofMillis(settings.get(DaemonSetting.HEARTBEAT_INTERVAL)),
                settings.get(DaemonSetting.HTTP_LISTEN),
                settings.get(DaemonSetting.PARTITION_SERIES_MAX));
    }
}
