// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source.profile;

import io.kmirrord.bridge.files.FileFormatException;
import io.kmirrord.bridge.files.OperatorFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Reads files that only root and the user of this process can change; those with a secret must not be world-readable either. Remembers
 * which files were read, and a digest of their content. Confined to one thread; blocks.
 */
final class TrustedFiles {
    private static final int BY_GROUP_OR_OTHERS = 0022;
    private static final int WRITE_BY_OTHERS = 0002;
    private static final int READ_BY_OTHERS = 0004;
    private static final int PERMISSIONS = 07777;
    private static final String IN_A_POD =
            "mount its volume read-only with defaultMode: 0440, and set the pod's securityContext.fsGroup";

    private final int ownUser;
    private final Map<Path, String> stamps = new TreeMap<>();
    private final MessageDigest digest;

    TrustedFiles() {
        this(ownUser());
    }

    /** UnixSystem reports uid 0 for a user without a passwd entry (JDK-8274721), which is common in pods. */
    private static int ownUser() {
        try {
            return (Integer) Files.getAttribute(Path.of("/proc/self"), "unix:uid");
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the daemon's uid from /proc/self; mount /proc", e);
        }
    }

    /** @param ownUser numeric id of the user who may own files in addition to root */
    TrustedFiles(int ownUser) {
        this.ownUser = ownUser;
        try {
            digest = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    /** Every requested file, including unreadable ones, with its state at the time. */
    Map<Path, String> stamps() {
        return Map.copyOf(stamps);
    }

    /** Returns whether files are unchanged, including their owner and permissions. */
    static boolean areUnchanged(Map<Path, String> stamps) {
        return stamps.entrySet().stream().allMatch(entry -> entry.getValue().equals(stamp(entry.getKey())));
    }

    /** Digest of all that was read so far. */
    String digest() {
        try {
            return HexFormat.of().formatHex(((MessageDigest) digest.clone()).digest());
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException("digests of the JDK can be cloned", e);
        }
    }

    /**
     * Checks and reads a file.
     *
     * @param secret whether it holds a credential
     * @throws IllegalArgumentException naming the file, the problem and the remedy
     */
    byte[] read(Path file, boolean secret) {
        check(file, secret);
        try (InputStream in = Files.newInputStream(file)) {
            byte[] content = OperatorFiles.bytes(in);
            digest.update(file.toString().getBytes(StandardCharsets.UTF_8));
            digest.update(content);
            return content;
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    private static IllegalArgumentException unreadable(Path file, IOException problem) {
        return new IllegalArgumentException(
                problem instanceof AccessDeniedException
                        ? "cannot read " + file
                                + ": permission denied; run chown root:kmirrord and chmod 640 on the file,"
                                + " and grant the group access to its directory"
                                + (isKubeletVolume(file.resolveSibling("")) ? ". In a pod, " + IN_A_POD : "")
                        : OperatorFiles.explain(file, problem),
                problem);
    }

    /**
     * Checks that only root and this user can change a file or folder.
     *
     * @param secret whether it must also not be world-readable
     * @throws IllegalArgumentException naming the file, the problem and the remedy
     */
    void check(Path file, boolean secret) {
        // Recorded before reading, so that a concurrent write is detected.
        stamps.putIfAbsent(file, stamp(file));
        int owner;
        int mode;
        try {
            owner = (Integer) Files.getAttribute(file, "unix:uid");
            mode = (Integer) Files.getAttribute(file, "unix:mode") & PERMISSIONS;
        } catch (IOException e) {
            throw unreadable(file, e);
        }
        String has = " (mode " + Integer.toOctalString(mode) + ")";
        if (owner != 0 && owner != ownUser) {
            throw new IllegalArgumentException(file + " is owned by user " + owner
                    + ", who could redirect the daemon's credentials; the owner must be root or the daemon's user: run"
                    + " chown root:kmirrord " + file);
        }
        if ((mode & BY_GROUP_OR_OTHERS) != 0 && !isReadOnlyVolume(file, mode)) {
            throw new IllegalArgumentException(
                    file + " is writable by its group or by all users" + has + ": run chmod g-w,o-w " + file);
        }
        if (secret && (mode & READ_BY_OTHERS) != 0) {
            throw new IllegalArgumentException(file + " contains credentials and is readable by all users" + has + ": "
                    + (isKubeletVolume(file.resolveSibling("")) ? IN_A_POD : "run chmod 640 " + file));
        }
    }

    /**
     * The kubelet leaves the root of a Secret or ConfigMap volume world-writable, and mounts it read-only. A read-only
     * mount alone proves nothing: systemd's ProtectSystem gives the daemon such a view of directories that other users
     * can write to.
     */
    private static boolean isReadOnlyVolume(Path directory, int mode) {
        // If the mode lets everybody write, only the mount can deny it.
        return (mode & WRITE_BY_OTHERS) != 0 && !Files.isWritable(directory) && isKubeletVolume(directory);
    }

    /** The kubelet switches between versions of a volume with the link ..data, which only root can create as root's. */
    private static boolean isKubeletVolume(Path directory) {
        Path link = directory.resolve("..data");
        try {
            return Files.isSymbolicLink(link)
                    && Files.getAttribute(link, "unix:uid", LinkOption.NOFOLLOW_LINKS)
                            .equals(0);
        } catch (IOException e) {
            throw new IllegalArgumentException(OperatorFiles.explain(link, e), e);
        }
    }

    /** Reads a file of one line, such as a password, without line endings. Spaces are part of the value. */
    String line(Path file) {
        return line(file, false);
    }

    String line(Path file, boolean mayBeEmpty) {
        List<String> lines;
        try {
            lines = OperatorFiles.text(read(file, true), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isEmpty())
                    .toList();
        } catch (FileFormatException e) {
            throw unreadable(file, e);
        }
        if (lines.isEmpty() && mayBeEmpty) {
            return "";
        }
        if (lines.size() != 1) {
            throw new IllegalArgumentException(file + (lines.isEmpty() ? " is empty" : " has several lines")
                    + "; write only the secret to the file, on one line");
        }
        return lines.get(0);
    }

    private static String stamp(Path file) {
        try {
            return String.valueOf(Files.readAttributes(file, "unix:ctime,ino"));
        } catch (IOException e) {
            return e.toString();
        }
    }
}
