// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.verify;

import io.kmirrord.daemon.coordinator.sync.configs.ClusterConfigs;
import io.kmirrord.daemon.datapath.partition.SourceClients;
import io.kmirrord.daemon.datapath.partition.SourceConnection;
import io.kmirrord.daemon.source.DestinationClient;
import io.kmirrord.daemon.source.profile.ProfileException;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.SettingsException;
import io.kmirrord.model.settings.SourceSettings;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.protocol.net.NettyResources;
import java.util.Map;

/**
 * Connects to a mirror's source, as its profile says, and to the brokers of this cluster, as the daemon's other clients do. Immutable.
 *
 * @param client properties of Kafka's clients of this cluster
 * @param configs of the topics of this cluster
 * @param maxBytes of one fetch
 */
public record ClusterConnector(
        SourceClients sources,
        NettyResources network,
        Map<String, Object> client,
        ClusterConfigs configs,
        int maxBytes) {
    private static final String NAME = "kmirrord-verify";

    public ClusterConnector {
        client = Map.copyOf(client);
    }

    /**
     * Reads files and connects to nothing yet.
     *
     * @throws ProfileException when this host does not know the source, or does not allow it
     * @throws IllegalArgumentException when settings cannot be used
     */
    Connections open(String mirror, RecordValue.Mirror definition) throws ProfileException {
        SourceSettings settings = settings(definition);
        DestinationClient here = DestinationClient.open(client, NAME, network);
        try {
            SourceConnection source = sources.open(mirror, settings, definition.sourceClusterId());
            return new Connections(source, source.admin(mirror, settings), here, configs, maxBytes);
        } catch (ProfileException | RuntimeException e) {
            here.close();
            throw e;
        }
    }

    private static SourceSettings settings(RecordValue.Mirror definition) {
        try {
            return MirrorSettings.parse(definition.config()).source();
        } catch (SettingsException e) {
            throw new IllegalArgumentException(String.join("; ", e.problems()), e);
        }
    }
}
