// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.cluster;

import java.nio.file.Path;
import java.util.List;

/**
 * The jars of products that run with Kafka, downloaded on first use like a {@link KafkaClassPath}. Every method throws
 * IllegalStateException if Maven cannot resolve them. Thread-safe.
 */
public final class ApplicationJars {
    private ApplicationJars() {}

    public static Path openTelemetryAgent() {
        return agent("opentelemetry-agent", "io.opentelemetry.javaagent:opentelemetry-javaagent");
    }

    public static Path jmxExporter() {
        return agent("jmx-exporter", "io.prometheus.jmx:jmx_prometheus_javaagent");
    }

    /** Returns Flink with its Kafka connector, logging to standard error. */
    public static List<Path> flink() {
        return KafkaClassPath.cached(
                "flink",
                List.of(
                        "org.slf4j:slf4j-simple:" + Versions.property("slf4j-reload4j"),
                        "org.apache.flink:flink-clients:" + Versions.property("flink"),
                        "org.apache.flink:flink-connector-base:" + Versions.property("flink"),
                        "org.apache.flink:flink-connector-kafka:" + Versions.property("flink-kafka")));
    }

    /** Returns Spark SQL with its Kafka connector, logging to standard error. */
    public static List<Path> spark() {
        return KafkaClassPath.cached(
                "spark",
                List.of(
                        "org.apache.spark:spark-sql_2.13:" + Versions.property("spark"),
                        "org.apache.spark:spark-sql-kafka-0-10_2.13:" + Versions.property("spark")));
    }

    /** Returns Spark Streaming (DStreams) with its Kafka connector, logging to standard error. */
    public static List<Path> sparkStreaming() {
        return KafkaClassPath.cached(
                "spark-streaming",
                List.of(
                        "org.apache.spark:spark-streaming_2.13:" + Versions.property("spark"),
                        "org.apache.spark:spark-streaming-kafka-0-10_2.13:" + Versions.property("spark")));
    }

    /** Returns a Connect worker with Debezium's MariaDB connector, logging to standard error. */
    public static List<Path> debezium(KafkaVersion connect) {
        return KafkaClassPath.cached(
                "debezium",
                List.of(
                        "org.slf4j:slf4j-simple:" + Versions.property("slf4j-reload4j"),
                        "org.apache.kafka:connect-runtime:" + connect,
                        "io.debezium:debezium-connector-mariadb:" + Versions.property("debezium")));
    }

    /** Returns Strimzi's OAuth plugins for brokers and clients, without the logging and JSON libraries that both already have. */
    public static List<Path> strimziOAuth() {
        String version = Versions.property("strimzi-oauth");
        return KafkaClassPath.cached(
                        "strimzi-oauth",
                        List.of("io.strimzi:kafka-oauth-server:" + version, "io.strimzi:kafka-oauth-client:" + version))
                .stream()
                .filter(jar -> !jar.getFileName().toString().matches("(slf4j|jackson)-.*"))
                .toList();
    }

    private static Path agent(String name, String artifact) {
        return KafkaClassPath.cached(name, List.of(artifact + ":" + Versions.property(name)))
                .get(0);
    }
}
