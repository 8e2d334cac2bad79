// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commit that a build records, in a clone and in source trees without git. */
final class WriteCommitTest {
    private static final String SCRIPT = "deploy/build-info/write-commit";

    @TempDir
    Path clone;

    private String head = "";

    @BeforeEach
    void createRepository() throws IOException, InterruptedException {
        Tool.assumeThere("git");
        copyScript(clone);
        Files.copy(Path.of("..", ".gitattributes"), clone.resolve(".gitattributes"));
        git("init");
        git("add", ".");
        git("-c", "user.name=test", "-c", "user.email=test@localhost", "commit", "--no-gpg-sign", "-m", "test");
        head = git("rev-parse", "HEAD").substring(0, 12);
    }

    @Test
    void aCloneReportsItsHeadAndWhetherItWasModified() throws IOException, InterruptedException {
        assertThat(write(clone)).hasContent(head);
        FileTime old = FileTime.fromMillis(1_000);
        Files.setLastModifiedTime(write(clone), old);
        assertThat(Files.getLastModifiedTime(write(clone))).isEqualTo(old);
        Files.writeString(clone.resolve(".gitattributes"), "");
        assertThat(write(clone)).hasContent(head + "-dirty");
    }

    @Test
    void anArchiveReportsTheCommitThatItWasCreatedFrom(@TempDir Path unpacked)
            throws IOException, InterruptedException {
        git("archive", "--output=source.tar", "HEAD");
        Tool.output("tar", "-xf", clone.resolve("source.tar").toString(), "-C", unpacked.toString());
        assertThat(write(unpacked)).hasContent(head);
    }

    @Test
    void aCopyInsideAnotherRepositoryReportsUnknown() throws IOException, InterruptedException {
        Path vendored = clone.resolve("vendor/kmirrord");
        copyScript(vendored);
        assertThat(write(vendored)).hasContent("unknown");
    }

    /** Restores the placeholder, in case these sources come from an archive. */
    private static void copyScript(Path root) throws IOException {
        String script = Files.readString(Path.of("..", SCRIPT))
                .replaceFirst("archived='[0-9a-f]+'", "archived='\\$Format:%H\\$'");
        Files.createDirectories(root.resolve(SCRIPT).getParent());
        Files.writeString(root.resolve(SCRIPT), script);
    }

    private static Path write(Path root) throws IOException, InterruptedException {
        Path file = root.resolve("target/commit.txt");
        Tool.output("sh", root.resolve(SCRIPT).toString(), file.toString());
        return file;
    }

    private String git(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("git", "-C", clone.toString()));
        command.addAll(List.of(arguments));
        return Tool.output(command.toArray(String[]::new));
    }
}
