// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The builds of cli/mirrorctl, in a clone whose Maven wrapper only prints its arguments. */
final class CloneLauncherTest {
    private static final String REPACKAGE = "-Dmaven.jar.forceCreation=true";

    @TempDir
    Path clone;

    @ParameterizedTest
    @ValueSource(strings = {"kill -KILL $$", "exit 1"})
    void onlyTheBuildAfterAnUnfinishedOneReplacesEveryJar(String end) throws IOException, InterruptedException {
        Files.createDirectory(clone.resolve("cli"));
        Files.copy(Path.of("../cli/mirrorctl"), clone.resolve("cli/mirrorctl"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.setPosixFilePermissions(
                Files.writeString(clone.resolve("mvnw"), "#!/bin/sh\necho \"$@\"\neval \"$END\"\n"),
                PosixFilePermissions.fromString("rwx------"));

        assertThat(build(end)).contains("the build failed").doesNotContain(REPACKAGE);
        assertThat(build("exit 0")).contains(REPACKAGE);
        assertThat(build("exit 0")).contains(" package").doesNotContain(REPACKAGE);
    }

    /** Each call builds, because the wrapper creates no jar. */
    private String build(String end) throws IOException, InterruptedException {
        return Tool.run(Map.of("END", end), List.of(clone + "/cli/mirrorctl", "--version"))
                .output();
    }
}
