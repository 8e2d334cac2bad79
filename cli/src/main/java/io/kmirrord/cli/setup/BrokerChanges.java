// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.setup;

import io.kmirrord.model.brokers.BrokerComparison;
import io.kmirrord.model.brokers.BrokerConfig;
import io.kmirrord.model.brokers.BrokerDifference;
import io.kmirrord.model.brokers.BrokerKeys;
import io.kmirrord.model.settings.Precaution;
import io.kmirrord.model.settings.Printable;
import io.kmirrord.statetopic.kafka.ClientSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The broker settings of a cluster that runs kmirrord. The file replaces only Kafka's defaults, and never has a security setting or the
 * name of a class. Every other difference is advice. Immutable.
 *
 * @param properties the lines of the file, including those of earlier runs
 * @param pending those of {@code properties} that some broker does not have yet
 * @param advice printable lines, each with the values of both clusters
 */
record BrokerChanges(Map<String, String> properties, Map<String, String> pending, List<String> advice) {
    static final String FILE = "server.properties";

    static final String AUTO_CREATE = "auto.create.topics.enable";
    private static final String AUTHORIZER = "authorizer.class.name";
    private static final String TRANSACTION_TIMEOUT = "transaction.max.timeout.ms";

    /**
     * Compares a cluster with the peer whose applications it would take over.
     *
     * @param earlier the properties in the file of the previous run
     * @param dismissed the keys that get neither a line nor advice
     */
    static BrokerChanges of(
            ClusterFacts cluster, ClusterFacts peer, Map<String, String> earlier, Dismissals dismissed) {
        Map<String, String> properties = new TreeMap<>(earlier);
        properties.keySet().removeIf(dismissed::hasKey);
        properties.entrySet().removeIf(line -> !isHarmless(cluster, line.getKey(), line.getValue()));
        properties.entrySet().removeIf(line -> exceedsBound(cluster, line, properties));
        List<String> advice = new ArrayList<>();
        earlier.keySet().stream()
                .filter(key -> !properties.containsKey(key) && isCompared(key) && !dismissed.hasKey(key))
                .forEach(key -> advice.add(Printable.line(key) + " is in an earlier " + FILE
                        + ", but setup leaves that key to you. If that line was appended, check that it replaced no value of "
                        + cluster.name() + "'s own"));
        if (isDefault(cluster, AUTO_CREATE) && !dismissed.hasKey(AUTO_CREATE)) {
            properties.put(AUTO_CREATE, "false");
        }
        advice.addAll(requirements(cluster, peer, properties, dismissed));
        if (!cluster.brokers().configs().isEmpty()
                && BrokerComparison.isReported(peer.brokers().configs())) {
            compare(cluster, peer, properties, advice, dismissed);
        } else if (!dismissed.has(Precaution.BROKER_SETTINGS)) {
            advice.add("compare the broker settings with those of " + peer.name()
                    + " by hand, because a cluster withholds them");
        }
        Map<String, String> pending = new TreeMap<>(properties);
        pending.keySet().removeIf(key -> configs(cluster, key).allMatch(BrokerConfig::isSet));
        return new BrokerChanges(properties, pending, advice);
    }

    /** Returns whether a line is one that setup writes, and overrides no other value that a broker sets. */
    private static boolean isHarmless(ClusterFacts cluster, String key, String value) {
        return (key.equals(AUTO_CREATE) || BrokerKeys.isTunable(key))
                && configs(cluster, key)
                        .allMatch(config -> !config.isSet() || config.value().equals(value.strip()));
    }

    /** A broker does not start with a value above its maximum. */
    private static boolean exceedsBound(
            ClusterFacts cluster, Map.Entry<String, String> line, Map<String, String> properties) {
        return BrokerKeys.boundOf(line.getKey()).stream()
                .flatMap(bound -> configs(cluster, bound).map(config -> properties.getOrDefault(bound, config.value())))
                .anyMatch(bound -> isLess(bound.strip(), line.getValue().strip()));
    }

    /** The file can also have lines that the operator has added. */
    private static boolean isCompared(String key) {
        return BrokerKeys.ofConfig(key)
                .map(kind -> kind == BrokerKeys.Kind.COMPARED)
                .orElse(true);
    }

    /** Returns the advice on what kmirrord itself needs. */
    private static List<String> requirements(
            ClusterFacts cluster, ClusterFacts peer, Map<String, String> properties, Dismissals dismissed) {
        List<String> advice = new ArrayList<>();
        if (!properties.containsKey(AUTO_CREATE)
                && !dismissed.hasKey(AUTO_CREATE)
                && (cluster.brokers().configs().isEmpty()
                        || configs(cluster, AUTO_CREATE)
                                .anyMatch(config -> !config.value().equalsIgnoreCase("false")))) {
            advice.add(both(AUTO_CREATE, cluster, peer)
                    + "; set it to false, or dismiss the item auto-create if clients rely on it");
        }
        if (configs(cluster, TRANSACTION_TIMEOUT)
                .anyMatch(config ->
                        isLess(config.value(), Integer.toString(ClientSettings.MAX_TRANSACTION_TIMEOUT_MS)))) {
            advice.add(both(TRANSACTION_TIMEOUT, cluster, peer) + "; the daemons need at least "
                    + ClientSettings.MAX_TRANSACTION_TIMEOUT_MS);
        }
        if (peer.acls().filter(acls -> !acls.isEmpty()).isPresent()
                && cluster.acls().isEmpty()
                && !dismissed.hasKey(AUTHORIZER)
                && !dismissed.has(Precaution.ACLS)) {
            advice.add(both(AUTHORIZER, cluster, peer)
                    + ", which has ACLs. An authorizer rejects every broker and client without permissions, so plan"
                    + " those before you set one; then run setup again for the grants");
        }
        return advice;
    }

    private static void compare(
            ClusterFacts cluster,
            ClusterFacts peer,
            Map<String, String> properties,
            List<String> advice,
            Dismissals dismissed) {
        BrokerComparison comparison = BrokerComparison.of(
                peer.brokers().configs(),
                cluster.brokers().configs(),
                cluster.brokers().features(),
                peer.brokers().used(),
                Set.of());
        List<BrokerDifference> differences = comparison.differences();
        // A dismissed maximum stays as it is, so the keys that it bounds must not be raised either.
        Set<String> manual = differences.stream()
                .filter(one -> one.change() != BrokerDifference.Change.FILE
                        || dismissed.hasKey(one.key())
                        || !BrokerKeys.isTunable(one.property())
                        || !(isDefault(cluster, one.property()) || one.wanted().equals(properties.get(one.property()))))
                .map(BrokerDifference::property)
                .collect(Collectors.toSet());
        for (BrokerDifference difference : differences) {
            if (dismissed.hasKey(difference.key())) {
                continue;
            }
            if (manual.contains(difference.property())
                    || BrokerKeys.boundOf(difference.key())
                            .filter(manual::contains)
                            .isPresent()
                    || !isCommon(cluster, difference, differences)) {
                advice.add(difference.explained(peer.name()));
            } else {
                properties.put(difference.property(), difference.wanted());
            }
        }
        comparison.notChecked().stream()
                .filter(key -> !dismissed.hasKey(key))
                .forEach(key -> advice.add("compare " + Printable.line(key) + " with " + peer.name()
                        + " by hand, because Kafka hides its value"));
    }

    /** Defaults differ between Kafka versions, so a value that only some brokers need could lower the limit of the others. */
    private static boolean isCommon(ClusterFacts cluster, BrokerDifference difference, List<BrokerDifference> all) {
        long applied = configs(cluster, difference.property())
                .filter(BrokerConfig::isSet)
                .count();
        int lacking = all.stream()
                .filter(other -> other.property().equals(difference.property())
                        && other.wanted().equals(difference.wanted()))
                .mapToInt(other -> other.brokers().size())
                .sum();
        return applied + lacking == cluster.brokers().configs().size();
    }

    private static boolean isLess(String one, String other) {
        return Stream.of(one, other).allMatch(value -> value.matches("[0-9]{1,18}"))
                && Long.parseLong(one) < Long.parseLong(other);
    }

    /** Returns whether the brokers are known to leave a key at its default, in their files and in their dynamic configs. */
    private static boolean isDefault(ClusterFacts cluster, String key) {
        return !cluster.brokers().configs().isEmpty() && configs(cluster, key).noneMatch(BrokerConfig::isSet);
    }

    private static Stream<BrokerConfig> configs(ClusterFacts cluster, String key) {
        return cluster.brokers().configs().values().stream().flatMap(configs -> Stream.ofNullable(configs.get(key)));
    }

    private static String both(String key, ClusterFacts cluster, ClusterFacts peer) {
        return key + " is " + values(cluster, key) + " on " + cluster.name() + ", and " + values(peer, key) + " on "
                + peer.name();
    }

    private static String values(ClusterFacts cluster, String key) {
        String values = configs(cluster, key)
                .map(config -> config.value().isEmpty() ? "not set" : Printable.shortLine(config.value()))
                .distinct()
                .sorted()
                .collect(Collectors.joining(" or "));
        return values.isEmpty() ? "unknown" : values;
    }

    /** Returns lines to append to a broker's file. The first is empty, because that file may lack its last line break. */
    String text() {
        return "\n# Settings that `mirrorctl check` would request, and that the brokers had left at their defaults.\n"
                + (properties.containsKey(AUTO_CREATE)
                        ? "# Omit " + AUTO_CREATE + " if clients rely on it, and dismiss the item auto-create.\n"
                        : "")
                + PropertyText.of("", properties);
    }
}
