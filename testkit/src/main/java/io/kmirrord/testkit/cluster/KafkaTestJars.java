// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.cluster;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The tests that Apache Kafka publishes, downloaded on first use like a {@link KafkaClassPath}. Thread-safe. */
public final class KafkaTestJars {
    private static final List<String> TESTED_MODULES = List.of(
            "kafka_2.13",
            "kafka-clients",
            "kafka-storage",
            "kafka-storage-api",
            "kafka-server",
            "kafka-server-common",
            "kafka-metadata",
            "kafka-raft",
            "kafka-group-coordinator",
            "kafka-share-coordinator",
            "kafka-coordinator-common");
    private static final List<String> FIXTURES =
            List.of("kafka-test-common-runtime", "kafka-test-common-internal-api", "kafka-test-common-util");

    private KafkaTestJars() {}

    /**
     * Returns a broker with its tests, JUnit and Mockito.
     *
     * @throws IllegalStateException if Maven cannot resolve them
     */
    public static List<Path> classPath() {
        KafkaVersion version = KafkaVersion.parse(Versions.property("kafka-tests"));
        List<String> coordinates = new ArrayList<>(KafkaClassPath.brokerCoordinates(version));
        // JUnit 6 quotes the arguments in display names, which Kafka's tests parse. The fixtures supply the launcher.
        coordinates.add("org.junit.jupiter:junit-jupiter:" + Versions.property("kafka-junit"));
        coordinates.add("org.mockito:mockito-junit-jupiter:" + Versions.property("mockito"));
        TESTED_MODULES.forEach(module -> coordinates.add("org.apache.kafka:" + module + ":jar:test:" + version));
        FIXTURES.forEach(module -> coordinates.add("org.apache.kafka:" + module + ":" + version));
        return KafkaClassPath.cached("kafka-tests-" + version, coordinates);
    }
}
