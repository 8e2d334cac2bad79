// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.daemon.config.ConfigFile;
import io.kmirrord.daemon.config.DaemonConfig;
import io.kmirrord.model.settings.SettingsException;
import io.kmirrord.testkit.cluster.KafkaClassPath;
import io.kmirrord.testkit.cluster.Versions;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** The parsers of the daemon and of Kafka accept the settings in the packages, the Compose demo and ImagesIT. */
final class ConfigFilesTest {
    private static final List<String> NODES = List.of("west-1", "east-1", "east-2", "east-3");
    private static final Path IMAGE_SOCKET = Path.of("/run/kmirrord-bridge/bridge.sock");

    private static DaemonConfig read(Path file) throws SettingsException {
        return new ConfigFile(file, Map.of()).read();
    }

    @Test
    void theDaemonAcceptsTheExample() throws SettingsException {
        assertThat(read(Path.of("etc/example.properties")).append().bridgeSocket())
                .hasParentRaw(IMAGE_SOCKET.getParent());
    }

    @Test
    void theDaemonAcceptsTheSettingsOfImagesIT(@TempDir Path folder) throws IOException, SettingsException {
        DaemonConfig config = read(Files.writeString(folder.resolve("kmirrord.properties"), Images.DAEMON_SETTINGS));
        assertThat(config.append().bridgeSocket()).isEqualTo(IMAGE_SOCKET);
        assertThat(config.destination().client().get("bootstrap.servers")).isEqualTo(Images.DESTINATION);
    }

    @ParameterizedTest
    @FieldSource("NODES")
    void eachDaemonOfTheDemoConnectsToItsOwnCluster(String node) throws SettingsException {
        DaemonConfig config = read(Compose.daemonSettings(node));
        assertThat(config.append().bridgeSocket()).isEqualTo(IMAGE_SOCKET);
        assertThat(config.destination().client().get("bootstrap.servers"))
                .asString()
                .contains(node + ":9092");
    }

    /** The broker's jars get their own class loader, so that they cannot influence the dependencies of the packages. */
    @Test
    void kafkaAcceptsTheEnvironmentOfEachNodeOfTheDemo() throws IOException, ReflectiveOperationException {
        List<URL> jars = new ArrayList<>();
        for (Path jar : KafkaClassPath.broker(Versions.DEFAULT)) {
            jars.add(jar.toUri().toURL());
        }
        ClassLoader own = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader broker =
                new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            Thread.currentThread().setContextClassLoader(broker);
            Class<?> parser = broker.loadClass("kafka.server.KafkaConfig");
            for (String node : NODES) {
                JsonNode environment = Compose.service(node).required("environment");
                Properties settings = brokerSettings(environment);
                Object config = parser.getMethod("fromProps", Properties.class, boolean.class)
                        .invoke(null, settings, false);
                Map<?, ?> known = (Map<?, ?>) parser.getMethod("values").invoke(config);
                assertThat(settings.stringPropertyNames()).isNotEmpty().allMatch(known::containsKey);
                assertThat(Uuid.fromString(environment.required("CLUSTER_ID").asText()))
                        .isNotIn(Uuid.RESERVED);
            }
        } finally {
            Thread.currentThread().setContextClassLoader(own);
        }
    }

    /** The Kafka image turns KAFKA_NODE_ID into node.id. */
    private static Properties brokerSettings(JsonNode environment) {
        Properties settings = new Properties();
        for (Map.Entry<String, JsonNode> variable : environment.properties()) {
            if (variable.getKey().startsWith("KAFKA_") && !variable.getKey().equals("KAFKA_HEAP_OPTS")) {
                String key = variable.getKey().substring("KAFKA_".length());
                settings.setProperty(
                        key.toLowerCase(Locale.ROOT).replace('_', '.'),
                        variable.getValue().asText());
            }
        }
        return settings;
    }
}
