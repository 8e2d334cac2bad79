// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The options that end the program without starting a daemon. */
final class MainOptionsTest {
    @TempDir
    Path folder;

    private record Result(int exitCode, String out, String err) {}

    @ParameterizedTest
    @ValueSource(strings = {"--help", "-h"})
    void helpGoesToStdout(String option) throws IOException, InterruptedException {
        Result help = run(option);
        assertThat(help.out()).startsWith("Usage: kmirrord FILE").contains("--version", "KMIRRORD_OPTIONS");
        assertThat(help.exitCode()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--version", "-V"})
    void theVersionIncludesTheCommit(String option) throws IOException, InterruptedException {
        Path resources = Files.createDirectories(folder.resolve("io/kmirrord"));
        Files.writeString(resources.resolve("commit.txt"), "0123456789ab\n");
        Result version = run(option);
        assertThat(version.out()).startsWith("kmirrord " + Version.TEXT + "\n").endsWith("\ncommit 0123456789ab\n");
        assertThat(version.exitCode()).isZero();
    }

    @Test
    void anUnknownOptionIsNotReportedAsAMissingFile() throws IOException, InterruptedException {
        Result unknown = run("--verison");
        assertThat(unknown.err()).contains("Unknown option '--verison'", "kmirrord --help");
        assertThat(unknown.exitCode()).isEqualTo(Main.USAGE);
    }

    private Result run(String option) throws IOException, InterruptedException {
        Path out = folder.resolve("out");
        Path err = folder.resolve("err");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        folder + File.pathSeparator + System.getProperty("java.class.path"),
                        Main.class.getName(),
                        option)
                .redirectOutput(out.toFile())
                .redirectError(err.toFile())
                .start();
        try {
            assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
            return new Result(process.exitValue(), Files.readString(out), Files.readString(err));
        } finally {
            process.destroyForcibly();
        }
    }
}
