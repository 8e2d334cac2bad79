// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class JdksTest {
    @TempDir
    Path dir;

    private Path jdk(String folder, String version) throws IOException {
        Path home = Files.createDirectories(dir.resolve(folder));
        Files.writeString(home.resolve("release"), "IMPLEMENTOR=\"x\"\nJAVA_VERSION=\"" + version + "\"\n");
        return home.toRealPath();
    }

    @Test
    void findsTheRunningJdkItsSiblingsAndThoseInTheEnvironment() throws IOException {
        Path running = jdk("jvm/a", "17.0.15");
        Path sibling = jdk("jvm/b", "25");
        Path named = jdk("elsewhere/c", "21.0.1");
        Map<String, String> environment = Map.of("JAVA_HOME_21_X64", named.toString(), "JAVA_HOME", "/nowhere");
        assertThat(Jdks.find(17, running, environment)).contains(running);
        assertThat(Jdks.find(25, running, environment)).contains(sibling);
        assertThat(Jdks.find(21, running, environment)).contains(named);
        assertThat(Jdks.find(2, running, environment)).isEmpty();
    }
}
