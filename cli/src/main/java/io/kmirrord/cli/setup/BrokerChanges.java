// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.setup;

import io.kmirrord.statemachine.brokers.BrokerComparison;
import io.kmirrord.statemachine.brokers.BrokerConfig;
import io.kmirrord.statemachine.brokers.BrokerDifference;
import io.kmirrord.statemachine.settings.Printable;
import io.kmirrord.statetopic.kafka.ClientSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The broker settings that the readiness report would request of a cluster that runs kmirrord. Immutable.
 *
 * @param properties to set in the {@code server.properties} of all its brokers
 * @param manual the other changes, each a printable line
 */
record BrokerChanges(Map<String, String> properties, List<String> manual) {
    static final String FILE = "server.properties";

    private static final String AUTO_CREATE = "auto.create.topics.enable";
    private static final String TRANSACTION_TIMEOUT = "transaction.max.timeout.ms";

    /** Compares a cluster with the peer whose applications it would take over. */
    static BrokerChanges of(ClusterFacts cluster, ClusterFacts peer) {
        Map<String, String> properties = new TreeMap<>();
        List<String> manual = new ArrayList<>();
        ClusterFacts.BrokerFacts own = cluster.brokers();
        if (own.configs().isEmpty()
                || values(cluster, AUTO_CREATE).anyMatch(value -> !value.equalsIgnoreCase("false"))) {
            properties.put(AUTO_CREATE, "false");
        }
        if (peer.acls().filter(acls -> !acls.isEmpty()).isPresent()
                && cluster.acls().isEmpty()) {
            manual.add("set authorizer.class.name, because " + peer.name()
                    + " has ACLs; then run setup again for the grants");
        }
        if (own.configs().isEmpty()
                || !BrokerComparison.isReported(peer.brokers().configs())) {
            manual.add("compare the broker settings with those of " + peer.name()
                    + " by hand, because a cluster withholds them");
        } else {
            BrokerComparison comparison = BrokerComparison.of(
                    peer.brokers().configs(),
                    own.configs(),
                    own.features(),
                    peer.brokers().used(),
                    Set.of());
            for (BrokerDifference difference : comparison.differences()) {
                if (isCommon(difference, comparison, own.configs().size())) {
                    properties.put(difference.property(), difference.wanted());
                } else {
                    difference.steps().forEach(step -> manual.add(step.text()));
                }
            }
            comparison
                    .notChecked()
                    .forEach(key -> manual.add("compare " + Printable.line(key) + " with " + peer.name()
                            + " by hand, because Kafka hides its value"));
        }
        if (values(cluster, TRANSACTION_TIMEOUT).anyMatch(BrokerChanges::isTooShort)
                && isTooShort(properties.getOrDefault(TRANSACTION_TIMEOUT, "0"))) {
            properties.put(TRANSACTION_TIMEOUT, Integer.toString(ClientSettings.MAX_TRANSACTION_TIMEOUT_MS));
        }
        return new BrokerChanges(properties, manual);
    }

    /** A value that only some brokers need could lower the limit of the others. */
    private static boolean isCommon(BrokerDifference difference, BrokerComparison all, int brokers) {
        return difference.change() == BrokerDifference.Change.FILE
                && !difference.wanted().isEmpty()
                && all.differences().stream()
                                .filter(other -> other.change() == difference.change()
                                        && other.property().equals(difference.property())
                                        && other.wanted().equals(difference.wanted()))
                                .mapToInt(other -> other.brokers().size())
                                .sum()
                        == brokers;
    }

    private static boolean isTooShort(String timeoutMs) {
        return timeoutMs.matches("[0-9]{1,9}")
                && Integer.parseInt(timeoutMs) < ClientSettings.MAX_TRANSACTION_TIMEOUT_MS;
    }

    private static Stream<String> values(ClusterFacts cluster, String key) {
        return cluster.brokers().configs().values().stream()
                .flatMap(configs -> Stream.ofNullable(configs.get(key)))
                .map(BrokerConfig::value);
    }

    /** Returns lines to append to a broker's file. The first is empty, because that file may lack its last line break. */
    String text() {
        return "\n# Settings that `mirrorctl check` would request. A later line overrides an earlier one.\n"
                + (properties.containsKey(AUTO_CREATE)
                        ? "# Omit " + AUTO_CREATE + " if clients rely on it, and dismiss the item auto-create.\n"
                        : "")
                + PropertyText.of("", properties);
    }
}
