// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.security;

import io.kmirrord.protocol.Endpoint;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Consumer;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.jspecify.annotations.Nullable;

/** Creates the TLS engines of connections, from stores that kafka-clients read. Thread-safe. */
final class TlsEngines {

    private final SecuritySettings settings;
    private final SSLContext context;
    private final boolean ownCertificate;

    /** An engine forgets its peer's certificate when the handshake fails. */
    private final Set<SSLEngine> withValidPeer =
            Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    private TlsEngines(SecuritySettings settings, @Nullable KeyStore keys, @Nullable KeyStore trusted)
            throws GeneralSecurityException {
        this.settings = settings;
        context = context(settings, keys, trusted, withValidPeer::add);
        ownCertificate = keys != null;
    }

    /**
     * Reads the stores.
     *
     * @throws IllegalArgumentException naming the store that cannot be read and why
     */
    static TlsEngines of(SecuritySettings settings) {
        if (settings.values().get(SslConfigs.SSL_ENGINE_FACTORY_CLASS_CONFIG) != null) {
            throw new IllegalArgumentException(
                    SslConfigs.SSL_ENGINE_FACTORY_CLASS_CONFIG + " is not supported; remove it");
        }
        DefaultSslEngineFactory stores = new DefaultSslEngineFactory();
        try {
            stores.configure(settings.values());
            TlsEngines engines = new TlsEngines(settings, stores.keystore(), stores.truststore());
            // Unknown and disabled protocols and cipher suites are rejected here, not at the first connection.
            engines.engine(new Endpoint("localhost", 1)).beginHandshake();
            return engines;
        } catch (SSLException e) {
            throw new IllegalArgumentException(
                    "the TLS settings cannot be used: " + reasons(e)
                            + "; set ssl.enabled.protocols and ssl.cipher.suites to values that this Java has not disabled",
                    e);
        } catch (KafkaException | GeneralSecurityException | IllegalArgumentException e) {
            throw new IllegalArgumentException("the TLS settings cannot be used: " + reasons(e), e);
        } finally {
            stores.close();
        }
    }

    /** The messages of an error and its causes: the outermost names the store, the innermost what is wrong with it. */
    private static String reasons(Throwable error) {
        StringBuilder text = new StringBuilder();
        for (Throwable next = error; next != null; next = next.getCause()) {
            String message = next.getMessage();
            if (message != null && text.indexOf(message) < 0) {
                text.append(text.isEmpty() ? "" : ": ").append(message);
            }
        }
        return text.toString();
    }

    private static SSLContext context(
            SecuritySettings settings,
            @Nullable KeyStore keys,
            @Nullable KeyStore trusted,
            Consumer<SSLEngine> accepted)
            throws GeneralSecurityException {
        String provider = settings.text(SslConfigs.SSL_PROVIDER_CONFIG);
        String protocol = settings.text(SslConfigs.SSL_PROTOCOL_CONFIG);
        SSLContext context =
                provider == null ? SSLContext.getInstance(protocol) : SSLContext.getInstance(protocol, provider);
        KeyManager[] own = null;
        if (keys != null) {
            KeyManagerFactory factory =
                    KeyManagerFactory.getInstance(settings.text(SslConfigs.SSL_KEYMANAGER_ALGORITHM_CONFIG));
            factory.init(keys, keyPassword(settings));
            own = factory.getKeyManagers();
        }
        TrustManagerFactory factory =
                TrustManagerFactory.getInstance(settings.text(SslConfigs.SSL_TRUSTMANAGER_ALGORITHM_CONFIG));
        factory.init(trusted);
        TrustManager[] checks = factory.getTrustManagers();
        for (int i = 0; i < checks.length; i++) {
            if (checks[i] instanceof X509ExtendedTrustManager jdk) {
                checks[i] = new CertificateCheck(jdk, accepted);
            }
        }
        String random = settings.text(SslConfigs.SSL_SECURE_RANDOM_IMPLEMENTATION_CONFIG);
        context.init(own, checks, random == null ? null : SecureRandom.getInstance(random));
        return context;
    }

    /** Returns the key password, or else the store password, as kafka-clients do. */
    private static char @Nullable [] keyPassword(SecuritySettings settings) {
        Password key = settings.password(SslConfigs.SSL_KEY_PASSWORD_CONFIG);
        Password password = key != null ? key : settings.password(SslConfigs.SSL_KEYSTORE_PASSWORD_CONFIG);
        return password == null ? null : password.value().toCharArray();
    }

    /** Returns whether a client certificate can be presented. */
    boolean ownCertificate() {
        return ownCertificate;
    }

    /** Returns whether the peer of an engine has presented a valid certificate, even if the handshake failed later. */
    boolean hasValidPeer(SSLEngine engine) {
        return withValidPeer.contains(engine);
    }

    /** An engine that accepts a peer of this name only, unless the settings switch the check off. */
    SSLEngine engine(Endpoint advertised) {
        SSLEngine engine = context.createSSLEngine(advertised.host(), advertised.port());
        engine.setUseClientMode(true);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm(
                settings.text(SslConfigs.SSL_ENDPOINT_IDENTIFICATION_ALGORITHM_CONFIG));
        list(SslConfigs.SSL_ENABLED_PROTOCOLS_CONFIG, parameters::setProtocols);
        list(SslConfigs.SSL_CIPHER_SUITES_CONFIG, parameters::setCipherSuites);
        engine.setSSLParameters(parameters);
        return engine;
    }

    private void list(String key, Consumer<String[]> setter) {
        if (settings.values().get(key) instanceof List<?> values && !values.isEmpty()) {
            setter.accept(values.stream().map(String::valueOf).toArray(String[]::new));
        }
    }
}
