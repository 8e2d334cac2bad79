// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.sourceprofiles;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kmirrord.daemon.source.profile.SourceProfile;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Equality;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.PluginJar;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.protocol.ClusterMetadata;
import io.kmirrord.protocol.TopicSelection;
import io.kmirrord.protocol.WireClient;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.ProfileFiles;
import io.kmirrord.testkit.security.CertificateAuthority;
import io.kmirrord.testkit.security.SecuredListeners;
import io.kmirrord.testkit.security.SecuredListeners.Listener;
import io.kmirrord.testkit.security.TokenServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Opaque tokens and Amazon MSK IAM, against a local broker with {@link HostedTokenValidator}. */
@Tag("security")
class HostedTokensIT {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final Duration SHORT_LIFETIME = Duration.ofSeconds(10);
    private static final AtomicInteger SERIAL = new AtomicInteger();

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static CertificateAuthority authority;
    private static SecuredListeners listeners;
    private static KafkaCluster source;
    private static ProfileClients clients;
    private static Path valid;

    @BeforeAll
    static void start() throws IOException {
        valid = Files.createDirectories(CLUSTERS.dir().resolve("valid"));
        Files.createFile(valid.resolve(HostedTokenValidator.ACCEPTED));
        authority = CertificateAuthority.create(CLUSTERS.dir().resolve("certificates"));
        listeners = new SecuredListeners(authority);
        String prefix = "listener.name.sasl_tls.oauthbearer.";
        source = CLUSTERS.start(
                "source",
                listeners
                        .addTo(KafkaCluster.builder())
                        .agent(PluginJar.write(CLUSTERS.dir(), HostedTokenValidator.class), valid.toString())
                        .property(prefix + "sasl.server.callback.handler.class", HostedTokenValidator.class.getName())
                        .property(prefix + "connections.max.reauth.ms", "5000"));
        clients = CLUSTERS.manage(new ProfileClients(CLUSTERS.dir().resolve("profiles")));
    }

    /** Returns a new opaque token or access key id, which the broker accepts. */
    private static String issue(String prefix, Duration lifetime) {
        String name = prefix + SERIAL.incrementAndGet();
        try {
            Files.writeString(valid.resolve(name), Long.toString(System.currentTimeMillis() + lifetime.toMillis()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return name;
    }

    private static String aws(String id, Duration lifetime) {
        return """
                {"Version": 1, "AccessKeyId": "%s", "SecretAccessKey": "%s", "SessionToken": "%s", "Expiration": "%s"}
                """.formatted(
                        id,
                        HostedTokenValidator.SECRET + id,
                        HostedTokenValidator.SESSION + id,
                        Instant.now().plus(lifetime));
    }

    private static Map<String, String> keys(Map<String, String> own) {
        Map<String, String> keys = new HashMap<>(own);
        keys.put("bootstrap.servers", listeners.address(Listener.SASL_TLS));
        keys.put("security.protocol", "SASL_SSL");
        keys.put("ssl.truststore.location", authority.trustPem().toString());
        keys.put("sasl.mechanism", "OAUTHBEARER");
        return keys;
    }

    private static Map<String, String> msk(String file, String region) {
        return keys(Map.of("sasl.aws.credentials.file", file, "sasl.aws.region", region));
    }

    /** Sends requests with one client, none of which may fail, until the broker has accepted a later credential. */
    private static void requireRotation(boolean admin, SourceProfile profile, String prefix, Executable rotate)
            throws Throwable {
        try (Admin kafka = admin ? Admin.create(profile.kafkaClient()) : null;
                WireClient wire = clients.wire(profile)) {
            Runnable request = () -> assertThat(
                            kafka != null
                                    ? kafka.describeCluster().clusterId().toCompletionStage()
                                    : wire.metadata(TopicSelection.all()).thenApply(ClusterMetadata::clusterId))
                    .succeedsWithin(SOON);
            request.run();
            rotate.execute();
            await().atMost(SOON).until(() -> {
                request.run();
                return Files.readAllLines(valid.resolve(HostedTokenValidator.ACCEPTED)).stream()
                                .filter(name -> name.startsWith(prefix))
                                .distinct()
                                .count()
                        > 1;
            });
            request.run();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReplacedTokenFileIsUsedByRunningClients(boolean admin) throws Throwable {
        String prefix = HostedTokenValidator.OPAQUE + "file-" + admin;
        Callable<String> write = () -> clients.file(prefix, issue(prefix, SOON) + "\n");
        SourceProfile profile =
                clients.profile("file-" + admin, keys(Map.of("sasl.oauthbearer.token.file", write.call())));
        requireRotation(admin, profile, prefix, write::call);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void clientCredentialsRefreshBeforeExpiresIn(boolean admin) throws Throwable {
        String prefix = HostedTokenValidator.OPAQUE + "endpoint-" + admin;
        try (TokenServer server = TokenServer.start(lifetime -> issue(prefix, lifetime), "mirror", "s3cret")) {
            server.lifetime(SHORT_LIFETIME);
            Map<String, String> keys = keys(Map.of(
                    "sasl.oauthbearer.token.endpoint.url",
                    server.url(),
                    "sasl.oauthbearer.client.credentials.client.id",
                    "mirror",
                    "sasl.oauthbearer.client.credentials.client.secret.file",
                    clients.file("secret", "s3cret"),
                    "unencrypted.credentials.allowed",
                    "true"));
            requireRotation(
                    admin,
                    clients.profile("endpoint-" + admin, keys),
                    prefix,
                    () -> server.lifetime(Duration.ofHours(1)));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void rotatedAwsCredentialsAreUsedByRunningClients(boolean admin) throws Throwable {
        String prefix = "KEY" + admin;
        Callable<String> write = () -> clients.file(prefix, aws(issue(prefix, SOON), Duration.ofHours(1)));
        SourceProfile profile = clients.profile("msk-" + admin, msk(write.call(), HostedTokenValidator.REGION));
        requireRotation(admin, profile, prefix, write::call);
    }

    @Test
    void rejectedAndExpiredCredentialsAreExplained() throws Exception {
        String id = issue("OTHER", SOON);
        String file = clients.file("other", aws(id, SOON));
        assertThat(clients.refusal(clients.profile("region", msk(file, "us-east-1"))))
                .hasMessageContaining("rejected authentication of an AWS identity");
        String unknown = clients.file("unknown", HostedTokenValidator.OPAQUE + "hunter2");
        assertThat(clients.refusal(clients.profile("unknown", keys(Map.of("sasl.oauthbearer.token.file", unknown)))))
                .hasMessageContaining("rejected authentication of an opaque token")
                .hasMessageNotContaining("hunter2");

        clients.file("other", aws(id, SOON.negated()));
        assertThat(clients.refusal(clients.profile("expired", msk(file, HostedTokenValidator.REGION))))
                .hasMessageContaining(file + " cannot be used: the AWS credentials expired at ");
        clients.file("other", aws(id, SOON));
        clients.requireLetIn(clients.read("expired"));
    }

    @Test
    void aDaemonChecksAndMirrorsWithIam() {
        Site site = CLUSTERS.manage(Site.start(CLUSTERS, "destination", KafkaCluster.builder()));
        ProfileFiles files = site.daemons().profiles();
        Path credentials = files.file("aws.json", aws(issue("DAEMON", Duration.ofHours(1)), Duration.ofHours(1)));
        files.write("msk", msk(credentials.toString(), HostedTokenValidator.REGION));
        Records.create(source, "orders", 2, 1);
        Records.write(source, "orders", 2, 100);
        MirrorFixture mirror = MirrorFixture.between(CLUSTERS, "msk", source, site, Map.of("source.profile", "msk"));
        mirror.startTopics(List.of("orders"));
        new Equality(mirror).require(List.of("orders"));
        Console check = Console.at(site.cluster(), "check", "msk");
        assertThat(check.exitCode()).as(check.toString()).isZero();
    }
}
