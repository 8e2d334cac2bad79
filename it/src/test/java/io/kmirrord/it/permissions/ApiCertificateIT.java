// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.permissions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kmirrord.cli.base.io.Json;
import io.kmirrord.it.fixture.AclTable;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import io.kmirrord.testkit.security.CertificateAuthority;
import io.kmirrord.testkit.security.ClusterSecurity;
import io.kmirrord.testkit.security.SecretFile;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The admin API on a SASL listener that also requires a client certificate. The server is a super user, and its callers are not. */
@Tag("api")
final class ApiCertificateIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static KafkaCluster cluster;
    private static String config;

    @BeforeAll
    static void start() {
        CertificateAuthority authority =
                CertificateAuthority.create(CLUSTERS.dir().resolve("certificates"));
        ClusterSecurity security = new ClusterSecurity("east", authority);
        Map<String, String> client = new HashMap<>(security.client(ClusterSecurity.SUPER_USER));
        client.put("ssl.keystore.type", "PEM");
        client.put("ssl.keystore.location", authority.issue("server").pem().toString());
        String users = " user_kafka=\"" + security.password(ClusterSecurity.SUPER_USER) + "\" user_shop=\"secret\";";
        cluster = CLUSTERS.start(
                "east",
                security.addTo(KafkaCluster.builder())
                        .client(client)
                        .property("listener.name.sasl_ssl.ssl.client.auth", "required")
                        .property(
                                "listener.name.sasl_ssl.plain.sasl.jaas.config",
                                client.getOrDefault("sasl.jaas.config", "").replace(";", users)));
        CLUSTERS.manage(new AclTable(cluster)).put(ApiServersIT.alter("registry", "_"));
        config = SecretFile.write(CLUSTERS.dir().resolve("server.properties"), cluster.client())
                .toString();
    }

    @Test
    @Timeout(120)
    void aServerWhoseCallersCouldNotConnectDoesNotStart() {
        assertThat(Console.run("--command-config", config, "serve", "--listen", "127.0.0.1:0")
                        .err())
                .contains("KM1041", "--share-client-cert");
    }

    @Test
    void callersShareTheCertificateButNotThePermissions() throws Exception {
        List<String> log = new CopyOnWriteArrayList<>();
        ExecutorService thread = Executors.newSingleThreadExecutor();
        try {
            Future<Console> server = thread.submit(() -> Console.in(
                    Map.of(),
                    log::add,
                    "--command-config",
                    config,
                    "serve",
                    "--listen",
                    "127.0.0.1:0",
                    "--share-client-cert"));
            Poll.until(
                    Duration.ofMinutes(2),
                    () -> server.isDone() || log.toString().contains("listening on"));
            assertThat(log.toString()).contains("listening on", "User:registry ALTER on the topic prefix '_'");
            URI url = URI.create(log.toString().replaceFirst("(?s).*(http://[0-9.:]+).*", "$1/v1/mirrors/"));

            URI west = url.resolve("west");
            assertThat(send(west, "wrong", "PUT", "").body()).contains("KM3010");
            Console created = Console.run("--command-config", config, "create", "west", "--source", "west");
            assertThat(created.exitCode()).as(created.toString()).isZero();
            requireGrantWorks(west, "GET", "", "KM2001");
            requireGrantWorks(west, "PATCH", "{'set':{'on.gap':'fail'},'dryRun':true}", "KM3011");
            requireGrantWorks(url.resolve("north"), "PUT", "{'source':'north','dryRun':true}", "KM3011");
        } finally {
            thread.shutdownNow();
        }
    }

    private static void requireGrantWorks(URI url, String method, String body, String error) throws Exception {
        String rejection = send(url, "secret", method, body).body();
        assertThat(rejection).contains(error, "User:shop").doesNotContain(cluster.bootstrapServers());
        PrintedAdvice.grant(
                cluster, Json.MAPPER.readTree(rejection).findPath("whatToDo").asText());
        await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            HttpResponse<String> response = send(url, "secret", method, body);
            assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        });
    }

    private static HttpResponse<String> send(URI url, String password, String method, String body)
            throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(url)
                .header("Authorization", ApiServersIT.basic("shop", password))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
                .build();
        return HttpClient.newBuilder()
                .proxy(HttpClient.Builder.NO_PROXY)
                .build()
                .send(request, HttpResponse.BodyHandlers.ofString());
    }
}
