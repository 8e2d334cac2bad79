// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.security;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Properties files that contain passwords. At no time can another user read them. */
public final class SecretFile {
    private SecretFile() {}

    /** {@link #write(Path, String)} of properties, a line each. */
    public static Path write(Path file, Map<String, ?> properties) {
        return write(
                file,
                new TreeMap<>(properties)
                        .entrySet().stream()
                                .map(entry -> entry.getKey() + "=" + entry.getValue() + "\n")
                                .collect(Collectors.joining()));
    }

    /** Writes a file with mode 0600, replacing any existing one, and creates its folders with 0700. Returns the file. */
    public static Path write(Path file, String text) {
        try {
            Files.createDirectories(
                    file.toAbsolutePath().getParent(),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            Files.deleteIfExists(file);
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            return Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }
}
