// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.setup;

import io.kmirrord.bridge.files.OperatorFiles;
import io.kmirrord.cli.setup.SetupReport.Result;
import io.kmirrord.cli.setup.SetupReport.WrittenFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Writes files into a directory, and keeps those that the operator has edited. A list of checksums in the directory tells them apart.
 * For one thread; blocks.
 *
 * @param secret whether only the owner may read the files
 */
record GeneratedDirectory(Path dir, boolean secret) {
    private static final String CHECKSUMS = ".generated";
    private static final String CONFLICT = ".new";

    /** The list is under version control, so it must not be able to name a file elsewhere. */
    private static final Pattern OWN_PATH = Pattern.compile("([\\w-]+/){0,2}[\\w-]+\\.\\w+");

    /** Writes the files, which are given by their relative paths, and removes the unedited ones that only an earlier run wrote. */
    List<WrittenFile> write(Map<String, String> files) throws IOException {
        Map<String, String> earlier = new TreeMap<>(OperatorFiles.properties(read(CHECKSUMS)));
        Map<String, String> checksums = new TreeMap<>();
        List<WrittenFile> results = new ArrayList<>();
        for (Map.Entry<String, String> file : files.entrySet()) {
            String path = file.getKey();
            results.add(new WrittenFile(
                    dir.resolve(path).toString(), write(path, file.getValue(), earlier.getOrDefault(path, ""))));
            checksums.put(path, checksum(file.getValue()));
        }
        for (Map.Entry<String, String> file : earlier.entrySet()) {
            String path = file.getKey();
            if (!files.containsKey(path)
                    && OWN_PATH.matcher(path).matches()
                    && checksum(read(path)).equals(file.getValue())) {
                Files.delete(dir.resolve(path));
                results.add(new WrittenFile(dir.resolve(path).toString(), Result.REMOVED));
            }
        }
        if (!checksums.equals(earlier)) {
            replace(CHECKSUMS, PropertyText.of("", checksums));
        }
        return results;
    }

    private Result write(String path, String text, String earlier) throws IOException {
        String present = checksum(read(path));
        if (present.equals(checksum(text))) {
            Files.deleteIfExists(dir.resolve(path + CONFLICT));
            return Result.UNCHANGED;
        } else if (Files.notExists(dir.resolve(path)) || present.equals(earlier)) {
            replace(path, text);
            return Result.WRITTEN;
        } else if (checksum(text).equals(earlier) && Files.notExists(dir.resolve(path + CONFLICT))) {
            return Result.KEPT;
        }
        replace(path + CONFLICT, text);
        return Result.CONFLICT;
    }

    /** Returns an empty text for a missing file. */
    String read(String path) throws IOException {
        return Files.exists(dir.resolve(path)) ? OperatorFiles.text(dir.resolve(path)) : "";
    }

    /** Replaces a file atomically. A secret is never readable by others, not even briefly. */
    void replace(String path, String text) throws IOException {
        Path file = dir.resolve(path);
        Path next = Files.createTempFile(create(path), ".setup", ".tmp");
        try {
            Files.writeString(next, text);
            Files.setPosixFilePermissions(
                    next,
                    PosixFilePermissions.fromString(
                            secret ? "rw-------" : path.endsWith(".sh") ? "rwxr-xr-x" : "rw-r--r--"));
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(next);
        }
    }

    /** Creates the directory of a file, and returns it. */
    Path create(String path) throws IOException {
        Path parent = dir.resolve(path).resolveSibling("");
        if (!secret) {
            return Files.createDirectories(parent);
        }
        Files.createDirectories(
                parent, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        // The default directory is beside the one that is committed. The operator may have created it for the keys.
        if (!path.equals(".gitignore")
                && Stream.of(CHECKSUMS, ".gitignore").map(dir::resolve).allMatch(Files::notExists)) {
            replace(".gitignore", "*\n");
        }
        return parent;
    }

    /** Ignores line endings, which a checkout can convert. */
    private static String checksum(String text) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256")
                            .digest(text.replace("\r\n", "\n").getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
