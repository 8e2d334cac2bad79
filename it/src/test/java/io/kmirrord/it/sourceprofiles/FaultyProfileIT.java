// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.sourceprofiles;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kmirrord.it.fixture.DaemonPages;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.DaemonProcess;
import io.kmirrord.testkit.mirror.ProfileFiles;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A running daemon names the key of a misplaced secret, and publishes the secret nowhere. */
@Tag("security")
final class FaultyProfileIT {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final String SECRET = "hunter2";

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static MirrorFixture fixture;

    @BeforeAll
    static void start() {
        KafkaCluster source = CLUSTERS.start("source", KafkaCluster.builder());
        Records.create(source, "orders", 1, 1);
        fixture = MirrorFixture.start(
                CLUSTERS, "destination", source, KafkaCluster.builder(), List.of(), Map.of("source.profile", "west"));
        fixture.daemons().profiles().write("west", Map.of("bootstrap.servers", source.bootstrapServers()));
        fixture.startTopics(List.of("orders"));
    }

    @ParameterizedTest
    @CsvSource({
        "SCRAM-SHA-512, bootstrap.servers, user:hunter2@localhost:9092",
        "SCRAM-SHA-512, sasl.password.file, hunter2",
        "SCRAM-SHA-512, ssl.truststore.location, /hunter2/x+y==",
        "OAUTHBEARER, sasl.oauthbearer.token.endpoint.url, https://user:hunter2/x@localhost/token"
    })
    void theKeyIsPublishedWithoutItsValue(String mechanism, String key, String value) throws Exception {
        Map<String, String> profile = profile(mechanism);
        profile.put(key, value);
        fixture.daemons().profiles().write("west", profile);

        DaemonProcess daemon = fixture.daemons().beside(1);
        await().atMost(SOON).untilAsserted(() -> {
            assertThat(DaemonPages.read(daemon, "/readyz")).contains(key + ": ");
            assertThat(daemon.logFile()).content().contains(key + ": ");
            assertThat(fixture.notSynced()).as("the state topic").contains(key + ": ");
        });
        new Leaks(fixture, List.of(SECRET)).requireNone();
    }

    private static Map<String, String> profile(String mechanism) {
        ProfileFiles files = fixture.daemons().profiles();
        String password = files.file("password", "other").toString();
        Map<String, String> profile = new HashMap<>(
                mechanism.equals("OAUTHBEARER")
                        ? Map.of(
                                "sasl.oauthbearer.client.credentials.client.id",
                                "mirror",
                                "sasl.oauthbearer.client.credentials.client.secret.file",
                                password)
                        : Map.of("sasl.username", "mirror", "sasl.password.file", password));
        profile.put("bootstrap.servers", fixture.source().bootstrapServers());
        profile.put("security.protocol", "SASL_SSL");
        profile.put("sasl.mechanism", mechanism);
        return profile;
    }
}
