// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.ClusterOffsets;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.mirror.Release;
import io.kmirrord.testkit.process.JavaCommand;
import io.kmirrord.testkit.process.SupervisedProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;

/**
 * A mirror that an earlier release failed over through its admin API. One topic has an offset gap, and the other has no mark.
 *
 * @param operation the earlier release's last response
 */
record StoppedMirror(UpgradedSite site, JsonNode operation) {
    private static final String NAME = "archive";
    private static final String WITH_GAP = "clicks";
    private static final String STATE_LOG = "schemas";
    private static final List<String> TOPICS = List.of(WITH_GAP, STATE_LOG);
    private static final int RECORDS = 5;
    private static final long GAP = 1_000_000;
    private static final Pattern LISTENING = Pattern.compile("listening on (http://127\\.0\\.0\\.1:\\d+)\\R");

    /** Mirrors both topics from the site's source profile west, and fails them over. */
    static StoppedMirror create(KafkaCluster source, UpgradedSite site, Release former) throws IOException {
        Records.create(source, WITH_GAP, 1, 1);
        Records.create(source, new NewTopic(STATE_LOG, 1, (short) 1).configs(Map.of("retention.ms", "-1")));
        TOPICS.forEach(topic -> Records.write(source, topic, 1, RECORDS));
        site.formerMirrorctl("create", NAME, "--source", "west", "--topics", String.join(",", TOPICS));
        site.formerMirrorctl("start", NAME);
        TOPICS.forEach(topic -> awaitEnd(site, topic, RECORDS));
        return new StoppedMirror(site, failOver(site, former));
    }

    /** Requires that this build's server recognizes the request, instead of rejecting or repeating it. */
    void requireSameResultOfARetry() throws IOException {
        JsonNode retried = failOver(site, Release.present());
        assertThat(operation.properties())
                .allSatisfy(field -> assertThat(retried.path(field.getKey()))
                        .as(field.getKey())
                        .isEqualTo(field.getValue()));
    }

    /** Requires that a restart counts neither the gap as records, nor the state log's first client write as the mark. */
    void requireCountedClientWrites() {
        TOPICS.forEach(topic -> Records.write(site.cluster(), topic, 1, 1));
        awaitEnd(site, WITH_GAP, RECORDS + GAP + 2);
        awaitEnd(site, STATE_LOG, RECORDS + 1);
        for (String topic : TOPICS) {
            Console start = Console.at(site.cluster(), "start", NAME, "--topics", topic, "--timeout", "180s");
            assertThat(start.exitCode()).as("%s", start).isEqualTo(ExitCode.REFUSED);
            assertThat(start.out() + start.err()).containsPattern("--confirm-loss 1\\b");
        }
    }

    private static void awaitEnd(UpgradedSite site, String topic, long offset) {
        try (ClusterOffsets offsets = new ClusterOffsets(site.cluster().bootstrapServers())) {
            await().atMost(UpgradedSite.PATIENCE)
                    .untilAsserted(() -> assertThat(
                                    offsets.find(new TopicPartition(topic, 0)).map(end -> end.highWatermark()))
                            .as(topic)
                            .contains(offset));
        }
    }

    /** Repeats one request to a server of a release until its operation has succeeded, and returns the operation. */
    private static JsonNode failOver(UpgradedSite site, Release release) throws IOException {
        Path log = Files.createTempFile(site.dir(), "serve-", ".log");
        JavaCommand serve = new JavaCommand("serve", "io.kmirrord.cli.Mirrorctl", release.classPath())
                .jvmOptions(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"))
                .arguments(List.of(
                        "serve",
                        "--evaluation",
                        "--listen=127.0.0.1:0",
                        "--bootstrap-server=" + site.cluster().bootstrapServers()));
        try (SupervisedProcess server = SupervisedProcess.start(serve.build(site.dir(), log))) {
            String output = await().atMost(UpgradedSite.PATIENCE)
                    .until(
                            () -> Files.readString(log),
                            text -> LISTENING.matcher(text).find()
                                    || server.exitCode().isPresent());
            Matcher address = LISTENING.matcher(output);
            assertThat(address.find()).as(output).isTrue();
            HttpClient client =
                    HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
            HttpRequest request = HttpRequest.newBuilder(
                            URI.create(address.group(1) + "/v1/mirrors/" + NAME + "/failover"))
                    .header("Content-Type", "application/json")
                    .header("Idempotency-Key", "before-the-upgrade")
                    .POST(HttpRequest.BodyPublishers.ofString(
                            "{\"yes\": true, \"timeout\": \"180s\", \"offsetGap\": " + GAP + "}"))
                    .build();
            JsonNode operation = await().atMost(UpgradedSite.PATIENCE)
                    .pollInterval(Duration.ofSeconds(1))
                    .until(
                            () -> new ObjectMapper()
                                    .readTree(client.send(request, HttpResponse.BodyHandlers.ofString())
                                            .body()),
                            response -> !response.path("state").asText().equals("RUNNING"));
            assertThat(operation.path("state").asText()).as("%s", operation).isEqualTo("SUCCEEDED");
            return operation;
        }
    }
}
