// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.sourceprofiles;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.source.profile.SourceProfile;
import io.kmirrord.protocol.ErrorCategory;
import io.kmirrord.protocol.TopicSelection;
import io.kmirrord.protocol.WireClient;
import io.kmirrord.protocol.WireException;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import io.kmirrord.testkit.security.CertificateAuthority;
import io.kmirrord.testkit.security.SecuredListeners;
import io.kmirrord.testkit.security.SecuredListeners.Listener;
import io.kmirrord.testkit.security.TokenServer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Sources that require signed tokens (OAUTHBEARER): tokens from a file, and tokens obtained with client credentials. */
@Tag("security")
class TokensIT {
    private static final String ID = "mirror";
    private static final String SECRET = "s3cret of the client";

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static CertificateAuthority authority;
    private static SecuredListeners listeners;
    private static ProfileClients clients;
    private static TokenServer server;

    @BeforeAll
    static void start() {
        authority = CertificateAuthority.create(CLUSTERS.dir().resolve("certificates"));
        listeners = new SecuredListeners(authority);
        CLUSTERS.start(
                "source",
                listeners
                        .addTo(KafkaCluster.builder())
                        // A session ends when its token expires, at the latest.
                        .property("listener.name.sasl_tls.oauthbearer.connections.max.reauth.ms", "3600000"));
        clients = CLUSTERS.manage(new ProfileClients(CLUSTERS.dir().resolve("profiles")));
        server = CLUSTERS.manage(TokenServer.start(listeners.tokens(), ID, SECRET));
    }

    private static Map<String, String> keys(Listener listener) {
        Map<String, String> keys = new HashMap<>(
                Map.of("bootstrap.servers", listeners.address(listener), "sasl.mechanism", "OAUTHBEARER"));
        if (listener == Listener.SASL) {
            keys.put("security.protocol", "SASL_PLAINTEXT");
        } else {
            keys.put("security.protocol", "SASL_SSL");
            keys.put("ssl.truststore.location", authority.trustPem().toString());
        }
        return keys;
    }

    private static Map<String, String> credentials(Listener listener, String secretFile, String secret) {
        Map<String, String> keys = keys(listener);
        keys.put("sasl.oauthbearer.token.endpoint.url", server.url());
        keys.put("sasl.oauthbearer.client.credentials.client.id", ID);
        keys.put("sasl.oauthbearer.client.credentials.client.secret.file", clients.file(secretFile, secret));
        // The test's endpoint does not use TLS.
        keys.put("unencrypted.credentials.allowed", "true");
        return keys;
    }

    private static WireException refusal(SourceProfile profile) throws Exception {
        WireException refusal = clients.refusal(profile);
        assertThat(refusal).hasMessageNotContaining(SECRET);
        return refusal;
    }

    @Test
    void clientCredentialsGetATokenWithAndWithoutTls() throws Exception {
        clients.requireLetIn(clients.profile("open", credentials(Listener.SASL, "secret", SECRET)));
        clients.requireLetIn(clients.profile("encrypted", credentials(Listener.SASL_TLS, "secret", SECRET)));
    }

    @Test
    void aWrongSecretIsDistinguishedFromAFailingServer() throws Exception {
        Map<String, String> keys = credentials(Listener.SASL_TLS, "other-secret", "wrong");
        WireException refused = refusal(clients.profile("wrong", keys));
        assertThat(refused.category()).isEqualTo(ErrorCategory.UNAUTHENTICATED);
        assertThat(refused)
                .hasMessageContaining("cannot get a token from " + server.url())
                .hasMessageContaining("401")
                .hasMessageContaining("invalid_client");
        clients.file("other-secret", SECRET);
        clients.requireLetIn(clients.read("wrong"));

        server.status(503);
        try {
            WireException away = refusal(clients.profile("away", credentials(Listener.SASL_TLS, "secret", SECRET)));
            assertThat(away.category()).isEqualTo(ErrorCategory.RETRY);
            assertThat(away).hasMessageContaining("503").matches(WireException::lacksIssuer);
            assertThat(WireException.lacksIssuer(refused)).isFalse();
        } finally {
            server.status(200);
        }
        clients.requireLetIn(clients.read("away"));
    }

    @Test
    void anExpiredTokenIsNamedAndANewOneIsUsedImmediately() throws Exception {
        Map<String, String> keys = keys(Listener.SASL_TLS);
        String file = clients.file("token", listeners.tokens().token(ID, Duration.ofMinutes(-1)));
        keys.put("sasl.oauthbearer.token.file", file);
        SourceProfile profile = clients.profile("file", keys);
        WireException expired = refusal(profile);
        assertThat(expired.category()).isEqualTo(ErrorCategory.UNAUTHENTICATED);
        assertThat(expired)
                .hasMessageContaining("the token from file://" + file + " expired at ")
                .hasMessageNotContaining("\n");
        assertThat(refusal(profile).getCause()).as("not retried").isSameAs(expired.getCause());

        clients.file("token", listeners.tokens().token(ID, Duration.ofHours(1)) + "\n");
        assertThat(clients.read("file")).as("its clients stay").isSameAs(profile);
        clients.requireLetIn(profile);
    }

    @Test
    void aTokenThatTheSourceRejectsIsNamed() throws Exception {
        Map<String, String> keys = keys(Listener.SASL_TLS);
        String good = listeners.tokens().token(ID, Duration.ofHours(1));
        keys.put("sasl.oauthbearer.token.file", clients.file("forged", good.substring(0, good.length() - 8)));
        WireException refused = refusal(clients.profile("forged", keys));
        assertThat(refused.category()).isEqualTo(ErrorCategory.UNAUTHENTICATED);
        assertThat(refused).hasMessageContaining("rejected authentication of mirror with OAUTHBEARER");
        clients.file("forged", "no token");
        assertThat(refusal(clients.read("forged")))
                .hasMessageContaining("cannot be used")
                .hasMessageNotContaining("no token");
    }

    /** Tokens last 10 s, and the session on the source ends when each expires. */
    @Test
    void tokensAreRefreshedBeforeTheyExpireAndSessionsContinue() throws Exception {
        server.lifetime(Duration.ofSeconds(10));
        try (WireClient client =
                clients.wire(clients.profile("short", credentials(Listener.SASL_TLS, "secret", SECRET)))) {
            client.metadata(TopicSelection.all()).get(30, TimeUnit.SECONDS);
            int before = server.issued();
            assertThat(Poll.until(Duration.ofSeconds(30), () -> {
                        assertThat(client.metadata(TopicSelection.all()).orTimeout(30, TimeUnit.SECONDS))
                                .succeedsWithin(Duration.ofSeconds(30));
                        return server.issued() >= before + 2;
                    }))
                    .isTrue();
        } finally {
            server.lifetime(Duration.ofHours(1));
        }
    }
}
