// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mm2;

import io.kmirrord.cli.mm2.Mm2Properties.Flow;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Says why a property of MirrorMaker 2 was not taken over. Immutable.
 *
 * @param target the cluster that mirrors are made for
 * @param flows those that lead to it
 */
record UnconvertedProperties(String target, List<Flow> flows, List<String> clusters) {
    private static final PropertyResult OFFSETS =
            PropertyResult.notNeeded("offsets are those of the source, so nothing has to be translated");
    private static final PropertyResult CONNECT =
            PropertyResult.notNeeded("it is for Kafka Connect, which has no part here");
    private static final PropertyResult BY_DAEMONS = PropertyResult.notNeeded("the daemons choose it");
    private static final PropertyResult CLASSES = PropertyResult.noEquivalent("no classes are loaded");
    private static final PropertyResult BATCHES =
            PropertyResult.noEquivalent("batches are copied as they are: compressed, with their transactions");
    private static final PropertyResult LAG =
            PropertyResult.notNeeded("daemons measure the lag themselves: mirrorctl list, docs/metrics.md");

    /** By key; an asterisk at the end stands for the rest of the key. The first one that fits holds. */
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
                "replication.policy*", PropertyResult.notNeeded("topics have the names that they have at the source"));
        rules.put(
                "refresh.topics.interval.seconds",
                PropertyResult.notNeeded("discovery.interval.ms of the daemons, docs/daemon.md"));
        rules.put("refresh.groups*", PropertyResult.notNeeded("each sync of groups looks for new ones"));
        rules.put(
                "use.defaults.from",
                PropertyResult.noEquivalent("a config that the source does not set stays as it is here"));
        for (var old : List.of("topics.blacklist", "groups.blacklist", "config.properties.blacklist")) {
            rules.put(old, PropertyResult.notNeeded("the list of the newer name, which is there too, is stronger"));
        }
        rules.put("topic.filter.class", CLASSES);
        rules.put("group.filter.class", CLASSES);
        rules.put("config.property.filter.class", CLASSES);
        rules.put("forwarding.admin.class", CLASSES);
        rules.put("transforms*", PropertyResult.noEquivalent("records are copied byte for byte"));
        rules.put("predicates*", PropertyResult.noEquivalent("records are copied byte for byte"));
        rules.put("config.providers*", PropertyResult.notNeeded("source profiles name files with passwords"));
        rules.put(
                "exactly.once.*",
                PropertyResult.notNeeded("a record is copied once, to the offset that it has at the source"));
        rules.put("transaction.boundary*", CONNECT);
        rules.put("consumer.isolation.level", BATCHES);
        rules.put(
                "consumer.auto.offset.reset",
                PropertyResult.noEquivalent("a copy begins where the log of the source begins"));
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
        rules.put("ssl.*", BY_DAEMONS);
        rules.put("sasl.*", BY_DAEMONS);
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
            rules.put(elsewhere, PropertyResult.notNeeded("MirrorMaker 2 does not read it in this place either"));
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
            return PropertyResult.notNeeded("it is not for " + target);
        }
        if (!flows.contains(flow)) {
            return PropertyResult.notNeeded("the flow is not enabled");
        }
        return ofRest(withoutSide(key), value);
    }

    private PropertyResult ofCluster(String cluster, String key, String value) {
        if (cluster.equals(target) && isConnection(key)) {
            return PropertyResult.notNeeded("connection to " + target
                    + ": --bootstrap-server and --command-config of mirrorctl, docs/daemon.md for the daemons");
        }
        return flows.stream().anyMatch(flow -> flow.source().equals(cluster)) || cluster.equals(target)
                ? ofRest(key, value)
                : PropertyResult.notNeeded("nothing is copied from " + cluster + " to " + target);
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
                .orElseGet(() -> PropertyResult.noEquivalent("it is not known here as a property of MirrorMaker 2")));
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
                                        "new topics that match a started pattern always start: name topics instead of patterns"));
            case "sync.topic.configs.enabled" ->
                Optional.of(
                        on
                                ? PropertyResult.notNeeded("topic configs always follow the source")
                                : PropertyResult.noEquivalent(
                                        "topic configs always follow the source; topic.properties.exclude and"
                                                + " topic.config.KEY of a mirror except some"));
            case "ssl.endpoint.identification.algorithm" ->
                Optional.of(
                        value.isEmpty()
                                ? PropertyResult.noEquivalent("the certificate of a broker must name the broker")
                                : PropertyResult.notNeeded("the certificate of a broker must always name the broker"));
            default -> Optional.empty();
        };
    }
}
