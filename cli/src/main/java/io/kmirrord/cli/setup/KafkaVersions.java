// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.setup;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

/**
 * The Kafka versions of a cluster, as levels of the feature {@code metadata.version}; Kafka reports no release number. Immutable.
 *
 * @param finalized 0 in ZooKeeper mode
 * @param supported the highest level of each running broker, by id; 0 in ZooKeeper mode
 */
record KafkaVersions(int finalized, Map<Integer, Integer> supported) {
    static final String FEATURE = "metadata.version";

    private static final int FIRST_OF_4_0 = 22;
    private static final int LAST_OF_4_1 = 27;
    private static final int LAST_OF_4_4 = 33;

    /** Returns why the cluster cannot run the storage bridge; empty if no reason is known. */
    Optional<String> obstacle() {
        List<Integer> older = brokers(level -> level < LAST_OF_4_1);
        if (finalized == 0) {
            return Optional.of("it is not an Apache Kafka cluster in KRaft mode");
        } else if (!older.isEmpty()) {
            return Optional.of("Kafka is older than 4.1 on " + named(older));
        } else if (finalized < FIRST_OF_4_0) {
            return Optional.of("its " + FEATURE + " is below 4.0; `kafka-features.sh upgrade` raises it");
        }
        return finalized > LAST_OF_4_4 ? Optional.of("its " + FEATURE + " is above 4.4") : Optional.empty();
    }

    /** Returns the brokers that are newer than 4.4, or that enable unstable features. Only their jars can tell which. */
    List<Integer> newer() {
        return brokers(level -> level > LAST_OF_4_4);
    }

    boolean hasGroupConfigs() {
        return brokers(level -> level < FIRST_OF_4_0).isEmpty();
    }

    private List<Integer> brokers(IntPredicate level) {
        return supported.keySet().stream()
                .filter(broker -> level.test(supported.getOrDefault(broker, 0)))
                .sorted()
                .toList();
    }

    /** Returns a phrase, such as {@code brokers 1, 2}. */
    static String named(Collection<Integer> brokers) {
        return (brokers.size() == 1 ? "broker " : "brokers ")
                + brokers.stream().sorted().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
