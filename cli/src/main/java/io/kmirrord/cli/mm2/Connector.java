// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mm2;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One connector of MirrorMaker 2 on Kafka Connect. Immutable.
 *
 * @param config by the keys of Kafka Connect
 */
record Connector(Role type, Map<String, Entry> config) {
    static final String SOURCE_ALIAS = "source.cluster.alias";
    static final String TARGET_ALIAS = "target.cluster.alias";

    /** The connectors of MirrorMaker 2. */
    enum Role {
        SOURCE("MirrorSource"),
        CHECKPOINT("MirrorCheckpoint"),
        HEARTBEAT("MirrorHeartbeat");

        private final String alias;

        Role(String alias) {
            this.alias = alias;
        }

        /** Kafka Connect accepts the class name with or without its package and its suffix. */
        static Optional<Role> of(String connectorClass) {
            String name = connectorClass
                    .substring(connectorClass.lastIndexOf('.') + 1)
                    .trim();
            return Stream.of(values())
                    .filter(type -> name.equals(type.alias) || name.equals(type.alias + "Connector"))
                    .findFirst();
        }
    }

    /**
     * A value.
     *
     * @param label the name of its place in the operator's file
     */
    record Entry(String label, String value) {}

    Connector {
        config = Map.copyOf(config);
    }

    String source() {
        return value(SOURCE_ALIAS, "source");
    }

    String target() {
        return value(TARGET_ALIAS, "target");
    }

    boolean enabled() {
        return value("enabled", "true").equalsIgnoreCase("true");
    }

    boolean isBetweenTheClustersOf(Connector other) {
        return source().equals(other.source()) && target().equals(other.target());
    }

    private String value(String key, String otherwise) {
        Entry entry = config.get(key);
        return entry == null ? otherwise : entry.value().trim();
    }
}
