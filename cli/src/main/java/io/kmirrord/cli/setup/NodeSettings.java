// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.setup;

import io.kmirrord.bridge.files.OperatorFiles;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The settings of one cluster that need a rolling restart. They continue those of an earlier run. Immutable.
 *
 * @param topicsAllowed the value of the bridge's {@code topics.allowed}
 */
record NodeSettings(BrokerChanges brokers, String topicsAllowed) {
    static final String BRIDGE_FILE = "bridge.properties";
    static final String TOPICS_ALLOWED = "topics.allowed";

    /**
     * Returns the settings of the clusters that run kmirrord, by name. Blocks.
     *
     * @throws io.kmirrord.cli.base.io.CliException BAD_SETUP
     */
    static Map<String, NodeSettings> read(Site site, GeneratedDirectory out, Dismissals dismissed) throws IOException {
        Map<String, NodeSettings> settings = new LinkedHashMap<>();
        for (ClusterFacts cluster : site.installed()) {
            ClusterFacts peer = site.peerOf(cluster);
            Map<String, String> lines = OperatorFiles.properties(out.read(cluster.name() + "/" + BrokerChanges.FILE));
            // A cluster that is added to a site gets the list of its peer.
            Optional<String> allowed = allowed(out, cluster);
            settings.put(
                    cluster.name(),
                    new NodeSettings(
                            BrokerChanges.of(cluster, peer, lines, dismissed),
                            site.options().topicsAllowed(allowed.isPresent() ? allowed : allowed(out, peer))));
        }
        return settings;
    }

    private static Optional<String> allowed(GeneratedDirectory out, ClusterFacts cluster) throws IOException {
        String text = out.read(cluster.name() + "/" + BRIDGE_FILE);
        return text.isEmpty()
                ? Optional.empty()
                : Optional.of(OperatorFiles.properties(text).getOrDefault(TOPICS_ALLOWED, "*"));
    }
}
