// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;

/** The demo's Compose file is consistent, as far as can be checked without a container engine. */
final class ComposeFileTest {
    private static final Path DOCKER = Compose.DOCKER;
    private static final int HTTP_PORT = 9464;

    private final JsonNode compose = Compose.read(DOCKER.resolve("compose.yaml"));

    private static List<String> texts(JsonNode list) {
        return StreamSupport.stream(list.spliterator(), false)
                .map(JsonNode::asText)
                .toList();
    }

    private List<Map.Entry<String, JsonNode>> services(String suffix) {
        List<Map.Entry<String, JsonNode>> found = new ArrayList<>();
        compose.path("services").properties().forEach(entry -> {
            if (entry.getKey().endsWith(suffix)) {
                found.add(entry);
            }
        });
        return found;
    }

    /** Compose itself checks the file against its schema, wherever it is installed. */
    @Test
    void composeAcceptsTheFile() throws IOException, InterruptedException {
        String file = DOCKER.resolve("compose.yaml").toString();
        for (List<String> program : List.of(List.of("docker", "compose"), List.of("docker-compose"))) {
            List<String> version = new ArrayList<>(program);
            version.add("version");
            if (starts(version)) {
                List<String> check = new ArrayList<>(program);
                check.addAll(List.of("-f", file, "config", "--quiet"));
                Tool checked = Tool.run(Map.of(), check);
                assertThat(checked.exitCode()).as(checked.output()).isZero();
                return;
            }
        }
        assumeTrue(false, "neither docker compose nor docker-compose is here: install one to run this test");
    }

    private static boolean starts(List<String> command) throws InterruptedException {
        try {
            return Tool.run(Map.of(), command).exitCode() == 0;
        } catch (IOException e) {
            // Not installed.
            return false;
        }
    }

    @Test
    void everyNodeHasADaemonThatSharesItsSocketFolder() {
        assertThat(services("-kmirrord")).hasSize(4).allSatisfy(daemon -> {
            String node = daemon.getKey().substring(0, daemon.getKey().length() - "-kmirrord".length());
            String volume = node + "-bridge:/run/kmirrord-bridge";
            assertThat(texts(daemon.getValue().path("volumes"))).contains(volume);
            assertThat(texts(compose.path("services").path(node).path("volumes")))
                    .contains(volume);
            assertThat(compose.path("volumes").has(node + "-bridge")).isTrue();
            assertThat(daemon.getValue().path("depends_on").has(node)).isTrue();
        });
    }

    @Test
    void everyReferencedFileExists() {
        services("").forEach(service -> {
            texts(service.getValue().path("volumes")).stream()
                    .filter(mount -> mount.startsWith("."))
                    .forEach(mount -> assertThat(DOCKER.resolve(mount.substring(0, mount.indexOf(':'))))
                            .exists());
            service.getValue()
                    .path("depends_on")
                    .fieldNames()
                    .forEachRemaining(name ->
                            assertThat(compose.path("services").has(name)).isTrue());
        });
    }

    /** Services that share a build race for its tag, and anyone can publish an image of our name on Docker Hub. */
    @Test
    void noServiceBuildsOrPullsOurImages() {
        assertThat(services(""))
                .noneMatch(service -> service.getValue().has("build"))
                .filteredOn(service -> service.getValue().path("image").asText().startsWith("kmirrord"))
                .isNotEmpty()
                .allMatch(service ->
                        service.getValue().path("pull_policy").asText().equals("never"));
    }

    @Test
    void theNodesOnlyAddADiskFloorToTheSettingsOfTheImage() throws IOException {
        String options = Compose.service("west-1")
                .requiredAt("/environment/JDK_JAVA_OPTIONS")
                .asText();
        assertThat(Files.readAllLines(DOCKER.resolve("kafka/Dockerfile")))
                .contains("ENV JDK_JAVA_OPTIONS=" + options.replaceFirst(",disk.floor.bytes=\\d+$", ""));
    }

    @Test
    void portsArePublishedOnlyOnThisHost() {
        List<String> ports = new ArrayList<>();
        services("").forEach(service -> ports.addAll(texts(service.getValue().path("ports"))));
        assertThat(ports).hasSize(7).doesNotHaveDuplicates().allMatch(port -> port.startsWith("127.0.0.1:"));
    }

    @Test
    void prometheusScrapesEveryDaemon() throws IOException, InterruptedException {
        List<String> targets = new ArrayList<>();
        Compose.read(DOCKER.resolve("prometheus.yml"))
                .path("scrape_configs")
                .findValues("targets")
                .forEach(list -> targets.addAll(texts(list)));
        assertThat(targets)
                .containsExactlyInAnyOrderElementsOf(services("-kmirrord").stream()
                        .map(daemon -> daemon.getKey() + ":" + HTTP_PORT)
                        .toList());
    }

    @Test
    void promtoolAcceptsTheScrapeConfig() throws IOException, InterruptedException {
        Tool.assumeThere("promtool");
        Tool.output(
                "promtool", "check", "config", DOCKER.resolve("prometheus.yml").toString());
    }
}
