// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import io.kmirrord.testkit.cluster.ApplicationJars;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaClusterBuilder;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.security.CertificateAuthority;
import io.kmirrord.testkit.security.IssuedCertificate;
import io.kmirrord.testkit.security.TokenAuthority;
import io.kmirrord.testkit.security.TokenServer;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Brokers as Strimzi configures them: mutual TLS among the nodes, an authorizer, and a client listener with TLS, Strimzi's token
 * validator and its principal builder. Tokens live for a minute, and sessions end with them.
 */
final class OAuthSite {
    static final String STRIMZI_HANDLER = "io.strimzi.kafka.oauth.client.JaasClientOauthLoginCallbackHandler";
    static final Duration LIFETIME = Duration.ofMinutes(1);

    private static final String KAFKA = "org.apache.kafka.common.security.oauthbearer.";
    private static final String MODULE = KAFKA + "OAuthBearerLoginModule required ";
    private static final String LISTENER = "listener.name.clients.";

    private final CertificateAuthority authority;
    private final IssuedCertificate certificate;
    private final TokenAuthority tokens;
    private final TokenServer server;

    /** Starts the authorization server, which knows the users of the manual. */
    OAuthSite(Clusters clusters) throws IOException, GeneralSecurityException {
        authority = CertificateAuthority.create(clusters.dir().resolve("certificates"));
        certificate = authority.issue("kafka", "ip:127.0.0.1", "dns:localhost");
        tokens = TokenAuthority.create(clusters.dir().resolve("keys.json"));
        Map<String, String> secrets = Stream.of("kmirrord", "mirror", "mirror-operator", "app")
                .collect(Collectors.toMap(id -> id, OAuthSite::secret));
        server = clusters.manage(TokenServer.start(tokens, secrets, certificate));
        server.lifetime(LIFETIME);
    }

    private static String secret(String id) {
        return "secret-of-" + id;
    }

    TokenServer server() {
        return server;
    }

    String token(String user) {
        return tokens.token(user, LIFETIME);
    }

    /** Returns a cluster of one node. Its own admin client is a super user. */
    KafkaClusterBuilder cluster(int clientPort) {
        Map<String, String> stores = Map.of(
                "ssl.keystore.type",
                "PKCS12",
                "ssl.keystore.location",
                certificate.keyStore().toString(),
                "ssl.keystore.password",
                CertificateAuthority.PASSWORD,
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                authority.trustPem().toString(),
                "security.protocol",
                "SSL");
        KafkaClusterBuilder builder = KafkaCluster.builder().client(stores);
        stores.forEach(builder::property);
        return builder.property("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .property("super.users", "User:CN=kafka")
                .property("principal.builder.class", "io.strimzi.kafka.oauth.server.OAuthKafkaPrincipalBuilder")
                .property("listener.security.protocol.map", "CONTROLLER:SSL,REPLICATION:SSL,CLIENTS:SASL_SSL")
                .property("inter.broker.listener.name", "REPLICATION")
                .property("ssl.client.auth", "required")
                .property(LISTENER + "sasl.enabled.mechanisms", "OAUTHBEARER")
                .property(LISTENER + "connections.max.reauth.ms", "3600000")
                .property(LISTENER + "oauthbearer.connections.max.reauth.ms", "3600000")
                .property(
                        LISTENER + "oauthbearer.sasl.server.callback.handler.class",
                        "io.strimzi.kafka.oauth.server.JaasServerOauthValidatorCallbackHandler")
                .property(
                        LISTENER + "oauthbearer.sasl.jaas.config",
                        MODULE + "unsecuredLoginStringClaim_sub=\"unused\" oauth.check.access.token.type=\"false\""
                                + " oauth.jwks.endpoint.uri=\"" + server.keySetUrl() + "\" oauth.valid.issuer.uri=\""
                                + TokenAuthority.ISSUER + "\" " + truststore("oauth.") + ";")
                .eachNode((node, options) -> {
                    String advertised = "REPLICATION://127.0.0.1:" + node.port() + ",CLIENTS://127.0.0.1:" + clientPort;
                    options.property("advertised.listeners", advertised)
                            .property("listeners", advertised + ",CONTROLLER://127.0.0.1:" + node.controllerPort());
                    ApplicationJars.strimziOAuth().forEach(options::patch);
                });
    }

    private String truststore(String prefix) {
        return "%1$sssl.truststore.location=\"%2$s\" %1$sssl.truststore.password=\"%3$s\" %1$sssl.truststore.type=\"PKCS12\""
                .formatted(prefix, authority.trustStore(), CertificateAuthority.PASSWORD);
    }

    /** Returns client properties for Strimzi's library. */
    Map<String, String> strimziClient(int port, String id) {
        Map<String, String> client = client(port, STRIMZI_HANDLER);
        client.put(
                "sasl.jaas.config",
                MODULE + "oauth.token.endpoint.uri=\"" + server.url() + "\" oauth.client.id=\"" + id
                        + "\" oauth.client.secret=\"" + secret(id) + "\" " + truststore("oauth.") + ";");
        return client;
    }

    /** Returns client properties for Kafka's own login handler, as in docs/deploy/security.md. */
    Map<String, String> kafkaClient(int port, String id) {
        Map<String, String> client = client(port, KAFKA + "OAuthBearerLoginCallbackHandler");
        client.put("sasl.oauthbearer.token.endpoint.url", server.url());
        client.put("sasl.oauthbearer.client.credentials.client.id", id);
        client.put("sasl.oauthbearer.client.credentials.client.secret", secret(id));
        client.put("sasl.jaas.config", MODULE + truststore("") + ";");
        return client;
    }

    private Map<String, String> client(int port, String handler) {
        return new HashMap<>(Map.of(
                "bootstrap.servers",
                "127.0.0.1:" + port,
                "security.protocol",
                "SASL_SSL",
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                authority.trustPem().toString(),
                "sasl.mechanism",
                "OAUTHBEARER",
                "sasl.login.callback.handler.class",
                handler));
    }
}
