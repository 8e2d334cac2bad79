// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The images of all platforms are built from the same two archives. */
@Tag("packages")
final class ArchitecturesIT {
    /** Docker's names for the values of an ELF header's e_machine. */
    private static final Map<Short, String> PLATFORMS = Map.of((short) 62, "linux/amd64", (short) 183, "linux/arm64");

    private static final int ELF_MAGIC = 0x464c457f;
    private static final int MACHINE_OFFSET = 18;

    @TempDir
    Path folder;

    @Test
    void everyNativeLibraryIsShippedForEveryPublishedPlatform() throws IOException, InterruptedException {
        List<String> published = List.of(Files.readString(Path.of("..", ".github", "workflows", "release.yml"))
                .replaceFirst("(?s).*buildx build --platform (\\S+) .*", "$1")
                .split(",", -1));
        assertThat(published).containsExactlyInAnyOrderElementsOf(PLATFORMS.values());

        Map<String, Set<String>> libraries = new TreeMap<>();
        for (String name : Packages.NAMES) {
            try (Stream<Path> files =
                    Files.walk(Packages.unpackTar(name, Files.createDirectory(folder.resolve(name))))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    assertThat(platform(Files.newInputStream(file)))
                            .as("%s is the same on all platforms", file)
                            .isEmpty();
                    if (file.toString().endsWith(".jar")) {
                        collect(file, libraries);
                    }
                }
            }
        }
        assertThat(libraries)
                .containsKeys("netty-transport-native-epoll", "lz4-java", "snappy-java", "zstd-jni")
                .allSatisfy((library, platforms) ->
                        assertThat(platforms).as(library).containsAll(published));
    }

    private static void collect(Path jar, Map<String, Set<String>> libraries) throws IOException {
        String artifact = jar.getFileName().toString().replaceFirst("-[0-9].*", "");
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                if (entry.getName().matches("(?i).*(linux|META-INF/native).*\\.so")) {
                    platform(zip.getInputStream(entry))
                            .ifPresent(platform -> libraries
                                    .computeIfAbsent(artifact, key -> new TreeSet<>())
                                    .add(platform));
                }
            }
        }
    }

    /** Returns the platform of an ELF file, and closes the stream. */
    private static Optional<String> platform(InputStream file) throws IOException {
        try (file) {
            ByteBuffer header = ByteBuffer.wrap(file.readNBytes(MACHINE_OFFSET + Short.BYTES))
                    .order(ByteOrder.LITTLE_ENDIAN);
            return header.limit() > MACHINE_OFFSET + 1 && header.getInt(0) == ELF_MAGIC
                    ? Optional.of(PLATFORMS.getOrDefault(header.getShort(MACHINE_OFFSET), "other"))
                    : Optional.empty();
        }
    }
}
