// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.server;

import java.io.IOException;
import java.net.ConnectException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The path that the bridge listens on. It only ever removes a socket without a listener, and only while it holds the adjacent lock file, so
 * that two bridges with the same path cannot take it from each other. Confined to one thread.
 */
final class SocketFile {
    private static final int BACKLOG = 128;
    private static final int MODE_TYPE = 0170000;
    private static final int MODE_SOCKET = 0140000;

    private final Path path;
    private final Path lockPath;
    private final SocketDirectory directory;
    private @Nullable FileChannel lockFile;
    private @Nullable FileLock lock;
    private @Nullable FileIdentity lockKey;
    private @Nullable FileIdentity boundKey;
    private @Nullable UserPrincipal owner;

    SocketFile(Path path) {
        this.path = path;
        this.lockPath = path.resolveSibling(path.getFileName() + ".lock");
        this.directory = new SocketDirectory(Objects.requireNonNull(path.getParent()));
    }

    /**
     * Binds the socket.
     *
     * @return a listening, non-blocking channel; the file has mode 0660 and the group of its directory
     * @throws IOException if the path can't be used now; the message has the cause and the remedy
     */
    ServerSocketChannel bind() throws IOException {
        directory.ensure();
        ensureLock();
        removeIfDead();
        ServerSocketChannel channel = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            channel.bind(UnixDomainSocketAddress.of(path), BACKLOG);
            boundKey = keyOf(path);
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-rw----"));
            owner = Files.getOwner(path, LinkOption.NOFOLLOW_LINKS);
            channel.configureBlocking(false);
            return channel;
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    /** Returns the user that owns the files that this process creates; null before the first {@link #bind}. */
    @Nullable
    UserPrincipal owner() {
        return owner;
    }

    /** Returns whether the path still refers to the socket that {@link #bind} created. */
    boolean stillThere() throws IOException {
        return boundKey != null && boundKey.equals(keyOf(path)) && lockKey != null && lockKey.equals(keyOf(lockPath));
    }

    /** Removes the socket if it is still this bridge's, and releases the lock. The channel must already be closed. */
    void leave() throws IOException {
        if (boundKey != null && boundKey.equals(keyOf(path))) {
            Files.deleteIfExists(path);
        }
        boundKey = null;
        dropLock();
    }

    private void ensureLock() throws IOException {
        if (lock != null && lock.isValid() && lockKey != null && lockKey.equals(keyOf(lockPath))) {
            return;
        }
        dropLock();
        FileChannel file = FileChannel.open(lockPath, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            lock = file.tryLock();
        } catch (OverlappingFileLockException e) {
            lock = null;
        }
        if (lock == null) {
            file.close();
            throw new IOException("socket " + path + " belongs to another bridge, which holds " + lockPath
                    + "; give each broker on a host its own socket.path");
        }
        lockFile = file;
        lockKey = keyOf(lockPath);
    }

    private void dropLock() throws IOException {
        lock = null;
        lockKey = null;
        FileChannel file = lockFile;
        lockFile = null;
        if (file != null) {
            file.close();
        }
    }

    private void removeIfDead() throws IOException {
        int mode;
        try {
            mode = (int) Files.getAttribute(path, "unix:mode", LinkOption.NOFOLLOW_LINKS);
        } catch (NoSuchFileException e) {
            return;
        }
        if ((mode & MODE_TYPE) != MODE_SOCKET) {
            throw new IOException(path + " exists and is not a socket; move it away or set another socket.path");
        }
        FileIdentity probed = keyOf(path);
        if (answers()) {
            throw new IOException("another process is listening on " + path
                    + ", and the bridge does not replace a socket in use; give each broker on a host its own"
                    + " socket.path");
        }
        if (Objects.equals(probed, keyOf(path))) {
            Files.deleteIfExists(path);
        }
    }

    /** Only "connection refused" proves that no process is listening; a permission error or a full backlog does not. */
    private boolean answers() throws IOException {
        try (SocketChannel probe = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            probe.configureBlocking(false);
            probe.connect(UnixDomainSocketAddress.of(path));
            return true;
        } catch (ConnectException | NoSuchFileException e) {
            return false;
        } catch (IOException e) {
            return true;
        }
    }

    /** An inode number alone is not enough, because it can be reused as soon as the file is deleted. */
    private record FileIdentity(@Nullable Object fileKey, FileTime lastModified) {}

    private static @Nullable FileIdentity keyOf(Path path) throws IOException {
        try {
            BasicFileAttributes attributes =
                    Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            return new FileIdentity(attributes.fileKey(), attributes.lastModifiedTime());
        } catch (NoSuchFileException e) {
            return null;
        }
    }
}
