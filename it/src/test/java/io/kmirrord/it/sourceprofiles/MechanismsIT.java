// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.sourceprofiles;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Equality;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.ProfileFiles;
import io.kmirrord.testkit.security.CertificateAuthority;
import io.kmirrord.testkit.security.SecuredListeners;
import io.kmirrord.testkit.security.SecuredListeners.Listener;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One mirror for each authentication mechanism of a source, with and without TLS. Each replicates byte for byte and fails over. */
@Tag("security")
class MechanismsIT {
    private static final Duration SOON = Duration.ofSeconds(90);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static CertificateAuthority authority;
    private static SecuredListeners listeners;
    private static KafkaCluster source;
    private static MirrorFixture first;

    @BeforeAll
    static void start() {
        authority = CertificateAuthority.create(CLUSTERS.dir().resolve("certificates"));
        listeners = new SecuredListeners(authority);
        source = CLUSTERS.start("source", listeners.addTo(KafkaCluster.builder()));
        listeners.addUser(source);
        first = MirrorFixture.start(CLUSTERS, "destination", source, KafkaCluster.builder(), List.of(), Map.of());
    }

    private static Map<String, String> profile(String mechanism, Listener listener) {
        ProfileFiles files = first.daemons().profiles();
        Map<String, String> keys = new HashMap<>(Map.of(
                "bootstrap.servers",
                listeners.address(listener),
                "security.protocol",
                listener == Listener.SASL_TLS ? "SASL_SSL" : "SASL_PLAINTEXT",
                "sasl.mechanism",
                mechanism));
        if (listener == Listener.SASL_TLS) {
            keys.put("ssl.truststore.location", authority.trustPem().toString());
        } else if (!mechanism.startsWith("SCRAM")) {
            keys.put("unencrypted.credentials.allowed", "true");
        }
        if (mechanism.equals("OAUTHBEARER")) {
            String token = listeners.tokens().token(SecuredListeners.USER, Duration.ofHours(1));
            keys.put("sasl.oauthbearer.token.file", files.file("token", token).toString());
        } else {
            keys.put("sasl.username", SecuredListeners.USER);
            keys.put(
                    "sasl.password.file",
                    files.file("password", SecuredListeners.PASSWORD).toString());
        }
        return keys;
    }

    @ParameterizedTest
    @CsvSource({
        "PLAIN, SASL", "PLAIN, SASL_TLS",
        "SCRAM-SHA-256, SASL", "SCRAM-SHA-256, SASL_TLS",
        "SCRAM-SHA-512, SASL", "SCRAM-SHA-512, SASL_TLS",
        "OAUTHBEARER, SASL", "OAUTHBEARER, SASL_TLS"
    })
    void aMirrorReplicatesAndFailsOver(String mechanism, Listener listener) {
        String name = (mechanism + "-" + listener).toLowerCase(Locale.ROOT);
        Records.create(source, name, 2, 1);
        Records.write(source, name, 2, 500);
        first.daemons().profiles().write(name, profile(mechanism, listener));
        MirrorFixture mirror =
                MirrorFixture.between(CLUSTERS, name, source, first.site(), Map.of("source.profile", name));
        mirror.startTopics(List.of(name));
        new Equality(mirror).require(List.of(name));

        Console failover = Console.at(mirror.destination(), "failover", name);
        assertThat(failover.exitCode()).as(failover.err()).isZero();
        mirror.mirrors().awaitState(name, name, 2, StateName.STOPPED, SOON);
        Records.write(mirror.destination(), name, 2, 10);
    }
}
