// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.size;

import io.kmirrord.daemon.datapath.partition.SourceClients;
import io.kmirrord.daemon.datapath.partition.SourceConnection;
import io.kmirrord.daemon.source.profile.SourceProfile;
import io.kmirrord.model.settings.SourceSettings;
import io.kmirrord.protocol.WireConfig;
import io.kmirrord.protocol.client.NettyWireClient;
import io.kmirrord.protocol.net.NettyResources;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Connects to sources by their addresses, in plain text. */
record SocketSources(NettyResources network) implements SourceClients {
    @Override
    public SourceConnection open(String mirror, SourceSettings settings, @Nullable String clusterId) {
        SourceProfile profile = SourceProfile.unlisted(settings);
        WireConfig config = WireConfig.of(profile.bootstrap(), mirror, new SplittableRandom());
        return new SourceConnection(profile, NettyWireClient.create(config, network));
    }

    @Override
    public Map<String, String> digests() {
        return Map.of();
    }
}
