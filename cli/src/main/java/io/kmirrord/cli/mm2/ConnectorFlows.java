// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mm2;

import io.kmirrord.cli.mm2.Connector.Entry;
import io.kmirrord.cli.mm2.Connector.Role;
import io.kmirrord.cli.mm2.Mm2Properties.Flow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Turns each source connector, with the checkpoint connector of the same clusters, into one flow. For one file. */
final class ConnectorFlows {
    /** Keys that only the checkpoint connector reads. */
    private static final Pattern OF_GROUPS = Pattern.compile(
            "groups(\\..*)?|group\\.filter\\.class|(sync\\.group\\.offsets|emit\\.checkpoints|refresh\\.groups)\\..*");

    private final Map<String, String> values = new TreeMap<>();
    private final Map<String, String> labels = new HashMap<>();
    private final Map<String, PropertyResult> settled = new TreeMap<>();
    private final Map<String, String> aliases = new HashMap<>();
    private final Map<String, List<String>> notes = new HashMap<>();
    private final Set<String> clusters = new LinkedHashSet<>();
    private final String file;

    /** @param file its name, for messages */
    ConnectorFlows(String file) {
        this.file = file;
    }

    /** Records a place of the file that belongs to no connector. */
    void settle(String label, PropertyResult result) {
        settled.put(label, result);
    }

    /**
     * Adds connectors that run together.
     *
     * @param complete whether a checkpoint connector that is not among them does not exist
     */
    void add(List<Connector> connectors, boolean complete) {
        for (Connector connector : connectors) {
            PropertyResult unused = unused(connector, connectors);
            connector
                    .config()
                    .forEach((key, entry) -> settled.putIfAbsent(
                            entry.label(),
                            connector.type() == Role.SOURCE && connector.enabled()
                                    ? PropertyResult.notNeeded("only the checkpoint connector reads it")
                                    : unused));
            if (connector.type() == Role.SOURCE && connector.enabled()) {
                flow(connector, partners(connector, Role.CHECKPOINT, connectors), complete);
            }
        }
    }

    private static List<Connector> partners(Connector connector, Role type, List<Connector> connectors) {
        return connectors.stream()
                .filter(other -> other.type() == type && other.enabled() && other.isBetweenTheClustersOf(connector))
                .toList();
    }

    private static PropertyResult unused(Connector connector, List<Connector> connectors) {
        if (!connector.enabled()) {
            return PropertyResult.notNeeded("the connector is not enabled");
        } else if (connector.type() == Role.HEARTBEAT) {
            return PropertyResult.notNeeded("the daemons measure replication lag without heartbeats");
        }
        return partners(connector, Role.SOURCE, connectors).isEmpty()
                ? PropertyResult.noEquivalent("the file has no source connector for the same clusters")
                : PropertyResult.notNeeded("only the group settings of a checkpoint connector are converted");
    }

    private void flow(Connector source, List<Connector> checkpoints, boolean complete) {
        Flow flow = free(source);
        values.put(flow.prefix() + "enabled", "true");
        source.config().forEach((key, entry) -> {
            if (key.equals(Connector.SOURCE_ALIAS) || key.equals(Connector.TARGET_ALIAS)) {
                settled.put(entry.label(), PropertyResult.takenOver(Mm2Properties.NAMES));
            } else if (!OF_GROUPS.matcher(key).matches()) {
                put(flow, key, entry);
            }
        });
        if (checkpoints.isEmpty()) {
            withoutCheckpoints(flow, complete);
            return;
        }
        checkpoints.get(0).config().forEach((key, entry) -> {
            if (OF_GROUPS.matcher(key).matches()) {
                put(flow, key, entry);
            }
        });
        for (Connector further : checkpoints.subList(1, checkpoints.size())) {
            further.config()
                    .forEach((key, entry) -> settled.put(
                            entry.label(),
                            PropertyResult.noEquivalent(
                                    "only the first checkpoint connector is converted: add these groups to"
                                            + " groups.include")));
        }
    }

    private void withoutCheckpoints(Flow flow, boolean complete) {
        if (complete) {
            values.put(flow.prefix() + "emit.checkpoints.enabled", "false");
        }
        note(
                flow,
                complete
                        ? "Mirror " + flow.name()
                                + " has no checkpoint connector, so groups.exclude is .* and no consumer"
                                + " group offsets are synced. Remove groups.exclude to sync them for a failover."
                        : "The file has no MirrorCheckpointConnector for mirror " + flow.name()
                                + ", so the offsets of all"
                                + " consumer groups outside groups.exclude are synced. To convert the group filters, append"
                                + " that connector to the file.");
    }

    /** Connectors may share an alias, and an alias may be empty; each flow needs a name of its own. */
    private Flow free(Connector connector) {
        Secrets.rejectJoined(file, Connector.SOURCE_ALIAS, connector.source());
        Secrets.rejectJoined(file, Connector.TARGET_ALIAS, connector.target());
        String target = connector.target().isEmpty() ? "target" : Flow.safe(connector.target());
        String base = connector.source().isEmpty() ? "source" : Flow.safe(connector.source());
        Flow flow = new Flow(base, target);
        for (int i = 2; flow.source().equals(target) || values.containsKey(flow.prefix() + "enabled"); i++) {
            flow = new Flow(base + "-" + i, target);
        }
        if (!flow.source().equals(connector.source())) {
            note(
                    flow,
                    "The name of mirror " + flow.name()
                            + " was chosen by the conversion, because the source's alias is empty,"
                            + " is used twice or is not a valid name.");
        }
        aliases.put(flow.source(), connector.source());
        clusters.add(flow.source());
        clusters.add(target);
        return flow;
    }

    private void put(Flow flow, String key, Entry entry) {
        values.put(flow.prefix() + key, entry.value());
        labels.put(flow.prefix() + key, entry.label());
    }

    private void note(Flow flow, String text) {
        notes.computeIfAbsent(flow.target(), target -> new ArrayList<>()).add(text);
    }

    Mm2Input input() {
        values.put("clusters", String.join(",", clusters));
        return new Mm2Input(values, labels, settled, aliases, notes);
    }
}
