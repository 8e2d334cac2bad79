// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import io.kmirrord.testkit.cluster.KafkaClassPath;
import io.kmirrord.testkit.cluster.KafkaVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The directories /opt and /usr/local/bin of an image, and its environment. The host provides the rest. */
record ImageTree(Path dir, Map<String, String> environment) {
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

    private static ImageTree empty(Path dir) throws IOException {
        for (String directory : List.of("opt", "usr/local/bin", "root")) {
            Files.createDirectories(dir.resolve(directory));
        }
        return new ImageTree(dir, new HashMap<>(Map.of("PATH", "/jdk/bin:/usr/local/bin:/usr/bin")));
    }

    /** A stock broker, started by /opt/kafka/kafka_run.sh. */
    static ImageTree kafka(Path dir, KafkaVersion version) throws IOException {
        Path libs = Files.createDirectories(dir.resolve("opt/kafka/libs"));
        for (Path jar : KafkaClassPath.broker(version)) {
            Files.copy(jar, libs.resolve(jar.getFileName()));
        }
        Files.createDirectory(libs.resolveSibling("custom-config"));
        Files.copy(Path.of("src/test/sh/start-kafka"), libs.resolveSibling("kafka_run.sh"));
        return empty(dir);
    }

    static ImageTree kmirrord(Path dir) throws IOException, InterruptedException {
        return empty(dir).with("kmirrord");
    }

    /** Carries out ADD, COPY, ENV and RUN of docker/NAME/Dockerfile, up to the creation of users. */
    ImageTree with(String name) throws IOException, InterruptedException {
        for (String line : Files.readString(ROOT.resolve("docker/" + name + "/Dockerfile"))
                .replace("\\\n", "")
                .lines()
                .toList()) {
            String[] words = line.split("[ =]", -1);
            if (line.startsWith("ADD ")) {
                Tool.output("sh", "-c", "cd .. && tar -xzf " + words[1] + " -C \"$0\"", dir + words[2]);
            } else if (line.startsWith("COPY ") && !line.startsWith("COPY --from=java ")) {
                Files.copy(ROOT.resolve(words[1]), Path.of(dir + words[2]));
            } else if (line.startsWith("ENV ")) {
                environment.put(words[1], words[2]);
            } else if (line.startsWith("RUN ")) {
                String script = line.substring("RUN ".length()).replaceFirst("&& groupadd.*", "");
                Tool.output(
                        command(true, List.of(), List.of("sh", "-c", script)).toArray(String[]::new));
            }
        }
        return this;
    }

    /**
     * Returns a command line that runs a command as pid 1 of a container.
     *
     * @param mounts each SOURCE:TARGET:ro or SOURCE:TARGET:rw
     */
    List<String> command(boolean writable, List<String> mounts, List<String> command) {
        String mode = writable ? "rw" : "ro";
        List<String> all = new ArrayList<>(List.of(
                "unshare",
                "--mount",
                "--pid",
                "--fork",
                "--kill-child",
                ROOT + "/deploy/src/test/sh/run-container",
                dir + "/root",
                mode,
                System.getProperty("java.home") + ":/jdk:ro",
                dir + "/opt:/opt:" + mode,
                dir + "/usr/local/bin:/usr/local/bin:" + mode));
        all.addAll(mounts);
        all.addAll(List.of("--", "/usr/bin/env", "-i"));
        environment.forEach((key, value) -> all.add(key + "=" + value));
        all.addAll(command);
        return all;
    }
}
