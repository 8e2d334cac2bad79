// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.config;

import io.kmirrord.model.settings.SettingsReader;
import io.kmirrord.model.settings.SourceSettings;
import io.kmirrord.statetopic.StateTopicConfig;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * The cluster that this daemon's node belongs to. Immutable.
 *
 * @param client properties of Kafka's clients; never printed
 * @param dataDir directory for durable files
 * @param salvageDir directory for the records that a truncation removes, never below a log dir of the broker
 */
public record DestinationConfig(
        Map<String, Object> client, String stateTopic, String progressTopic, Path dataDir, Path salvageDir) {
    public DestinationConfig {
        client = Map.copyOf(client);
    }

    static DestinationConfig from(SettingsReader settings) {
        Map<String, Object> client = new HashMap<>(settings.get(DaemonSetting.KAFKA));
        settings.suggestPrefix("kafka.", "a property of Kafka's clients");
        client.put("bootstrap.servers", String.join(",", settings.get(DaemonSetting.BOOTSTRAP_SERVERS)));
        // A switchover recognizes it by this, and does not move it with the applications.
        client.putIfAbsent("client.id", "kmirrord");
        SourceSettings.checkListeners(
                settings,
                "kafka.security.protocol",
                String.valueOf(client.getOrDefault("security.protocol", "PLAINTEXT")));
        Path data = settings.get(DaemonSetting.DATA_DIR);
        return new DestinationConfig(
                client,
                settings.get(DaemonSetting.STATE_TOPIC),
                settings.get(DaemonSetting.PROGRESS_TOPIC),
                data,
                data.resolve(settings.get(DaemonSetting.SALVAGE_DIR)));
    }

    /** The client of the state topic. */
    public StateTopicConfig state() {
        return StateTopicConfig.of(client)
                .withStateTopic(stateTopic)
                .withProgressTopic(progressTopic)
                .withMemory(dataDir);
    }

    @Override
    public String toString() {
        return "DestinationConfig[bootstrap.servers=" + client.get("bootstrap.servers") + ", stateTopic=" + stateTopic
                + "]";
    }
}
