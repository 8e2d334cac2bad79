// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.daemon.source.AdminSource;
import io.kmirrord.daemon.source.SourceAdmin;
import io.kmirrord.daemon.source.prefix.PrefixedAdmin;
import io.kmirrord.daemon.source.prefix.PrefixedWireClient;
import io.kmirrord.daemon.source.profile.SourceProfile;
import io.kmirrord.model.settings.SourceSettings;
import io.kmirrord.model.settings.TopicNames;
import io.kmirrord.protocol.TopicSelection;
import io.kmirrord.protocol.WireClient;
import io.kmirrord.statetopic.StateTopicConfig;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The client of a mirror's source, which fetches the records. Thread-safe.
 *
 * @param profile from which the client was created; Kafka's own clients of the same source use it too
 */
public record SourceConnection(SourceProfile profile, WireClient client) implements AutoCloseable {
    /** Returns a connection whose clients and policy accept and return the destination's topic names. */
    public static SourceConnection of(SourceProfile profile, WireClient client, TopicNames names) {
        return names.hasPrefix()
                ? new SourceConnection(profile.with(names), new PrefixedWireClient(client, names))
                : new SourceConnection(profile, client);
    }

    /**
     * Returns the Admin client of the source; nothing is connected yet. To be closed before this.
     *
     * @param mirror whose name the clients carry
     */
    public SourceAdmin admin(String mirror, SourceSettings settings) {
        Map<String, Object> kafkaClient = new HashMap<>(profile.kafkaClient());
        kafkaClient.put("client.id", "kmirrord-" + mirror);
        kafkaClient.put("default.api.timeout.ms", String.valueOf(2 * settings.requestTimeoutMs()));
        kafkaClient.put("request.timeout.ms", String.valueOf(settings.requestTimeoutMs()));
        // The Admin client closes idle connections only when something wakes its thread.
        kafkaClient.put(
                "metadata.max.age.ms", profile.idleTimeout().dividedBy(4).toMillis());
        SourceAdmin admin = new AdminSource(
                kafkaClient,
                profile.policy(),
                () -> client.metadata(TopicSelection.none())
                        .thenApply(answer -> Optional.ofNullable(answer.clusterId())),
                client::timeouts);
        TopicNames names = profile.policy().names();
        return names.hasPrefix() ? new PrefixedAdmin(admin, names) : admin;
    }

    /** Returns the config of the source's state topic, which has the destination's name unless the profile sets another. */
    StateTopicConfig stateConfig(StateTopicConfig own) {
        return StateTopicConfig.of(profile.kafkaClient())
                .withStateTopic(profile.stateTopic().isEmpty() ? own.stateTopic() : profile.stateTopic())
                .withProgressTopic(own.progressTopic());
    }

    /** Ends the wait after a rejected authentication, for one attempt: an operator's command must not get a remembered rejection. */
    public void retryAuthentication() {
        profile.login().backoff().shorten(Duration.ZERO);
    }

    @Override
    public void close() {
        client.close();
    }
}
