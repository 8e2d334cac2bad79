// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ClassArchiveTest {
    private static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");

    /** The second class is outside the libraries, like those of the bridge. */
    private static final String RECORD = """
            java/lang/Object id: 0
            agent/Absent id: 1
            org/junit/jupiter/api/Test id: 2
            """;

    @TempDir
    Path dir;

    @ParameterizedTest
    @ValueSource(strings = {"super: 0 interfaces: 1", "super: 1"})
    void aClassOfAnotherLoaderMayHaveASupertypeOutsideTheLibraries(String supertypes) throws Exception {
        requireUsableArchive(RECORD + "agent/Generated id: 3 " + supertypes + " source: " + library() + "\n");
    }

    @Test
    void theRecordMayEndWithinALine() throws Exception {
        requireUsableArchive(RECORD + "java/lang/String id:");
    }

    private void requireUsableArchive(String record) throws Exception {
        Path archive = dir.resolve("archive.jsa");
        ClassArchive.build(JAVA, library(), record, archive, dir);

        Path log = dir.resolve("content.log");
        List<String> command = List.of(
                JAVA.toString(),
                "--enable-native-access=ALL-UNNAMED",
                "-XX:+UseSerialGC",
                "-XX:SharedArchiveFile=" + archive,
                "-XX:+PrintSharedArchiveAndExit",
                "-cp",
                library());
        try (SupervisedProcess reader =
                SupervisedProcess.start(new ProcessSpec("reader", command, Map.of(), dir, log))) {
            assertThat(reader.awaitExit(Duration.ofMinutes(1))).isTrue();
        }
        assertThat(Files.readString(log)).contains("org.junit.jupiter.api.Test", "archive is valid");
    }

    private static String library() throws Exception {
        return Path.of(Test.class
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .toURI())
                .toString();
    }
}
