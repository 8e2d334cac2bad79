// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code cli/mirrorctl} in a new clone, with stand-ins for {@code uname} and the build. */
final class CloneLauncherTest {
    private static final String BUILD = "the build started";
    private static final String REPACKAGE = "-Dmaven.jar.forceCreation=true";

    @TempDir
    Path clone;

    @ParameterizedTest
    @ValueSource(strings = {"demo", "sandbox up", "bench --quick"})
    void localClustersAreRejectedOnMacOsBeforeTheBuild(String arguments) throws Exception {
        Tool launcher = run("Darwin", arguments);
        assertThat(launcher.exitCode()).isEqualTo(3);
        assertThat(launcher.output())
                .contains("Darwin", "Linux", "docker/demo up")
                .doesNotContain(BUILD);
    }

    @ParameterizedTest
    @CsvSource({"Linux,demo", "Darwin,describe demo"})
    void everythingElseIsBuilt(String system, String arguments) throws Exception {
        assertThat(run(system, arguments).output()).contains(BUILD);
    }

    /** Each call builds, because the stand-in creates no jar. */
    @ParameterizedTest
    @ValueSource(strings = {"kill -KILL $$", "exit 1"})
    void onlyTheBuildAfterAnUnfinishedOneReplacesEveryJar(String end) throws IOException, InterruptedException {
        assertThat(run("Linux", "--version", end).output())
                .contains("the build failed")
                .doesNotContain(REPACKAGE);
        assertThat(run("Linux", "--version", "exit 0").output()).contains(REPACKAGE);
        assertThat(run("Linux", "--version", "exit 0").output())
                .contains(" package")
                .doesNotContain(REPACKAGE);
    }

    private Tool run(String system, String arguments) throws IOException, InterruptedException {
        return run(system, arguments, "exit 1");
    }

    private Tool run(String system, String arguments, String endOfBuild) throws IOException, InterruptedException {
        Path launcher = Files.copy(
                Path.of("..", "cli", "mirrorctl"),
                Files.createDirectories(clone.resolve("cli")).resolve("mirrorctl"),
                StandardCopyOption.REPLACE_EXISTING);
        script("uname", "echo " + system);
        script("mvnw", "echo " + BUILD + " \"$@\"; " + endOfBuild);
        List<String> command = new ArrayList<>(List.of("sh", launcher.toString()));
        command.addAll(List.of(arguments.split(" ", -1)));
        return Tool.run(Map.of("PATH", clone + ":" + System.getenv("PATH")), command);
    }

    private void script(String name, String commands) throws IOException {
        Path file = Files.writeString(clone.resolve(name), "#!/bin/sh\n" + commands + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }
}
