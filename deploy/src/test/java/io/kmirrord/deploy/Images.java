// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kmirrord.testkit.cluster.Versions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.images.builder.ImageFromDockerfile;
import org.testcontainers.utility.DockerImageName;

/** The images of this repository, built from the packages of this build. */
final class Images {
    /** Addresses of the two brokers in the container network. */
    static final String SOURCE = "west:19092";

    static final String DESTINATION = "east:19092";

    /** ImagesIT runs the daemon with these; ConfigFilesTest parses them without a Docker engine. */
    static final String DAEMON_SETTINGS = "bootstrap.servers=" + DESTINATION + "\n" + """
            bridge.socket=/run/kmirrord-bridge/bridge.sock
            http.listen=0.0.0.0:9464
            sources.unlisted.allowed=true
            """;

    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

    private Images() {}

    static void assumeEngine() {
        assumeTrue(
                DockerClientFactory.instance().isDockerAvailable(),
                "no Docker engine responds: run .ci/run docker, which starts one");
    }

    /** The base of our Kafka image, or the stand-in that .ci/engine names. */
    static DockerImageName stockKafka() {
        return DockerImageName.parse(System.getenv().getOrDefault("KAFKA_IMAGE", "apache/kafka:" + Versions.DEFAULT))
                .asCompatibleSubstituteFor("apache/kafka");
    }

    /** The same under a fixed name. */
    static ImageFromDockerfile stock() {
        return new ImageFromDockerfile("kmirrord-it-stock", true)
                .withDockerfileFromBuilder(file -> file.from(stockKafka().asCanonicalNameString()));
    }

    /** The daemon. */
    static ImageFromDockerfile kmirrord() throws IOException {
        Path bridge = Packages.tar("kmirrord-bridge");
        return image("kmirrord", "kmirrord").withFileFromPath("deploy/target/" + bridge.getFileName(), bridge);
    }

    /** A Kafka node with the storage bridge. */
    static ImageFromDockerfile kafka() throws IOException {
        return image("kafka", "kmirrord-bridge");
    }

    private static Map<String, String> baseImages() {
        Map<String, String> named = new HashMap<>(System.getenv());
        named.keySet().retainAll(Set.of("JAVA_IMAGE", "KAFKA_IMAGE"));
        return named;
    }

    private static ImageFromDockerfile image(String folder, String name) throws IOException {
        Path tar = Packages.tar(name);
        return new ImageFromDockerfile("kmirrord-it-" + folder, true)
                .withBuildArgs(baseImages())
                .withFileFromPath("docker", ROOT.resolve("docker"))
                .withFileFromPath("deploy/target/" + tar.getFileName(), tar)
                .withFileFromPath(
                        "Dockerfile", ROOT.resolve("docker").resolve(folder).resolve("Dockerfile"));
    }
}
