// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import static io.kmirrord.deploy.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The one-node Kubernetes cluster of .ci/node/run, in whose network this JVM must run. */
record Node(Path dir) {
    /** For a step that starts JVMs on a busy host. */
    static final Duration SLOW = Duration.ofMinutes(8);

    static Node assumeRunning() {
        String dir = System.getenv("NODE_DIR");
        assumeTrue(dir != null, "no Kubernetes node runs: run .ci/run kubelet, which starts one");
        return new Node(Path.of(dir));
    }

    /** Copies an image of the Docker engine to the node, and gives it this fully qualified name there. */
    void load(String image, String name) throws IOException, InterruptedException {
        String script = "set -o pipefail; docker save $1 | $0 images import - && $0 images tag docker.io/library/$1 $2";
        Tool load = Tool.run(Map.of(), List.of("bash", "-c", script, dir + "/bin/ctr", image + ":latest", name), SLOW);
        assertThat(load.exitCode()).as(load.output()).isZero();
    }

    Tool run(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(arguments));
        command.add(0, dir + "/bin/kubectl");
        return Tool.run(Map.of("KUBERC", "off"), command, SLOW);
    }

    /** Runs a command that must succeed. No argument may contain a space. */
    String kubectl(String arguments) throws IOException, InterruptedException {
        Tool tool = run(arguments.split(" ", -1));
        assertThat(tool.exitCode())
                .as("kubectl %s: %s", arguments, tool.output())
                .isZero();
        return tool.output();
    }

    /** Runs a shell script that must succeed in a container. */
    String exec(String pod, String container, String script) throws IOException, InterruptedException {
        System.out.println(Instant.now() + " " + pod + ": " + script);
        Tool tool = run("exec", pod, "--container=" + container, "--", "sh", "-ec", script);
        assertThat(tool.exitCode()).as("%s: %s", script, tool.output()).isZero();
        return tool.output();
    }

    /** Creates or replaces a Secret. */
    void secret(String name, Map<String, String> files) throws IOException, InterruptedException {
        Path file = dir.resolve("secret.yaml");
        Kubectl.YAML.writeValue(
                file.toFile(),
                Map.of("apiVersion", "v1", "kind", "Secret", "metadata", Map.of("name", name), "stringData", files));
        kubectl("apply -f " + file);
    }

    JsonNode pod(String name) throws IOException, InterruptedException {
        return Kubectl.YAML.readTree(kubectl("get pod " + name + " -o json"));
    }

    /** Waits until a pod exists and is ready, and returns it. */
    JsonNode awaitReady(String name) throws IOException, InterruptedException {
        eventually(SLOW, () -> kubectl("wait --for=condition=Ready --timeout=1m pod/" + name));
        System.out.println(Instant.now() + " " + name + " is ready");
        return pod(name);
    }

    /** Writes the events, and the description and logs of each pod. */
    void saveLogs(Path target) throws IOException, InterruptedException {
        Files.createDirectories(target);
        Files.writeString(target.resolve("events.log"), run("events").output());
        for (String pod : kubectl("get pods -o name").lines().toList()) {
            Files.writeString(
                    target.resolve(pod.replace('/', '-') + ".log"),
                    run("describe", pod).output()
                            + run("logs", pod, "--all-containers", "--prefix").output());
        }
    }
}
