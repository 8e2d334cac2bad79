// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kmirrord.bridge.wire.FrameHeader;
import io.kmirrord.bridge.wire.Frames;
import io.kmirrord.bridge.wire.Request;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** SO_PEERCRED against a process of another user. Needs root to start one. */
@Timeout(60)
class PeerCredentialsTest {
    private static final String NOBODY = "65534";

    @Test
    void aPeerOfAnotherUserIsDisconnectedWithoutAResponse() throws Exception {
        assumeTrue(isRoot(), "only root can start a process of another user");
        try (ServerFixture fixture = new ServerFixture(Map.of())) {
            openToAll(fixture);
            assertThat(connectAs(NOBODY, fixture.socket, 1)).isEqualTo("closed");
            assertThat(fixture.server().counters().peersRefused.get()).isEqualTo(1);
            assertThat(fixture.server().counters().connectionsTotal.get()).isZero();
            fixture.client();
        }
    }

    /** Without a limit, the broker spends most of a core on 20,000 connections per second. */
    @Test
    void aPeerOfAnotherUserThatConnectsInALoopIsRejectedAtABoundedRate() throws Exception {
        assumeTrue(isRoot(), "only root can start a process of another user");
        try (ServerFixture fixture = new ServerFixture(Map.of())) {
            openToAll(fixture);
            FutureTask<String> child = new FutureTask<>(() -> connectAs(NOBODY, fixture.socket, 400));
            new Thread(child, "peer").start();
            ServerFixture.await(
                    "the first", () -> fixture.server().counters().peersRefused.get() > 0);
            long first = fixture.server().counters().peersRefused.get();
            long startNs = System.nanoTime();
            ServerFixture.await(
                    "all", () -> fixture.server().counters().peersRefused.get() >= 400);
            assertThat(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs))
                    .isGreaterThanOrEqualTo(5 * (400 - first - 1));
            assertThat(child.get(30, TimeUnit.SECONDS)).isEqualTo("closed");
            fixture.client();
        }
    }

    @Test
    void aPeerAllowedByUidIsAcceptedAndOthersAreNot() throws Exception {
        assumeTrue(isRoot(), "only root can start a process of another user");
        try (ServerFixture fixture = new ServerFixture(Map.of("allowed.users", NOBODY))) {
            openToAll(fixture);
            assertThat(connectAs(NOBODY, fixture.socket, 1)).isEqualTo("answered");
            RawPeer root = fixture.raw();
            assertThat(root.answer()).isNull();
            assertThat(fixture.server().counters().peersRefused.get()).isEqualTo(1);
        }
    }

    private static boolean isRoot() throws IOException {
        return Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0);
    }

    /** The file modes would keep the other user out before the check of its uid. */
    private static void openToAll(ServerFixture fixture) throws IOException {
        for (Path path : List.of(fixture.directory, fixture.socket.getParent())) {
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        Files.setPosixFilePermissions(fixture.socket, PosixFilePermissions.fromString("rw-rw-rw-"));
    }

    /** Runs {@link Child} in a JVM of another user and returns what it printed. */
    private static String connectAs(String uid, Path socket, int times) throws Exception {
        Path classes = Files.createTempDirectory("kmw-classes");
        try {
            copyClasses(classes);
            Process process = new ProcessBuilder(
                            "setpriv",
                            "--reuid=" + uid,
                            "--clear-groups",
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-Xmx64m",
                            "-cp",
                            classes.toString(),
                            PeerCredentialsTest.class.getName() + "$Child",
                            socket.toString(),
                            Integer.toString(times))
                    .redirectErrorStream(true)
                    .start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
            return output.strip();
        } finally {
            delete(classes);
        }
    }

    /** The build's class path may be unreadable for the other user. */
    private static void copyClasses(Path target) throws Exception {
        for (Class<?> location : List.of(Child.class, Request.class)) {
            Path root = Path.of(
                    location.getProtectionDomain().getCodeSource().getLocation().toURI());
            if (Files.isRegularFile(root)) {
                try (FileSystem jar = FileSystems.newFileSystem(root)) {
                    copyTree(jar.getPath("/"), target);
                }
            } else {
                copyTree(root, target);
            }
        }
        Files.setPosixFilePermissions(target, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private static void copyTree(Path from, Path target) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Path copy = target.resolve(from.relativize(file).toString());
                if (Files.isDirectory(file)) {
                    Files.createDirectories(copy);
                } else {
                    Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
                }
            }
        }
    }

    private static void delete(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    /** Connects the given number of times, sends HELLO on the last connection, and prints the outcome. */
    static final class Child {
        private Child() {}

        public static void main(String[] arguments) throws Exception {
            for (int i = 1; i < Integer.parseInt(arguments[1]); i++) {
                SocketChannel.open(UnixDomainSocketAddress.of(arguments[0])).close();
            }
            SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX);
            channel.connect(UnixDomainSocketAddress.of(arguments[0]));
            try {
                channel.write(
                        Frames.encode(1, 1, new Request.Hello(1, 1, "child")).head());
                int read = channel.read(ByteBuffer.allocate(FrameHeader.BYTES));
                System.out.println(read < 0 ? "closed" : "answered");
            } catch (IOException e) {
                System.out.println("closed");
            }
        }
    }
}
