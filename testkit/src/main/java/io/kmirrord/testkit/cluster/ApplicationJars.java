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

    private static Path agent(String name, String artifact) {
        return KafkaClassPath.cached(name, List.of(artifact + ":" + Versions.property(name))).get(0);
    }
}
