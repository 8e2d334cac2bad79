// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.AdminAnswers;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.ProfileFiles;
import io.kmirrord.testkit.security.CertificateAuthority;
import io.kmirrord.testkit.security.SecuredListeners;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The source rejects the daemon and is then repaired, without a change on the daemon's host. */
@Tag("standby")
final class RenewedCredentialsIT {
    private static final Duration SOON = Duration.ofMinutes(2);

    /** Each is also a profile, with its own back-off, and a topic. */
    private static final List<String> MIRRORS = List.of("checked", "recovered");

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static CertificateAuthority authority;
    private static MirrorFixture fixture;

    @BeforeAll
    static void start() {
        authority = CertificateAuthority.create(CLUSTERS.dir().resolve("certificates"));
        SecuredListeners listeners = new SecuredListeners(authority);
        KafkaCluster source = CLUSTERS.start("source", listeners.addTo(KafkaCluster.builder()));
        listeners.addUser(source);
        fixture = MirrorFixture.start(CLUSTERS, "destination", source, KafkaCluster.builder(), List.of(), Map.of());
        ProfileFiles profiles = fixture.daemons().profiles();
        Path password = profiles.file("password", SecuredListeners.PASSWORD);
        for (String name : MIRRORS) {
            profiles.write(
                    name,
                    Map.of(
                            "bootstrap.servers",
                            listeners.address(SecuredListeners.Listener.SASL_TLS),
                            "security.protocol",
                            "SASL_SSL",
                            "ssl.truststore.location",
                            authority.trustPem().toString(),
                            "sasl.mechanism",
                            "SCRAM-SHA-512",
                            "sasl.username",
                            SecuredListeners.USER,
                            "sasl.password.file",
                            password.toString()));
            Records.create(source, name, 1, 1);
            Records.write(source, name, 1, 10);
            run(ExitCode.OK, "create", name, "--source", name, "--topics", name);
            run(ExitCode.OK, "start", name);
        }
        fixture.awaitMirrored(MIRRORS);
    }

    private static String run(int exitCode, String... words) {
        Console result = Console.at(fixture.destination(), words);
        assertThat(result.exitCode()).as(result.toString()).isEqualTo(exitCode);
        return result.out();
    }

    @Test
    void aRenewedCertificateIsTried() {
        authority.issueExpired("broker", "ip:127.0.0.1");
        assertRejected("expired");
        authority.issue("broker", "ip:127.0.0.1");
        fixture.source().node(1).restart();
        assertAccepted();
    }

    @Test
    void aCertificateOfAnUnknownAuthorityIsNoLostSource() throws IOException {
        Path keyStore = authority.issue("broker", "ip:127.0.0.1").keyStore();
        CertificateAuthority unknown =
                CertificateAuthority.create(CLUSTERS.dir().resolve("unknown"));
        Files.copy(unknown.issue("broker", "ip:127.0.0.1").keyStore(), keyStore, StandardCopyOption.REPLACE_EXISTING);
        assertRejected("does not trust");
        authority.issue("broker", "ip:127.0.0.1");
        fixture.source().node(1).restart();
        assertAccepted();
    }

    @Test
    void aRestoredPasswordIsTried() {
        setPassword("another");
        assertRejected("rejected authentication");
        setPassword(SecuredListeners.PASSWORD);
        fixture.source().node(1).restart();
        assertAccepted();
    }

    private static void setPassword(String password) {
        try (Admin admin = fixture.source().admin()) {
            AdminAnswers.answer(admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                            SecuredListeners.USER,
                            new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4_096),
                            password)))
                    .all());
        }
    }

    /** The commands' own attempts lengthen the back-off, so that it outlasts the repair. */
    private static void assertRejected(String reason) {
        fixture.source().node(1).restart();
        MIRRORS.forEach(name -> fixture.mirrors().awaitFailed(name, name, 1, FailureCode.SOURCE_UNAUTHENTICATED, SOON));
        Awaitility.await()
                .atMost(SOON)
                .during(Duration.ofSeconds(15))
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(
                        () -> assertThat(run(ExitCode.OK, "list")).doesNotContain("no response from the source"));
        assertThat(Console.at(fixture.destination(), "check", "checked").out()).contains("0 of 1 daemon", reason);
        assertThat(run(ExitCode.PARTIAL, "recover", "recovered")).contains(reason);
    }

    private static void assertAccepted() {
        assertThat(Console.at(fixture.destination(), "check", "checked").out())
                .contains("1 of 1 daemon can use the source");
        run(ExitCode.OK, "recover", "recovered");
        MIRRORS.forEach(name -> Records.write(fixture.source(), name, 1, 10));
        fixture.awaitMirrored(MIRRORS);
    }
}
