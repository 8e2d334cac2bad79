// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mm2;

import io.kmirrord.cli.mm2.Mm2Properties.Flow;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Explains why a property of MirrorMaker 2 was not converted. Immutable.
 *
 * @param target the cluster for which mirrors are created
 * @param flows the flows that lead to it
 */
record UnconvertedProperties(String target, List<Flow> flows, List<String> clusters) {
    private static final PropertyResult OFFSETS =
            PropertyResult.notNeeded("offsets are preserved, so no translation is needed");
    private static final PropertyResult CONNECT =
            PropertyResult.notNeeded("configures Kafka Connect, which kmirrord does not use");
    private static final PropertyResult BY_DAEMONS =
            PropertyResult.notNeeded("the daemons configure their own clients");
    private static final PropertyResult UNUSED =
            PropertyResult.notNeeded("the source profile does not use it with this protocol, mechanism or store");
    private static final PropertyResult CLASSES = PropertyResult.noEquivalent("custom classes are not loaded");
    private static final PropertyResult BATCHES =
            PropertyResult.noEquivalent("batches are replicated unchanged, with their compression and transactions");
    private static final PropertyResult LAG =
            PropertyResult.notNeeded("the daemons measure replication lag: mirrorctl list, docs/operate/health.md");

    /** Rules by key; a trailing asterisk matches the rest of the key. The first match applies. */
    private static final Map<String, PropertyResult> RULES = new LinkedHashMap<>();

    static {
        var rules = RULES;
        rules.put("emit.heartbeats*", LAG);
        rules.put("heartbeats.*", LAG);
        rules.put("metric*", LAG);
        rules.put("emit.checkpoints*", OFFSETS);
        rules.put("checkpoints.*", OFFSETS);
        rules.put("emit.offset-syncs*", OFFSETS);
        rules.put("offset-syncs.*", OFFSETS);
        rules.put("offset.lag.max", OFFSETS);
        rules.put(
                "replication.policy*", PropertyResult.notNeeded("only the class and the separator affect topic names"));
        rules.put(
                "refresh.topics.interval.seconds",
                PropertyResult.notNeeded("discovery.interval.ms of the daemons, docs/reference/settings.md"));
        rules.put("refresh.groups*", PropertyResult.notNeeded("each group sync discovers new groups"));
        rules.put(
                "use.defaults.from",
                PropertyResult.noEquivalent("a config that the source does not set is unchanged on the destination"));
        for (var old : List.of("topics.blacklist", "groups.blacklist", "config.properties.blacklist")) {
            rules.put(old, PropertyResult.notNeeded("the property with the newer name overrides it"));
        }
        rules.put("topic.filter.class", CLASSES);
        rules.put("group.filter.class", CLASSES);
        rules.put("config.property.filter.class", CLASSES);
        rules.put("forwarding.admin.class", CLASSES);
        rules.put("transforms*", PropertyResult.noEquivalent("records are replicated byte for byte"));
        rules.put("predicates*", PropertyResult.noEquivalent("records are replicated byte for byte"));
        rules.put("config.providers*", PropertyResult.notNeeded("source profiles name files with passwords"));
        rules.put("exactly.once.*", PropertyResult.notNeeded("each record is replicated once, at its source offset"));
        rules.put("transaction.boundary*", CONNECT);
        rules.put("consumer.isolation.level", BATCHES);
        rules.put(
                "consumer.auto.offset.reset",
                PropertyResult.noEquivalent("replication starts at the log start offset; see mirrorctl start --from"));
        rules.put("producer.compression.type", BATCHES);
        rules.put(
                "producer.*",
                PropertyResult.notNeeded("nothing is produced: the daemons write through the storage bridge"));
        rules.put("consumer.*", BY_DAEMONS);
        rules.put("admin.*", BY_DAEMONS);
        rules.put("ssl.engine.factory.class", CLASSES);
        rules.put("sasl.login.class", CLASSES);
        rules.put("sasl.client.callback.handler.class", CLASSES);
        rules.put("sasl.login.callback.handler.class", CLASSES);
        rules.put(
                "sasl.oauthbearer.assertion.*",
                PropertyResult.noEquivalent("tokens come from client credentials or from a file"));
        rules.put(
                "sasl.oauthbearer.strimzi.*",
                PropertyResult.noEquivalent("see docs/reference/settings.md for the OAuth settings"));
        rules.put("ssl.*", UNUSED);
        rules.put("sasl.*", UNUSED);
        rules.put("client.*", BY_DAEMONS);
        for (var connect : List.of(
                "name",
                "enabled",
                "connector.*",
                "tasks.*",
                "task.*",
                "key.converter*",
                "value.converter*",
                "header.converter*",
                "errors.*",
                "config.action.reload",
                "config.storage.*",
                "status.storage.*",
                "offset.storage.*",
                "offset.flush.*",
                "group.id",
                "worker.*",
                "access.control.*",
                "response.*",
                "rest.*",
                "listeners*",
                "plugin.*",
                "topic.creation.*",
                "offsets.storage.topic",
                "dedicated.mode.*",
                "internal.*",
                "scheduled.rebalance.max.delay.ms",
                "session.timeout.ms",
                "heartbeat.interval.ms",
                "rebalance.timeout.ms",
                "source.cluster.alias",
                "target.cluster.alias")) {
            rules.put(connect, CONNECT);
        }
        for (var elsewhere : List.of(
                "bootstrap.servers",
                "security.protocol",
                "clusters",
                "topics*",
                "groups*",
                "sync.*",
                "replication.factor",
                "config.properties.exclude")) {
            rules.put(elsewhere, PropertyResult.notNeeded("MirrorMaker 2 also ignores it with this prefix"));
        }
    }

    PropertyResult of(String key, String value) {
        for (var source : clusters) {
            for (var other : clusters) {
                var flow = new Flow(source, other);
                if (key.startsWith(flow.prefix())) {
                    return ofFlow(flow, key.substring(flow.prefix().length()), value);
                }
            }
        }
        return clusters.stream()
                .filter(cluster -> key.startsWith(cluster + "."))
                .findFirst()
                .map(cluster -> ofCluster(cluster, key.substring(cluster.length() + 1), value))
                .orElseGet(() -> ofRest(key, value));
    }

    private PropertyResult ofFlow(Flow flow, String key, String value) {
        if (!flow.target().equals(target)) {
            return PropertyResult.notNeeded("the flow does not replicate to " + target);
        }
        if (!flows.contains(flow)) {
            return PropertyResult.notNeeded("the flow is not enabled");
        }
        if (key.matches("(target\\.|producer\\.).*")
                && isConnection(withoutSide(key).replace("producer.override.", ""))) {
            return ofCluster(target, "bootstrap.servers", value);
        }
        return ofRest(withoutSide(key), value);
    }

    private PropertyResult ofCluster(String cluster, String key, String value) {
        if (cluster.equals(target) && isConnection(key)) {
            return PropertyResult.notNeeded(
                    "connection to " + target
                            + ": --bootstrap-server and --command-config of mirrorctl, docs/reference/settings.md for the daemons");
        }
        return flows.stream().anyMatch(flow -> flow.source().equals(cluster)) || cluster.equals(target)
                ? ofRest(key, value)
                : PropertyResult.notNeeded("nothing is replicated from " + cluster + " to " + target);
    }

    private static boolean isConnection(String key) {
        return key.matches("((consumer|producer|admin)\\.)?(bootstrap\\.servers|security\\.protocol|(ssl|sasl)\\..*)");
    }

    /** A flow may set properties of the clients of both of its sides. */
    private static String withoutSide(String key) {
        return key.replaceFirst("^(source|target)\\.(cluster\\.(?!alias$)|(?=consumer\\.|producer\\.|admin\\.))", "");
    }

    private static PropertyResult ofRest(String key, String value) {
        var special = ofValue(key, value);
        return special.orElseGet(() -> RULES.entrySet().stream()
                .filter(rule -> fits(rule.getKey(), key))
                .findFirst()
                .map(Map.Entry::getValue)
                .orElseGet(() -> PropertyResult.noEquivalent("not a known MirrorMaker 2 property")));
    }

    private static boolean fits(String rule, String key) {
        return rule.endsWith("*") ? key.startsWith(rule.substring(0, rule.length() - 1)) : rule.equals(key);
    }

    /** Properties whose value decides whether anything is missing. */
    private static Optional<PropertyResult> ofValue(String key, String value) {
        var on = Mm2Properties.flag(value).orElse(false);
        return switch (key) {
            case "refresh.topics.enabled" ->
                Optional.of(
                        on
                                ? PropertyResult.notNeeded("new topics that match a started pattern always start")
                                : PropertyResult.noEquivalent(
                                        "new topics that match a started pattern always start: list topic names instead of patterns"));
            case "sync.topic.configs.enabled" ->
                Optional.of(
                        on
                                ? PropertyResult.notNeeded("topic configs always follow the source")
                                : PropertyResult.noEquivalent(
                                        "topic configs always follow the source; topic.properties.exclude and"
                                                + " topic.config.KEY of a mirror define exceptions"));
            case "ssl.endpoint.identification.algorithm" ->
                Optional.of(
                        value.isEmpty()
                                ? PropertyResult.noEquivalent("broker host names are always verified")
                                : PropertyResult.notNeeded("broker host names are always verified"));
            default -> Optional.empty();
        };
    }
}
