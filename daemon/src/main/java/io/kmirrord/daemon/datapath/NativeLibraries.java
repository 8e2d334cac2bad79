// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the directory into which snappy and zstd unpack their native libraries. Hardened hosts mount the temporary directory with
 * {@code noexec}, and others {@code /var}, so neither fits everywhere. snappy and lz4 can fall back to slower Java code. Stateless; blocks.
 */
public final class NativeLibraries {
    private static final Logger LOG = LoggerFactory.getLogger(NativeLibraries.class);
    private static final List<String> PROPERTIES = List.of("org.xerial.snappy.tempdir", "ZstdTempFolder");

    /** Daemons can share data.dir, and another one may be about to load a younger file. */
    private static final Duration LOADED_AFTER = Duration.ofMinutes(1);

    private NativeLibraries() {}

    /**
     * Redirects the libraries to data.dir if the temporary directory is unusable, unless the operator chose a directory.
     *
     * @param system the system properties, before any batch is decompressed
     * @return the problem, if neither directory is usable
     */
    public static Optional<String> place(Properties system, Path dataDir) {
        Path temporary = Path.of(system.getProperty("java.io.tmpdir"));
        if (system.keySet().containsAll(PROPERTIES)) {
            return Optional.empty();
        }
        try {
            requireExecutable(temporary);
            return Optional.empty();
        } catch (IOException e) {
            LOG.info("native libraries cannot be loaded from {}; trying data.dir: {}", temporary, e.toString());
        }
        Path own = dataDir.toAbsolutePath().resolve("native");
        try {
            requireExecutable(Files.createDirectories(own));
            PROPERTIES.forEach(property -> system.putIfAbsent(property, own.toString()));
            removeLeftovers(own);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("zstd batches cannot be read, because neither " + temporary + " nor " + own
                    + " can hold native libraries (" + e
                    + "). Set -Djava.io.tmpdir in jvm.options to a writable directory"
                    + " without noexec, and restart the daemon");
        }
    }

    private static void requireExecutable(Path dir) throws IOException {
        Path probe = Files.createTempFile(
                dir,
                "kmirrord",
                ".probe",
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        try {
            if (!Files.isExecutable(probe)) {
                throw new IOException("it is mounted with noexec");
            }
        } finally {
            Files.delete(probe);
        }
    }

    /** A daemon that is killed leaves its copy of snappy behind. */
    private static void removeLeftovers(Path dir) throws IOException {
        long loadedMs = System.currentTimeMillis() - LOADED_AFTER.toMillis();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(dir, "{snappy-,libzstd-jni}*")) {
            for (Path file : files) {
                if (file.toFile().lastModified() < loadedMs) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }
}
