// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.sourceprofiles;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.AdminAnswers;
import io.kmirrord.it.fixture.Equality;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.ProfileFiles;
import io.kmirrord.testkit.security.CertificateAuthority;
import io.kmirrord.testkit.security.SecuredListeners;
import io.kmirrord.testkit.security.SecuredListeners.Listener;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Four mirrors of one source, each with its own profile. The source rejects all of them, each for a different reason, and later accepts
 * them again. Each mirror reports its reason, retries rarely, and resumes automatically.
 */
@Tag("security")
class AuthenticationFailuresIT {
    private static final Duration SOON = Duration.ofMinutes(3);
    /** The longest wait between two authentication attempts. */
    private static final Duration BACKED_OFF = Duration.ofMinutes(11);

    /** The maximum number of authentication attempts with a wrong password during this test. */
    private static final int MOST_REFUSED = 6;

    private static final String PASSWORD = "password";
    private static final String TOKEN = "token";
    private static final String EXPIRED = "expired";
    private static final String NAMED = "named";
    private static final List<String> ALL = List.of(PASSWORD, TOKEN, EXPIRED, NAMED);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static CertificateAuthority authority;
    private static SecuredListeners listeners;
    private static KafkaCluster source;
    private static MirrorFixture fixture;

    @BeforeAll
    static void start() {
        authority = CertificateAuthority.create(CLUSTERS.dir().resolve("certificates"));
        listeners = new SecuredListeners(authority);
        var builder = listeners
                .addTo(KafkaCluster.builder())
                .property(
                        "listener.name.tls.ssl.keystore.location",
                        authority.issue(NAMED, "ip:127.0.0.1").keyStore().toString());
        authority.issue(EXPIRED, "ip:127.0.0.1");
        source = CLUSTERS.start("source", builder);
        listeners.addUser(source);
        fixture = MirrorFixture.start(
                CLUSTERS, "destination", source, KafkaCluster.builder(), List.of(), Map.of("source.profile", PASSWORD));
        profiles().write(PASSWORD, profile(Listener.SASL_TLS, password(SecuredListeners.PASSWORD)));
        profiles().write(TOKEN, profile(Listener.SASL_TLS, token(TOKEN, Duration.ofHours(1))));
        profiles().write(EXPIRED, profile(Listener.EXPIRED, Map.of()));
        profiles().write(NAMED, profile(Listener.TLS, Map.of()));
        for (String name : ALL) {
            Records.create(source, name, 1, 1);
            Records.write(source, name, 1, 100);
            fixture.mirrors()
                    .define(
                            name,
                            Map.of("source.profile", name, "replication.factor", "1", "retry.max.backoff.ms", "2000"));
            assertThat(fixture.mirrors().start(name, List.of(name), false).done())
                    .as(name)
                    .isTrue();
        }
        new Equality(fixture).require(ALL);
    }

    private static ProfileFiles profiles() {
        return fixture.daemons().profiles();
    }

    private static Map<String, String> profile(Listener listener, Map<String, String> login) {
        Map<String, String> keys = new HashMap<>(login);
        keys.put("bootstrap.servers", listeners.address(listener));
        keys.put("security.protocol", listener == Listener.SASL_TLS ? "SASL_SSL" : "SSL");
        keys.put("ssl.truststore.location", authority.trustPem().toString());
        return keys;
    }

    private static Map<String, String> password(String password) {
        return Map.of(
                "sasl.mechanism",
                "SCRAM-SHA-512",
                "sasl.username",
                SecuredListeners.USER,
                "sasl.password.file",
                profiles().file("secret", password).toString());
    }

    private static Map<String, String> token(String file, Duration lifetime) {
        String token = listeners.tokens().token(SecuredListeners.USER, lifetime);
        return Map.of(
                "sasl.mechanism",
                "OAUTHBEARER",
                "sasl.oauthbearer.token.file",
                profiles().file(file, token).toString());
    }

    private static void changePassword(String password) {
        try (Admin admin = source.admin()) {
            AdminAnswers.answer(admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                            SecuredListeners.USER,
                            new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4_096),
                            password)))
                    .all());
        }
    }

    private static void refuseAll() {
        changePassword("another one");
        authority.issueExpired(EXPIRED, "ip:127.0.0.1");
        authority.issue(NAMED, "dns:other.example.com");
        profiles().write(TOKEN, profile(Listener.SASL_TLS, token("late", Duration.ofMinutes(-1))));
        source.brokers().get(0).restart();
    }

    private static void acceptAll() {
        changePassword(SecuredListeners.PASSWORD);
        authority.issue(EXPIRED, "ip:127.0.0.1");
        authority.issue(NAMED, "ip:127.0.0.1");
        token("late", Duration.ofHours(1));
        source.brokers().get(0).restart();
    }

    private static String failure(String name) {
        return fixture.mirrors().awaitFailed(name, name, 1, FailureCode.SOURCE_UNAUTHENTICATED, SOON);
    }

    private static List<String> refusedLogins() throws IOException {
        List<String> lines =
                new ArrayList<>(Files.readAllLines(source.brokers().get(0).logFile()));
        lines.removeIf(line -> !line.contains("invalid credentials with SASL mechanism SCRAM"));
        return lines;
    }

    @Test
    void eachRejectionIsNamedAndAllMirrorsResumeWhenAcceptedAgain() throws IOException {
        refuseAll();
        assertThat(failure(PASSWORD)).contains("rejected authentication of mirror with SCRAM-SHA-512");
        assertThat(failure(TOKEN)).contains("the token from file://", "/late expired at ");
        assertThat(failure(EXPIRED)).contains("the certificate of CN=expired expired on ");
        assertThat(failure(NAMED)).contains("its certificate is not for 127.0.0.1 but for other.example.com");
        acceptAll();
        assertThat(refusedLogins()).as("few enough that no account is locked").hasSizeBetween(1, MOST_REFUSED);
        for (String name : ALL) {
            Records.write(source, name, 1, 100);
        }
        fixture.awaitMirrored(ALL, BACKED_OFF);
        new Equality(fixture).require(ALL);
    }
}
