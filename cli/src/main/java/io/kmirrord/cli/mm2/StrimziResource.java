// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mm2;

import io.kmirrord.cli.apply.YamlNode;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.mm2.Connector.Entry;
import io.kmirrord.cli.mm2.Connector.Role;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Derives the connectors of a Strimzi {@code KafkaMirrorMaker2} resource. Its clusters are either listed in
 * {@code spec.clusters} and named by alias (v1beta2), or inline in {@code spec.target} and each mirror's {@code source} (v1).
 */
record StrimziResource(String file, YamlNode resource, ConnectorFlows flows) {
    private static final Map<String, Role> CONNECTORS = Map.of(
            "sourceConnector",
            Role.SOURCE,
            "checkpointConnector",
            Role.CHECKPOINT,
            "heartbeatConnector",
            Role.HEARTBEAT);
    /** Fields of a mirror with their connector keys. A later field overrides an earlier one, and the connector's config. */
    private static final List<Map.Entry<String, String>> PATTERNS = List.of(
            Map.entry("topicsPattern", "topics"),
            Map.entry("topicsBlacklistPattern", "topics.exclude"),
            Map.entry("topicsExcludePattern", "topics.exclude"),
            Map.entry("groupsPattern", "groups"),
            Map.entry("groupsBlacklistPattern", "groups.exclude"),
            Map.entry("groupsExcludePattern", "groups.exclude"));

    private static final Set<String> STRUCTURE =
            Set.of("mirrors", "clusters", "target", "source", "sourceCluster", "targetCluster");
    private static final PropertyResult DEPLOYMENT =
            PropertyResult.notNeeded("configures Kafka Connect, which kmirrord does not use");

    /**
     * Adds the flows.
     *
     * @throws io.kmirrord.cli.base.io.CliException BAD_FILE, if a mirror names a cluster that the resource does not define
     */
    void read() {
        YamlNode spec = Nodes.at(resource, "spec");
        String name = Nodes.text(resource, "metadata", "name");
        String label = name.isEmpty() ? "" : name + ": ";
        spec.children().stream()
                .filter(field -> !STRUCTURE.contains(field.key()))
                .forEach(field -> flows.settle(label + field.key(), DEPLOYMENT));
        List<YamlNode> mirrors = Nodes.at(spec, "mirrors").children();
        List<Connector> connectors = new ArrayList<>();
        for (int i = 0; i < mirrors.size(); i++) {
            connectors.addAll(connectors(spec, mirrors.get(i), label, label + "mirrors[" + i + "]."));
        }
        flows.add(connectors, true);
    }

    private List<Connector> connectors(YamlNode spec, YamlNode mirror, String resourceLabel, String label) {
        Map<String, Entry> clusters = new TreeMap<>();
        side(spec, mirror, Nodes.at(mirror, "source"), "source", resourceLabel, clusters);
        side(spec, mirror, Nodes.at(spec, "target"), "target", resourceLabel, clusters);
        List<Connector> connectors = new ArrayList<>();
        for (YamlNode field : mirror.children()) {
            Role type = CONNECTORS.get(field.key());
            if (type != null && Nodes.has(field)) {
                connectors.add(connector(type, field, mirror, label, clusters));
            } else if (!STRUCTURE.contains(field.key())
                    && PATTERNS.stream().noneMatch(pattern -> pattern.getKey().equals(field.key()))) {
                flows.settle(
                        label + field.key(), PropertyResult.noEquivalent("empty, or not a known field of a mirror"));
            }
        }
        // The source connector comes first, so that it decides the result of the fields that all connectors share.
        connectors.sort(Comparator.comparing(Connector::type));
        return connectors;
    }

    private Connector connector(Role type, YamlNode field, YamlNode mirror, String label, Map<String, Entry> clusters) {
        Map<String, Entry> config = new TreeMap<>(clusters);
        field.children().stream()
                .filter(child -> !child.key().equals("config"))
                .forEach(child -> flows.settle(label + field.key() + "." + child.key(), DEPLOYMENT));
        Nodes.entries(Nodes.at(field, "config"), label + field.key() + ".config.")
                .forEach((key, entry) -> override(config, key, entry));
        for (Map.Entry<String, String> pattern : PATTERNS) {
            if (Nodes.has(mirror, pattern.getKey())) {
                override(
                        config,
                        pattern.getValue(),
                        new Entry(label + pattern.getKey(), Nodes.text(mirror, pattern.getKey())));
            }
        }
        return new Connector(type, config);
    }

    private void override(Map<String, Entry> config, String key, Entry entry) {
        Entry weaker = config.put(key, entry);
        if (weaker != null) {
            flows.settle(weaker.label(), PropertyResult.notNeeded("overridden by " + entry.label()));
        }
    }

    private void side(
            YamlNode spec, YamlNode mirror, YamlNode inline, String side, String label, Map<String, Entry> config) {
        String alias = Nodes.text(mirror, side + "Cluster");
        YamlNode cluster = Nodes.has(inline)
                ? inline
                : Nodes.at(spec, "clusters").children().stream()
                        .filter(listed -> Nodes.text(listed, "alias").equals(alias))
                        .findFirst()
                        .orElseThrow(() -> CliError.BAD_FILE.withRemedy(
                                "define the cluster in spec.clusters, or use spec.target and spec.mirrors[].source",
                                file,
                                "the " + side + " cluster '" + alias + "' of the mirror on line " + mirror.line()
                                        + " is not defined"));
        StrimziCluster.properties(cluster, label + Nodes.text(cluster, "alias") + ".")
                .forEach((key, entry) -> config.put(side + ".cluster." + key, entry));
    }
}
