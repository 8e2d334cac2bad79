// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CoverageTest {
    @Test
    void otherAgentsAreNotPassedToChildProcesses() {
        assertThat(Coverage.options(List.of("-Xmx1g", "-javaagent:/lib/other.jar=destfile=/data/a.exec")))
                .isEmpty();
    }

    @Test
    void aChildProcessWritesBesideTheFileOfItsParent(@TempDir Path dir) throws IOException {
        String jacoco = "-javaagent:/lib/org.jacoco.agent-runtime.jar=destfile=" + dir + "/it.exec,includes=io.*";

        List<String> options = Coverage.options(List.of("-Xmx1g", jacoco));

        assertThat(options).hasSize(2).startsWith(jacoco + ",output=none");
        assertThat(options.get(1)).endsWith(".jar=" + dir);
        try (var jar = new JarFile(options.get(1).replaceAll("^-javaagent:|=.*$", ""))) {
            String agent = jar.getManifest().getMainAttributes().getValue("Premain-Class");
            assertThat(jar.getEntry(agent.replace('.', '/') + ".class")).isNotNull();
        }
    }
}
