// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source.profile;

import io.kmirrord.model.settings.SourceSettings;
import io.kmirrord.model.settings.TopicNames;
import io.kmirrord.protocol.AddressMap;
import io.kmirrord.protocol.ChannelSecurity;
import io.kmirrord.protocol.Endpoint;
import io.kmirrord.protocol.WireConfig;
import io.kmirrord.statetopic.kafka.Routes;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.apache.kafka.clients.CommonClientConfigs;

/**
 * Address, credentials and limits of a source. Immutable.
 *
 * @param bootstrap the bootstrap brokers; not empty
 * @param addresses maps advertised addresses to those reachable from this host
 * @param security {@code security.protocol}, {@code ssl.*} and {@code sasl.*} as Kafka's clients take them; never printed
 * @param login the same for the daemon's own clients, shared by all of them: each does not retry a failed authentication
 * @param policy the topics and ACLs that may be mirrored
 * @param digest changes with every byte of the files that it was built from
 * @param stateTopic the name of the source's state topic; empty if it is the destination's
 * @param idleTimeout after which an unused connection is closed
 */
public record SourceProfile(
        List<Endpoint> bootstrap,
        AddressMap addresses,
        Map<String, Object> security,
        ChannelSecurity login,
        SourcePolicy policy,
        String digest,
        String stateTopic,
        Duration idleTimeout) {
    /** Kafka's clients retry a failed authentication with each connection. This back-off keeps the account from being locked. */
    private static final int RECONNECT_MS = 5_000;

    private static final int RECONNECT_MAX_MS = 300_000;

    /** An expired token locks no account, and its clients should recover soon after the token endpoint does. */
    private static final int TOKEN_RECONNECT_MAX_MS = 10_000;

    public SourceProfile {
        bootstrap = List.copyOf(bootstrap);
        security = Map.copyOf(security);
    }

    public SourceProfile(
            List<Endpoint> bootstrap,
            AddressMap addresses,
            Map<String, Object> security,
            ChannelSecurity login,
            SourcePolicy policy,
            String digest) {
        this(bootstrap, addresses, security, login, policy, digest, "", WireConfig.DEFAULT_IDLE);
    }

    /**
     * A source that a mirror names by its addresses: it uses plain text, and has no restrictions.
     *
     * @throws IllegalArgumentException when the settings cannot be used
     */
    public static SourceProfile unlisted(SourceSettings settings) {
        return new SourceProfile(
                settings.bootstrap().stream().map(Endpoint::parse).toList(),
                AddressMap.parse(settings.addressMap()),
                Map.of(),
                ChannelSecurity.plaintext(),
                SourcePolicy.EVERYTHING,
                "");
    }

    /** Returns this profile for a mirror whose topics have other names on the destination. */
    public SourceProfile with(TopicNames names) {
        SourcePolicy renamed = new SourcePolicy(policy.topics(), policy.acls(), policy.where(), names);
        return new SourceProfile(bootstrap, addresses, security, login, renamed, digest, stateTopic, idleTimeout);
    }

    /** Returns the properties of Kafka's own clients, which follow the address map if {@code RoutedClients} creates them. */
    public Map<String, Object> kafkaClient() {
        Map<String, Object> all = new HashMap<>(security);
        all.put(
                CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG,
                String.join(",", bootstrap.stream().map(Endpoint::toString).toList()));
        all.put(CommonClientConfigs.CONNECTIONS_MAX_IDLE_MS_CONFIG, idleTimeout.toMillis());
        if (!security.isEmpty()) {
            all.put(CommonClientConfigs.RECONNECT_BACKOFF_MS_CONFIG, RECONNECT_MS);
            all.put(
                    CommonClientConfigs.RECONNECT_BACKOFF_MAX_MS_CONFIG,
                    security.containsKey(OAuthKeys.ID) ? TOKEN_RECONNECT_MAX_MS : RECONNECT_MAX_MS);
        }
        Map<InetSocketAddress, InetSocketAddress> routes = new HashMap<>();
        addresses
                .reachable()
                .forEach((advertised, reachable) -> routes.put(unresolved(advertised), unresolved(reachable)));
        all.putAll(Routes.properties(routes));
        return all;
    }

    private static InetSocketAddress unresolved(Endpoint endpoint) {
        return InetSocketAddress.createUnresolved(endpoint.host(), endpoint.port());
    }

    /** Names the security settings and never prints their values. */
    @Override
    public String toString() {
        return "SourceProfile[bootstrap=" + bootstrap + ", security=" + new TreeSet<>(security.keySet()) + "]";
    }
}
