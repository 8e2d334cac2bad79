// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.security;

import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaClusterBuilder;
import io.kmirrord.testkit.process.FreePorts;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;

/**
 * Listeners of all security protocols for a single-broker cluster, in addition to its plaintext listener, so that one process serves the
 * tests of every authentication method. Its certificate is for 127.0.0.1 and localhost. Immutable.
 */
public final class SecuredListeners {
    /** The user that has {@link #PASSWORD} and can authenticate with PLAIN and SCRAM. */
    public static final String USER = "mirror";

    public static final String PASSWORD = "mirror's password";

    private static final int ITERATIONS = 4_096;
    private static final String MODULES = "org.apache.kafka.common.security.";

    /** A listener; the protocol is part of its settings, its name part of theirs. */
    public enum Listener {
        /** TLS without client authentication. */
        TLS("SSL"),
        /** TLS with client certificates of the same authority. */
        MUTUAL("SSL"),
        /** TLS with a certificate that has expired. */
        EXPIRED("SSL"),
        /** PLAIN, SCRAM-SHA-256, SCRAM-SHA-512 and OAUTHBEARER, with tokens of {@link #tokens}, in plain text. */
        SASL("SASL_PLAINTEXT"),
        /** The same, encrypted. */
        SASL_TLS("SASL_SSL");

        private final String protocol;

        Listener(String protocol) {
            this.protocol = protocol;
        }

        private String prefix() {
            return "listener.name." + name().toLowerCase(Locale.ROOT) + ".";
        }
    }

    private final CertificateAuthority authority;
    private final TokenAuthority tokens;
    private final Map<Listener, Integer> ports = new EnumMap<>(Listener.class);

    /** Picks the ports. */
    public SecuredListeners(CertificateAuthority authority) {
        this.authority = authority;
        this.tokens = TokenAuthority.create(authority.trustStore().resolveSibling("token-keys.json"));
        Iterator<Integer> free =
                FreePorts.pick(Listener.values().length, new Random()).iterator();
        for (Listener listener : Listener.values()) {
            ports.put(listener, free.next());
        }
    }

    /** Adds the listeners to a cluster that is about to be started. */
    public KafkaClusterBuilder addTo(KafkaClusterBuilder builder) {
        String protocols = Stream.of(Listener.values())
                .map(listener -> listener.name() + ":" + listener.protocol)
                .collect(Collectors.joining(","));
        String own = Stream.of(Listener.values())
                .map(listener -> listener.name() + "://" + address(listener))
                .collect(Collectors.joining(","));
        builder.property("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT," + protocols)
                .property("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512,OAUTHBEARER")
                .property("ssl.truststore.type", "PKCS12")
                .property("ssl.truststore.location", authority.trustStore().toString())
                .property("ssl.truststore.password", CertificateAuthority.PASSWORD)
                .property(Listener.MUTUAL.prefix() + "ssl.client.auth", "required")
                .property("sasl.oauthbearer.jwks.endpoint.url", tokens.keySetUrl())
                .property("sasl.oauthbearer.expected.audience", TokenAuthority.AUDIENCE)
                .property("sasl.oauthbearer.expected.issuer", TokenAuthority.ISSUER)
                .jvmOption("-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=" + tokens.keySetUrl())
                .eachNode((node, options) -> {
                    String plain = "PLAINTEXT://127.0.0.1:" + node.port();
                    options.property(
                            "listeners", plain + ",CONTROLLER://127.0.0.1:" + node.controllerPort() + "," + own);
                    options.property("advertised.listeners", plain + "," + own);
                });
        keyStore(builder, "", authority.issue("broker", "ip:127.0.0.1", "dns:localhost"));
        keyStore(builder, Listener.EXPIRED.prefix(), authority.issueExpired("expired", "ip:127.0.0.1"));
        for (Listener listener : List.of(Listener.SASL, Listener.SASL_TLS)) {
            login(builder, listener, "plain", "plain.PlainLoginModule required user_" + USER + "=\"" + PASSWORD + "\"");
            login(builder, listener, "scram-sha-256", "scram.ScramLoginModule required");
            login(builder, listener, "scram-sha-512", "scram.ScramLoginModule required");
            login(
                    builder,
                    listener,
                    "oauthbearer",
                    "oauthbearer.OAuthBearerLoginModule required unsecuredLoginStringClaim_sub=\"broker\"");
            builder.property(
                    listener.prefix() + "oauthbearer.sasl.server.callback.handler.class",
                    MODULES + "oauthbearer.OAuthBearerValidatorCallbackHandler");
        }
        return builder;
    }

    private static void keyStore(KafkaClusterBuilder builder, String prefix, IssuedCertificate certificate) {
        builder.property(prefix + "ssl.keystore.type", "PKCS12")
                .property(
                        prefix + "ssl.keystore.location", certificate.keyStore().toString())
                .property(prefix + "ssl.keystore.password", CertificateAuthority.PASSWORD);
    }

    private static void login(KafkaClusterBuilder builder, Listener listener, String mechanism, String module) {
        builder.property(listener.prefix() + mechanism + ".sasl.jaas.config", MODULES + module + ";");
    }

    /** Gives {@link #USER} its password for SCRAM. To be called once the cluster runs. */
    public void addUser(KafkaCluster cluster) {
        try (var admin = cluster.admin()) {
            for (ScramMechanism mechanism : List.of(ScramMechanism.SCRAM_SHA_256, ScramMechanism.SCRAM_SHA_512)) {
                ScramCredentialInfo info = new ScramCredentialInfo(mechanism, ITERATIONS);
                admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(USER, info, PASSWORD)))
                        .all()
                        .get();
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException("no SCRAM credentials for " + USER, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while " + USER + " is added", e);
        }
    }

    /** Signs the tokens that {@link Listener#SASL} and {@link Listener#SASL_TLS} accept. */
    public TokenAuthority tokens() {
        return tokens;
    }

    /** Host and port of a listener. */
    public String address(Listener listener) {
        return "127.0.0.1:" + ports.get(listener);
    }

    /** Settings of kafka-clients for a listener without SASL; without a client certificate. */
    public Map<String, Object> client(Listener listener) {
        return new HashMap<>(Map.of(
                "bootstrap.servers",
                address(listener),
                "security.protocol",
                listener.protocol,
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                authority.trustPem().toString()));
    }

    /** Settings of kafka-clients for {@link #USER} at a listener with SASL, for mechanisms with a password. */
    public Map<String, Object> client(Listener listener, String mechanism) {
        String credentials = " required username=\"" + USER + "\" password=\"" + PASSWORD + "\";";
        Map<String, Object> client = client(listener);
        client.put("sasl.mechanism", mechanism);
        String module = mechanism.equals("PLAIN") ? "plain.PlainLoginModule" : "scram.ScramLoginModule";
        client.put("sasl.jaas.config", MODULES + module + credentials);
        return client;
    }
}
