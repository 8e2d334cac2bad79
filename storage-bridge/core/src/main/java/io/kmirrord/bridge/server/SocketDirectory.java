// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.UserPrincipal;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The directory of the socket. The bridge's package owns it and makes it setgid, so that the socket gets the daemon's group. If it is
 * deleted while the broker runs, it is recreated with its last mode and group. Confined to one thread.
 */
final class SocketDirectory {
    private static final int DEFAULT_MODE = 02750;
    private static final int PERMISSION_BITS = 07777;
    private static final int WRITABLE_BY_ALL = 02;

    private final Path path;
    private int mode = DEFAULT_MODE;
    private @Nullable GroupPrincipal group;

    SocketDirectory(Path path) {
        this.path = path;
    }

    /**
     * Creates the directory if it is missing.
     *
     * @throws IOException if it is missing and cannot be created, or if users other than this process's user and root can replace its
     *     contents
     */
    void ensure() throws IOException {
        if (Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
            remember();
            return;
        }
        Path parent = path.getParent();
        if (parent == null || !Files.isDirectory(parent)) {
            throw new IOException("directory " + path + " and its parent are missing; create it as d " + path
                    + " 2750 <broker user> <daemon group> (systemd-tmpfiles), or reinstall the package");
        }
        try {
            Files.createDirectory(path);
        } catch (IOException e) {
            throw new IOException(
                    "directory " + path + " is missing and cannot be created: " + e + "; create it as d " + path
                            + " 2750 <broker user> <daemon group> (systemd-tmpfiles --create)",
                    e);
        }
        GroupPrincipal wanted = group;
        if (wanted != null) {
            Objects.requireNonNull(Files.getFileAttributeView(path, PosixFileAttributeView.class))
                    .setGroup(wanted);
        }
        Files.setAttribute(path, "unix:mode", mode);
    }

    private void remember() throws IOException {
        PosixFileAttributes attributes = Files.readAttributes(path, PosixFileAttributes.class);
        if (!attributes.isDirectory()) {
            throw new IOException(path + " is not a directory; move it away or set another socket.path");
        }
        UserPrincipal self = Files.getOwner(Path.of("/proc/self"));
        UserPrincipal root =
                path.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("0");
        if (!attributes.owner().equals(self) && !attributes.owner().equals(root)) {
            throw new IOException("directory " + path + " belongs to "
                    + attributes.owner().getName() + "; accepted: " + self.getName()
                    + " (the broker's user) or root, because its owner can replace the socket");
        }
        int found = (int) Files.getAttribute(path, "unix:mode") & PERMISSION_BITS;
        if ((found & WRITABLE_BY_ALL) != 0) {
            throw new IOException("directory " + path + " has mode " + Integer.toOctalString(found)
                    + ", so any user on this host can replace the bridge's socket; run chmod o-w " + path
                    + ", or set a socket.path in another directory. In a pod, name a subdirectory of the emptyDir,"
                    + " which the bridge creates");
        }
        mode = found;
        group = attributes.group();
    }
}
