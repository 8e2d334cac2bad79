// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.process;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A class data sharing archive of the libraries of one main class, which halves the CPU time of a broker's start. The first processes
 * record the classes that they load; a later start builds the archive from the longest record and keeps it in {@link CacheDir}.
 * Thread-safe, also across JVMs.
 */
final class ClassArchive {
    /** A process that started this long ago has loaded most of its classes. */
    private static final Duration RECORDING = Duration.ofSeconds(30);

    private static final Duration DUMP_TIMEOUT = Duration.ofMinutes(3);
    private static final String RECORD = ".classes";

    private ClassArchive() {}

    /** Returns whether a class path entry can be archived: a jar that no build of this repository replaces. */
    static boolean isLibrary(Path entry) {
        String path = entry.toAbsolutePath().toString();
        return path.endsWith(".jar") && !path.contains("/target/");
    }

    /**
     * Returns the JVM option that uses the archive, or that records classes while there is no archive. Blocks for several seconds
     * when it builds the archive.
     *
     * @param libraries the start of the process's class path
     * @throws IllegalStateException if the JDK cannot build the archive
     */
    static synchronized String option(Path java, String mainClass, List<Path> libraries) {
        String classPath = libraries.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
        String identity = java + " " + Runtime.version() + " " + mainClass + " " + classPath;
        Path dir =
                CacheDir.path().resolve("classes-" + UUID.nameUUIDFromBytes(identity.getBytes(StandardCharsets.UTF_8)));
        Path archive = dir.resolve("archive.jsa");
        try {
            Files.createDirectories(dir);
            if (!Files.exists(archive)) {
                buildIfRecorded(java, classPath, archive, dir);
            }
            return Files.exists(archive)
                    ? "-XX:SharedArchiveFile=" + archive
                    : "-XX:DumpLoadedClassList="
                            + dir.resolve(System.currentTimeMillis() + "-" + UUID.randomUUID() + RECORD);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot use the class archive in " + dir + "; delete that folder", e);
        }
    }

    private static void buildIfRecorded(Path java, String classPath, Path archive, Path dir) throws IOException {
        try (FileChannel channel =
                        FileChannel.open(dir.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock lock = channel.tryLock();
                Stream<Path> files = Files.list(dir)) {
            if (lock == null || Files.exists(archive)) {
                return;
            }
            List<Path> records = files.filter(ClassArchive::isRecorded)
                    .sorted(Comparator.comparingLong(file -> -file.toFile().length()))
                    .toList();
            if (!records.isEmpty()) {
                build(java, classPath, Files.readString(records.get(0)), archive, dir);
            }
        }
    }

    private static boolean isRecorded(Path file) {
        String name = String.valueOf(file.getFileName());
        return name.endsWith(RECORD)
                && System.currentTimeMillis() - Long.parseLong(name.substring(0, name.indexOf('-')))
                        > RECORDING.toMillis();
    }

    /** Builds the archive from the text that {@code -XX:DumpLoadedClassList} has recorded. */
    static void build(Path java, String classPath, String record, Path archive, Path dir) throws IOException {
        // The recording process may still run, or was killed in the middle of a line.
        Stream<String> lines = record.substring(0, record.lastIndexOf('\n') + 1).lines();
        // JDK 25 records the classes of other class loaders, such as the bridge's, with their source.
        // The dump fails if their supertypes are not among the libraries.
        Path list = Files.write(
                dir.resolve("list"),
                lines.filter(line -> !line.contains(" source: ")).toList());
        Path draft = dir.resolve("draft.jsa");
        Path log = dir.resolve("dump.log");
        List<String> command = List.of(
                java.toString(),
                "-Xshare:dump",
                // JDK 25 logs an error if this option differs from that of the process.
                "--enable-native-access=ALL-UNNAMED",
                "-XX:+UseSerialGC",
                "-XX:SharedClassListFile=" + list,
                "-XX:SharedArchiveFile=" + draft,
                "-cp",
                classPath);
        try (SupervisedProcess dump = SupervisedProcess.start(
                new ProcessSpec("class-archive", command, Map.of("JDK_JAVA_OPTIONS", ""), dir, log))) {
            if (!dump.awaitExit(DUMP_TIMEOUT) || dump.exitCode().orElse(-1) != 0) {
                throw new IllegalStateException("cannot build a class archive; delete " + dir + " or run with -D"
                        + JavaCommand.CLASS_ARCHIVES + "=false:\n" + LogTail.of(log, 10));
            }
        }
        Files.move(draft, archive, StandardCopyOption.ATOMIC_MOVE);
    }
}
