// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.security;

import java.util.Locale;
import java.util.Map;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.jspecify.annotations.Nullable;

/**
 * Security settings of a client, typed and with the defaults of kafka-clients. Immutable.
 *
 * @param values every key that kafka-clients know; null where there is neither a value nor a default
 */
record SecuritySettings(SecurityProtocol protocol, Map<String, Object> values) {

    /**
     * Reads the settings that kafka-clients accept; other keys are ignored.
     *
     * @throws IllegalArgumentException naming the setting
     */
    static SecuritySettings parse(Map<String, ?> properties) {
        Object name = properties.get(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG);
        try {
            SecurityProtocol protocol = name == null
                    ? SecurityProtocol.PLAINTEXT
                    : SecurityProtocol.valueOf(String.valueOf(name).trim().toUpperCase(Locale.ROOT));
            return new SecuritySettings(
                    protocol,
                    new ConfigDef()
                            .withClientSslSupport()
                            .withClientSaslSupport()
                            .parse(properties));
        } catch (ConfigException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "security.protocol " + name + "; accepted: " + String.join(", ", SecurityProtocol.names()), e);
        }
    }

    boolean tls() {
        return protocol == SecurityProtocol.SSL || protocol == SecurityProtocol.SASL_SSL;
    }

    boolean sasl() {
        return protocol == SecurityProtocol.SASL_PLAINTEXT || protocol == SecurityProtocol.SASL_SSL;
    }

    @Nullable
    String text(String key) {
        Object value = values.get(key);
        return value == null ? null : value.toString();
    }

    @Nullable
    Password password(String key) {
        return values.get(key) instanceof Password password ? password : null;
    }

    String mechanism() {
        return String.valueOf(text(SaslConfigs.SASL_MECHANISM));
    }

    /** Never the values: some are secret. */
    @Override
    public String toString() {
        return sasl() ? protocol + " " + mechanism() : protocol.toString();
    }
}
