// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.ProcessSpec;
import io.kmirrord.testkit.process.SupervisedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs the containers of a pod spec as processes on the host's network, with the users, mounts and modes of the kubelet. */
final class Pod {
    private final Clusters clusters;
    private final Path dir;
    private final JsonNode spec;
    private final Map<String, String> secretValues = new HashMap<>();
    private int version;

    /** Creates the volumes. ConfigMaps among the resources are filled, and everything else is empty. */
    Pod(Clusters clusters, Path dir, JsonNode spec, List<JsonNode> resources) throws IOException {
        this.clusters = clusters;
        this.dir = dir;
        this.spec = spec;
        for (JsonNode resource : resources) {
            String name = resource.at("/metadata/name").asText();
            if (resource.path("kind").asText().equals("ConfigMap")
                    && source("/configMap/name", name).isPresent()) {
                Map<String, String> files = new HashMap<>();
                resource.get("data")
                        .properties()
                        .forEach(
                                file -> files.put(file.getKey(), file.getValue().asText()));
                configMap(name, files);
            }
        }
    }

    private Optional<JsonNode> source(String pointer, String name) {
        return spec.path("volumes")
                .valueStream()
                .filter(volume -> volume.at(pointer).asText().equals(name))
                .findFirst();
    }

    /** Returns the host's directory of a volume. */
    Path volume(String name) throws IOException {
        Path volume = dir.resolve(name);
        if (Files.notExists(volume)) {
            own(
                    Files.createDirectories(volume),
                    source("/name", name).filter(one -> one.has("secret")).isPresent() ? 03777 : 02777);
        }
        return volume;
    }

    private void own(Path file, int mode) throws IOException {
        Files.setAttribute(file, "unix:gid", spec.at("/securityContext/fsGroup").asInt());
        Files.setAttribute(file, "unix:mode", mode);
    }

    void configMap(String name, Map<String, String> files) throws IOException {
        publish(source("/configMap/name", name).orElseThrow().get("name").asText(), 0644, files);
    }

    void secret(String name, Map<String, String> files) throws IOException {
        JsonNode volume = source("/secret/secretName", name).orElseThrow();
        files.forEach((key, value) -> secretValues.put(name + "/" + key, value));
        publish(volume.get("name").asText(), volume.at("/secret/defaultMode").asInt(0644), files);
    }

    /** Writes a new directory, switches the link ..data to it, and removes the previous one. */
    void publish(String name, int mode, Map<String, String> files) throws IOException {
        Path volume = volume(name);
        Path data = volume.resolve("..data");
        Optional<Path> previous = Files.exists(data) ? Optional.of(data.toRealPath()) : Optional.empty();
        Path next = Files.createDirectory(volume.resolve("..version_" + version++));
        own(next, 02755);
        for (Map.Entry<String, String> file : files.entrySet()) {
            own(Files.writeString(next.resolve(file.getKey()), file.getValue()), mode);
        }
        Files.move(
                Files.createSymbolicLink(volume.resolve("..data_tmp"), next.getFileName()),
                data,
                StandardCopyOption.ATOMIC_MOVE);
        for (String key : files.keySet()) {
            if (!Files.isSymbolicLink(volume.resolve(key))) {
                Files.createSymbolicLink(volume.resolve(key), Path.of("..data", key));
            }
        }
        if (previous.isPresent()) {
            try (Stream<Path> old = Files.walk(previous.get())) {
                for (Path file : old.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    /** Starts a container. */
    SupervisedProcess start(String name, ImageTree image) throws IOException {
        JsonNode container = spec.get("containers")
                .valueStream()
                .filter(one -> one.get("name").asText().equals(name))
                .findFirst()
                .orElseThrow();
        List<String> mounts = new ArrayList<>();
        for (JsonNode mount : container.get("volumeMounts")) {
            String volume = mount.get("name").asText();
            mounts.add(volume(volume) + ":" + mount.get("mountPath").asText()
                    + (mount.path("readOnly").asBoolean() ? ":ro" : ":rw"));
        }
        JsonNode own = container.path("securityContext");
        JsonNode shared = spec.get("securityContext");
        List<String> command = new ArrayList<>(List.of(
                "setpriv",
                "--pdeathsig=keep",
                "--no-new-privs",
                "--reuid="
                        + own.path("runAsUser").asInt(shared.path("runAsUser").asInt()),
                "--regid="
                        + own.path("runAsGroup").asInt(shared.path("runAsGroup").asInt()),
                "--groups=" + shared.get("fsGroup"),
                "env"));
        for (JsonNode variable : container.path("env")) {
            JsonNode key = variable.at("/valueFrom/secretKeyRef");
            command.add(variable.get("name").asText() + "="
                    + variable.path("value")
                            .asText(secretValues.get(key.path("name").asText() + "/"
                                    + key.path("key").asText())));
        }
        container.get("command").forEach(word -> command.add(word.asText()));
        return clusters.manage(SupervisedProcess.start(new ProcessSpec(
                name,
                image.command(!own.path("readOnlyRootFilesystem").asBoolean(), mounts, command),
                Map.of(),
                dir,
                dir.resolve(name + ".log"))));
    }

    /** Returns the JVMs of a container that run a main class. */
    static List<ProcessHandle> jvms(SupervisedProcess container, String mainClass) {
        return ProcessHandle.of(container.pid()).stream()
                .flatMap(ProcessHandle::descendants)
                .filter(process ->
                        process.info().arguments().stream().flatMap(Stream::of).anyMatch(mainClass::equals))
                .toList();
    }

    /** Sends SIGTERM to pid 1 of a container, as the kubelet does, and returns its exit code. */
    static int terminate(SupervisedProcess container) {
        ProcessHandle.of(container.pid()).orElseThrow().children().forEach(ProcessHandle::destroy);
        assertThat(container.awaitExit(Duration.ofMinutes(1)))
                .as("%s stops", container)
                .isTrue();
        return container.exitCode().orElseThrow();
    }
}
