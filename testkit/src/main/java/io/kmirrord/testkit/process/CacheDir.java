// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** The folder of files that are slow to create and always the same. It is safe to delete at any time. */
public final class CacheDir {
    private CacheDir() {}

    /** {@code $XDG_CACHE_HOME/kmirrord}, by default {@code ~/.cache/kmirrord}. */
    public static Path path() {
        var base = System.getenv("XDG_CACHE_HOME");
        return (base == null || base.isBlank() ? Path.of(System.getProperty("user.home"), ".cache") : Path.of(base))
                .resolve("kmirrord");
    }

    /** Replaces a file atomically, so that other JVMs never see a partial file. */
    public static void replace(Path file, byte[] content) throws IOException {
        Files.createDirectories(file.getParent());
        var temporary =
                Files.createTempFile(file.getParent(), file.getFileName().toString(), ".tmp");
        Files.write(temporary, content);
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }
}
