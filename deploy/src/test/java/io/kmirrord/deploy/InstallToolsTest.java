// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The first shard on a machine gets its programs installed. The package managers in this test only print their arguments. */
final class InstallToolsTest {
    private static final Pattern SHARD = Pattern.compile("^@Tag\\(\"(\\w+)\"\\)", Pattern.MULTILINE);

    @TempDir
    Path machine;

    @BeforeEach
    void createMachine() throws IOException {
        String script = Files.readString(Path.of("../.ci/install-tools"));
        // Hides the servers that this host has installed.
        program("install-tools", script.replace("/usr/sbin/", machine + "/"));
        program("sudo", "#!/bin/sh\nexec \"$@\"\n");
        for (String manager : List.of("apt-get", "micromamba", "npm")) {
            program(manager, "#!/bin/sh\necho \"$@\" >&2\n");
        }
        // Nothing is downloaded, so the node's packages cannot be unpacked.
        Files.createDirectory(machine.resolve("tools-node"));
    }

    @ParameterizedTest
    @CsvSource({"HaProxy, haproxy", "MariaDb, mariadb-server-core", "Kubectl, kubernetes-client"})
    void everyShardThatUsesAFixtureGetsItsPackage(String fixture, String needed)
            throws IOException, InterruptedException {
        Set<String> shards = shardsUsing(fixture);
        assertThat(shards).isNotEmpty();
        for (String shard : shards) {
            assertThat(installedFor(shard)).as("shard %s", shard).contains(needed);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"docker", "kubelet"})
    void theStandInsOfTheEngineGetHaProxy(String shard) throws IOException, InterruptedException {
        assertThat(installedFor(shard)).contains("haproxy");
    }

    private static Set<String> shardsUsing(String fixture) throws IOException {
        Pattern use = Pattern.compile("\\b" + fixture + "\\b");
        Set<String> shards = new TreeSet<>();
        for (String module : List.of("it", "deploy")) {
            try (Stream<Path> files = Files.walk(Path.of("..", module, "src/test/java"))) {
                for (Path file : files.filter(each -> each.toString().endsWith("IT.java"))
                        .toList()) {
                    String source = Files.readString(file);
                    Matcher shard = SHARD.matcher(source);
                    if (use.matcher(source).find() && shard.find()) {
                        shards.add(shard.group(1));
                    }
                }
            }
        }
        return shards;
    }

    private String installedFor(String shard) throws IOException, InterruptedException {
        Tool tool = Tool.run(
                Map.of("PATH", machine + ":" + System.getenv("PATH")),
                List.of(machine + "/install-tools", machine + "/tools", shard));
        assertThat(tool.exitCode()).as(tool.output()).isZero();
        return tool.output();
    }

    private void program(String name, String text) throws IOException {
        Files.setPosixFilePermissions(
                Files.writeString(machine.resolve(name), text), PosixFilePermissions.fromString("rwx------"));
    }
}
