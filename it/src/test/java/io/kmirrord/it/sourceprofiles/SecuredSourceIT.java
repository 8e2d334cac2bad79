// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.sourceprofiles;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.AdminAnswers;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Equality;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.ProfileFiles;
import io.kmirrord.testkit.process.Poll;
import io.kmirrord.testkit.security.CertificateAuthority;
import io.kmirrord.testkit.security.SecuredListeners;
import io.kmirrord.testkit.security.SecuredListeners.Listener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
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
 * One mirror reaches a source with TLS and SCRAM through a profile, and another reaches it in plaintext by its address. The source then
 * changes everything simultaneously: its password, its certificate authority, and the plaintext listener, which switches to TLS.
 */
@Tag("push")
class SecuredSourceIT {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final String PLAIN = "plain";
    private static final String TOPIC = "orders";
    private static final String OTHER = "users";
    private static final String NEW_PASSWORD = "an0ther \"secret\"";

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
        source = CLUSTERS.start(
                "source",
                listeners
                        .addTo(KafkaCluster.builder().brokers(1))
                        .property("listener.security.protocol.map", protocols("PLAINTEXT")));
        listeners.addUser(source);
        for (String topic : List.of(TOPIC, OTHER)) {
            Records.create(source, topic, 2, 1);
            Records.write(source, topic, 2, 500);
        }
        fixture = MirrorFixture.start(
                CLUSTERS,
                "destination",
                source,
                KafkaCluster.builder().brokers(1),
                List.of(),
                Map.of("source.profile", "west"));
        fixture.mirrors()
                .define(
                        PLAIN,
                        Map.of(
                                "source.bootstrap.servers",
                                listeners.address(Listener.TLS),
                                "replication.factor",
                                "1",
                                "retry.max.backoff.ms",
                                "2000"));
    }

    /** @param tls the security protocol of the listener of that name */
    private static String protocols(String tls) {
        return "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,TLS:" + tls
                + ",MUTUAL:SSL,EXPIRED:SSL,SASL:SASL_PLAINTEXT,SASL_TLS:SASL_SSL";
    }

    private static ProfileFiles profiles() {
        return fixture.daemons().profiles();
    }

    private static Map<String, String> profile(String password) {
        return new HashMap<>(Map.of(
                "bootstrap.servers",
                listeners.address(Listener.SASL_TLS),
                "topics",
                TOPIC,
                "security.protocol",
                "SASL_SSL",
                "ssl.truststore.location",
                authority.trustPem().toString(),
                "sasl.mechanism",
                "SCRAM-SHA-512",
                "sasl.username",
                SecuredListeners.USER,
                "sasl.password.file",
                profiles().file("password", password).toString()));
    }

    private static void mirrorBoth() {
        assertThat(Console.at(fixture.destination(), "describe", fixture.mirror())
                        .err())
                .as("nothing is wrong with the state topic")
                .doesNotContain("KM");
        assertThat(Poll.until(
                        SOON,
                        () -> fixture.notSynced()
                                .contains("cannot read " + profiles().dir())))
                .as("a host without the profile is reported before it leads a partition")
                .isTrue();
        profiles().write("west", profile(SecuredListeners.PASSWORD));
        fixture.startTopics(List.of(TOPIC));
        assertThat(fixture.mirrors().start(PLAIN, List.of(OTHER), false).done()).isTrue();
        new Equality(fixture).require(List.of(TOPIC, OTHER));
        Console check = Console.at(fixture.destination(), "check", fixture.mirror());
        assertThat(check.exitCode()).as(check.out() + check.err()).isEqualTo(ExitCode.OK);
        assertThat(Poll.until(SOON, () -> fixture.notSynced().isEmpty())).isTrue();
    }

    private static void requireOnlyWhatTheProfileAllows() {
        var refused = fixture.mirrors().start(fixture.mirror(), List.of(OTHER), false);
        assertThat(refused.done()).isFalse();
        assertThat(refused.message())
                .contains("topic 'users': 'topics' in " + profiles().dir() + "/west.properties on host ", "but orders");
    }

    /** Ends all sessions too. */
    private static void changeTheSource() throws IOException {
        try (Admin admin = source.admin()) {
            AdminAnswers.answer(admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                            SecuredListeners.USER,
                            new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4_096),
                            NEW_PASSWORD)))
                    .all());
        }
        CertificateAuthority next = CertificateAuthority.create(CLUSTERS.dir().resolve("next"));
        Path own = authority.trustStore().resolveSibling("broker.p12");
        Files.copy(next.issue("broker", "ip:127.0.0.1").keyStore(), own, StandardCopyOption.REPLACE_EXISTING);
        KafkaNode broker = source.brokers().get(0);
        broker.stop();
        broker.reconfigure(options -> options.property("listener.security.protocol.map", protocols("SSL")));
        broker.start();
        for (String topic : List.of(TOPIC, OTHER)) {
            Records.write(source, topic, 2, 500);
        }
    }

    private static String failure(String mirror, String topic) {
        return fixture.mirrors().awaitFailed(mirror, topic, 2, FailureCode.SOURCE_UNAUTHENTICATED, SOON);
    }

    private static void followTheSource() throws IOException {
        assertThat(failure(fixture.mirror(), TOPIC)).contains("this host does not trust");
        assertThat(failure(PLAIN, OTHER)).contains("TLS");
        Path both = profiles()
                .file(
                        "ca.pem",
                        Files.readString(authority.trustPem())
                                + Files.readString(
                                        CLUSTERS.dir().resolve("next").resolve("trust.pem")));
        Map<String, String> changed = profile(SecuredListeners.PASSWORD);
        changed.put("ssl.truststore.location", both.toString());
        profiles().write("west", changed);
        assertThat(Poll.until(SOON, () -> failure(fixture.mirror(), TOPIC).contains("rejected authentication")))
                .as(() -> failure(fixture.mirror(), TOPIC))
                .isTrue();
        profiles().file("password", NEW_PASSWORD);
        fixture.awaitMirrored(List.of(TOPIC));

        profiles()
                .write(
                        "encrypted",
                        Map.of(
                                "bootstrap.servers", listeners.address(Listener.TLS),
                                "security.protocol", "SSL",
                                "ssl.truststore.location", both.toString()));
        Console config = Console.at(
                fixture.destination(),
                "config",
                PLAIN,
                "--unset",
                "source.bootstrap.servers",
                "--set",
                "source.profile=encrypted");
        assertThat(config.exitCode()).as(config.err()).isZero();
        new Equality(fixture).require(List.of(TOPIC, OTHER));
    }

    @Test
    void aMirrorFollowsItsSourceThroughChangedCredentials() throws Exception {
        mirrorBoth();
        requireOnlyWhatTheProfileAllows();
        long daemon = fixture.daemons().beside(1).process().pid();
        changeTheSource();
        followTheSource();
        assertThat(fixture.daemons().beside(1).isAlive()).isTrue();
        assertThat(fixture.daemons().beside(1).process().pid()).isEqualTo(daemon);
        assertThat(Files.readString(fixture.daemons().beside(1).logFile())).doesNotContain("OutOfMemoryError");
        new Leaks(fixture, List.of(SecuredListeners.PASSWORD, NEW_PASSWORD, "an0ther")).requireNone();

        Console failover = Console.at(fixture.destination(), "failover", fixture.mirror());
        assertThat(failover.exitCode()).as(failover.err()).isZero();
        fixture.mirrors().awaitState(fixture.mirror(), TOPIC, 2, StateName.STOPPED, SOON);
        Records.write(fixture.destination(), TOPIC, 2, 10);
    }
}
