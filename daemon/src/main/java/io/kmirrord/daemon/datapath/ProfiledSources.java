// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath;

import io.kmirrord.daemon.datapath.partition.SourceClients;
import io.kmirrord.daemon.datapath.partition.SourceConnection;
import io.kmirrord.daemon.source.profile.ProfileException;
import io.kmirrord.daemon.source.profile.SourceProfile;
import io.kmirrord.daemon.source.profile.SourceProfiles;
import io.kmirrord.model.settings.AllowedAddresses;
import io.kmirrord.model.settings.SourceSettings;
import io.kmirrord.protocol.WireConfig;
import io.kmirrord.protocol.client.NettyWireClient;
import io.kmirrord.protocol.net.NettyResources;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Connects to sources according to this host's profiles. Thread-safe.
 *
 * @param stateTopic has the same name on the source, whatever the mirror's prefixes
 */
public record ProfiledSources(
        SourceProfiles profiles, AllowedAddresses addresses, NettyResources network, String stateTopic)
        implements SourceClients {

    @Override
    public SourceConnection open(String mirror, SourceSettings settings, @Nullable String clusterId)
            throws ProfileException {
        boolean allowed = AllowedAddresses.entry(mirror, settings)
                .filter(addresses::allows)
                .isPresent();
        SourceProfile profile = allowed ? SourceProfile.unlisted(settings) : profiles.of(settings);
        WireConfig defaults = WireConfig.of(profile.bootstrap(), "kmirrord-" + mirror, new Random());
        WireConfig config = defaults.withAddressMap(profile.addresses())
                .withTimeouts(
                        Duration.ofMillis(settings.connectTimeoutMs()),
                        Duration.ofMillis(settings.requestTimeoutMs()),
                        defaults.apiTimeout())
                .withIdleTimeout(profile.idleTimeout())
                .withSecurity(profile.login())
                .withClusterId(clusterId);
        return SourceConnection.of(
                profile,
                NettyWireClient.create(config, network),
                settings.topicNames().keeping(stateTopic));
    }

    @Override
    public Map<String, String> digests() {
        return profiles.digests();
    }

    @Override
    public Map<String, String> problems() {
        return profiles.problems();
    }
}
