// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.security;

import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.jspecify.annotations.Nullable;

/**
 * The certificate that a client presents to brokers. Immutable.
 *
 * @param file that it was read from; empty if it is inline in the settings
 * @param expires when the first certificate of its chain expires: brokers reject the client from then on
 */
public record ClientCertificate(String file, Instant expires) {

    /**
     * Reads the key store that settings name. Blocks while it reads the file.
     *
     * @param clientProperties as Kafka's clients take them
     * @return empty if the client does not use TLS, or has no certificate, or a class of its own that provides it
     * @throws IllegalArgumentException naming the store that cannot be read and why; never a password
     */
    public static Optional<ClientCertificate> of(Map<String, ?> clientProperties) {
        String protocol = String.valueOf(clientProperties.get(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG));
        if (!protocol.trim().toUpperCase(Locale.ROOT).endsWith("SSL")
                || clientProperties.get(SslConfigs.SSL_ENGINE_FACTORY_CLASS_CONFIG) != null) {
            return Optional.empty();
        }
        try (DefaultSslEngineFactory stores = new DefaultSslEngineFactory()) {
            // Follows references to other files, as Kafka's clients do.
            Map<String, ?> settings =
                    new AbstractConfig(new ConfigDef().withClientSslSupport(), clientProperties, false).values();
            stores.configure(settings);
            Object file = settings.get(SslConfigs.SSL_KEYSTORE_LOCATION_CONFIG);
            return earliestEnd(stores.keystore())
                    .map(end -> new ClientCertificate(file == null ? "" : file.toString(), end));
        } catch (KafkaException | KeyStoreException e) {
            throw new IllegalArgumentException("the client certificate cannot be read: " + e.getMessage(), e);
        }
    }

    private static Optional<Instant> earliestEnd(@Nullable KeyStore keys) throws KeyStoreException {
        Optional<Instant> earliest = Optional.empty();
        if (keys == null) {
            return earliest;
        }
        for (String alias : Collections.list(keys.aliases())) {
            Certificate[] chain = keys.getCertificateChain(alias);
            for (Certificate certificate : chain == null ? new Certificate[0] : chain) {
                if (certificate instanceof X509Certificate x509) {
                    Instant end = x509.getNotAfter().toInstant();
                    earliest = earliest.filter(end::isAfter).or(() -> Optional.of(end));
                }
            }
        }
        return earliest;
    }
}
