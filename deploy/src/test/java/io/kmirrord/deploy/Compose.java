// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/** The files of the Compose demo. */
final class Compose {
    static final Path DOCKER = Path.of("..", "docker").toAbsolutePath().normalize();

    private Compose() {}

    /** Parses with the YAML library itself, because Jackson does not support merge keys. */
    static JsonNode read(Path file) {
        try {
            Object tree = new Yaml(new SafeConstructor(new LoaderOptions())).load(Files.readString(file));
            return new ObjectMapper().valueToTree(tree);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static JsonNode service(String name) {
        return read(DOCKER.resolve("compose.yaml")).required("services").required(name);
    }

    /** Returns the properties file that is mounted into the daemon of a node, such as {@code east-1}. */
    static Path daemonSettings(String node) {
        for (JsonNode volume : service(node + "-kmirrord").required("volumes")) {
            String[] parts = volume.asText().split(":", -1);
            if (parts[1].equals("/etc/kmirrord/kmirrord.properties")) {
                return DOCKER.resolve(parts[0]);
            }
        }
        throw new AssertionError("compose.yaml mounts no kmirrord.properties into " + node + "-kmirrord");
    }
}
