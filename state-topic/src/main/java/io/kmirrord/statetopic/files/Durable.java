// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Writes that survive a power failure, to files and directories that only their owner can read. Stateless; blocks. */
public final class Durable {
    private static final Set<OpenOption> ANEW =
            Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING);
    private static final FileAttribute<?> OWNERS_FILE = attribute("rw-------");
    private static final FileAttribute<?> OWNERS_FOLDER = attribute("rwx------");

    private Durable() {}

    private static FileAttribute<?> attribute(String permissions) {
        return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions));
    }

    /** Opens a file for overwriting. */
    public static FileChannel open(Path file) throws IOException {
        return FileChannel.open(file, ANEW, OWNERS_FILE);
    }

    /** Creates a file that must not exist yet, not even as a link. */
    public static FileChannel create(Path file) throws IOException {
        return FileChannel.open(file, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), OWNERS_FILE);
    }

    /** Writes all of a buffer; a channel may take less at a time. */
    public static void write(FileChannel channel, ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
    }

    /** Creates a directory and its parents up to a root. They are on disk when this returns. */
    public static void createFolder(Path root, Path folder) throws IOException {
        if (Files.isDirectory(folder)) {
            return;
        }
        Files.createDirectories(folder, OWNERS_FOLDER);
        for (Path made = folder.getParent(); made != null && made.startsWith(root); made = made.getParent()) {
            forceFolder(made);
        }
    }

    /** Creates or overwrites a small file. */
    public static void write(Path file, String text) throws IOException {
        try (FileChannel channel = open(file)) {
            write(channel, ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)));
            channel.force(true);
        }
    }

    /** Atomically renames a file within its directory, replacing any file of the new name. */
    public static void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        forceFolder(to.resolveSibling(""));
    }

    /** Flushes a directory, so that added and removed entries are durable. */
    public static void forceFolder(Path folder) throws IOException {
        try (FileChannel channel = FileChannel.open(folder, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
