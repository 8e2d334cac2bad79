// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.link;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;

/** The Kafka minor versions that have an adapter. */
public enum Adapter {
    LINE_4_1("4.1"),
    LINE_4_2("4.2"),
    LINE_4_3("4.3"),
    LINE_4_4("4.4");

    /** System property that names the Kafka minor version of a vendor build with its own version numbers, or {@code off} for none. */
    public static final String PROPERTY = "kmirrord.bridge.adapter";

    private static final String VERSION_RESOURCE = "kafka/kafka-version.properties";

    private final String line;
    private final String suffix;

    Adapter(String line) {
        this.line = line;
        this.suffix = line.replace(".", "");
    }

    /** Returns the Kafka minor version, such as {@code 4.4}. */
    public String line() {
        return line;
    }

    /** Returns the class that implements {@code io.kmirrord.bridge.kafka.BrokerLine} for this Kafka version. */
    public String className() {
        return "io.kmirrord.bridge.kafka.line" + suffix + ".Line" + suffix;
    }

    /** Returns true if one of the bridge's class files belongs to the adapter of another Kafka version. */
    boolean isForeign(String internalName) {
        String lines = "io/kmirrord/bridge/kafka/line";
        return internalName.startsWith(lines) && !internalName.startsWith(lines + suffix + "/");
    }

    /** Returns the adapter of a broker version such as {@code 4.4.0} or {@code 4.4.1-vendor}. */
    public static Optional<Adapter> ofVersion(String version) {
        return Arrays.stream(values())
                .filter(a -> version.equals(a.line) || version.startsWith(a.line + "."))
                .findFirst();
    }

    /** Returns the Kafka versions that have an adapter, for messages. */
    public static String known() {
        return Arrays.stream(values()).map(Adapter::line).collect(Collectors.joining(", "));
    }

    /** Returns the broker version that the jars name, or {@code unknown}. */
    public static String versionOf(ClassBytes jars) throws IOException {
        byte[] bytes = jars.read(VERSION_RESOURCE);
        if (bytes == null) {
            return "unknown";
        }
        Properties properties = new Properties();
        properties.load(new ByteArrayInputStream(bytes));
        return properties.getProperty("version", "unknown").trim();
    }
}
