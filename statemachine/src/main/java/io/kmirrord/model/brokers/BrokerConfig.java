// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.brokers;

/**
 * A config of one broker, as DescribeConfigs reports it. Immutable.
 *
 * @param value empty if the config has none, or if it is hidden
 * @param hidden the config is set, but Kafka withholds its value, as it does for passwords and for keys of plugins
 */
public record BrokerConfig(String value, boolean hidden, Origin origin) {
    /** The place where a value is set. Later constants take precedence. */
    public enum Origin {
        DEFAULT,
        /** The broker's {@code server.properties}. */
        FILE,
        /** A dynamic config of all brokers. */
        CLUSTER,
        /** A dynamic config of this broker. */
        BROKER
    }

    /** Returns whether an operator has set the config. */
    public boolean isSet() {
        return origin != Origin.DEFAULT;
    }
}
