// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.server;

import static io.kmirrord.bridge.server.ServerFixture.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kmirrord.bridge.wire.Response;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the socket's directory, and the files in it that must never be removed. */
@Timeout(60)
class SocketFileTest {
    /** Re-created within 5 s (hazards.md#socket-access). */
    private static final long RECREATE_NS = TimeUnit.SECONDS.toNanos(5);

    @Test
    void aDeletedSocketIsRecreatedWithinFiveSecondsAndConnectionsStayOpen() throws Exception {
        try (ServerFixture fixture = new ServerFixture(Map.of())) {
            RawPeer before = fixture.raw().hello();
            Files.delete(fixture.socket);
            long goneNs = System.nanoTime();
            // The socket file alone is not enough: between bind and listen, connections are refused.
            await("a listener", () -> answers(fixture.socket));
            assertThat(System.nanoTime() - goneNs).isLessThan(RECREATE_NS);
            fixture.raw().hello();
            before.send(5, ServerFixture.await(0, 1));
            assertThat(before.answer()).isInstanceOf(Response.Awaited.class);
        }
    }

    @Test
    void aDeletedDirectoryIsRecreatedWithItsModeAndGroup() throws Exception {
        try (ServerFixture fixture = new ServerFixture(Map.of())) {
            Path run = fixture.socket.getParent();
            Files.setAttribute(run, "unix:mode", 02710);
            Files.delete(fixture.socket);
            // The socket file alone is not enough: between bind and listen, connections are refused.
            await("a listener", () -> answers(fixture.socket));
            deleteAll(Objects.requireNonNull(run));
            long goneNs = System.nanoTime();
            await("a listener", () -> answers(fixture.socket));
            assertThat(System.nanoTime() - goneNs).isLessThan(RECREATE_NS);
            assertThat((int) Files.getAttribute(run, "unix:mode") & 07777).isEqualTo(02710);
            fixture.raw().hello();
        }
    }

    @Test
    void theSocketHasMode0660() throws Exception {
        try (ServerFixture fixture = new ServerFixture(Map.of())) {
            fixture.raw().hello();
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(fixture.socket)))
                    .isEqualTo("rw-rw----");
        }
    }

    @Test
    void aLiveSocketIsNeverUnlinkedAndIsTakenOverOnlyOnceItIsDead() throws Exception {
        try (Chunk place = new Chunk()) {
            ServerSocketChannel other = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
            other.bind(UnixDomainSocketAddress.of(place.socket), 1);
            Object key = Files.getAttribute(place.socket, "unix:ino");
            // With a full backlog, the socket does not respond but is not dead.
            SocketChannel filler = SocketChannel.open(UnixDomainSocketAddress.of(place.socket));
            SocketChannel filler2 = SocketChannel.open(UnixDomainSocketAddress.of(place.socket));
            SocketFile mine = new SocketFile(place.socket);
            for (int i = 0; i < 5; i++) {
                assertThatThrownBy(mine::bind).hasMessageContaining("another process is listening on " + place.socket);
            }
            assertThat(Files.getAttribute(place.socket, "unix:ino")).isEqualTo(key);
            other.close();
            filler.close();
            filler2.close();
            try (ServerSocketChannel bound = mine.bind()) {
                assertThat(mine.stillThere()).isTrue();
                assertThat(bound.isOpen()).isTrue();
            }
            mine.leave();
            assertThat(place.socket).doesNotExist();
        }
    }

    @Test
    void twoBridgesOnOnePathDoNotTakeItFromEachOther() throws Exception {
        try (Chunk place = new Chunk()) {
            SocketFile first = new SocketFile(place.socket);
            ServerSocketChannel bound = first.bind();
            SocketFile second = new SocketFile(place.socket);
            assertThatThrownBy(second::bind).hasMessageContaining("belongs to another bridge");
            bound.close();
            // The socket is dead now, but its owner still holds the path.
            assertThatThrownBy(second::bind).hasMessageContaining("belongs to another bridge");
            first.leave();
            second.bind().close();
            second.leave();
        }
    }

    @Test
    void shutdownDoesNotRemoveASocketThatNowBelongsToAnotherServer() throws Exception {
        try (Chunk place = new Chunk()) {
            SocketFile mine = new SocketFile(place.socket);
            mine.bind().close();
            Files.delete(place.socket);
            try (ServerSocketChannel other = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
                other.bind(UnixDomainSocketAddress.of(place.socket));
                assertThat(mine.stillThere()).isFalse();
                mine.leave();
                assertThat(place.socket).exists();
            }
        }
    }

    @Test
    void aFileThatIsNotASocketIsLeftAlone() throws Exception {
        try (Chunk place = new Chunk()) {
            Files.writeString(place.socket, "precious");
            assertThatThrownBy(new SocketFile(place.socket)::bind).hasMessageContaining("is not a socket");
            assertThat(place.socket).hasContent("precious");
        }
    }

    @Test
    void aDirectoryOwnedByAnotherUserIsRejected() throws Exception {
        assumeTrue(Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0), "only root can give files away");
        try (Chunk place = new Chunk()) {
            Files.setAttribute(place.directory, "unix:uid", 65534);
            assertThatThrownBy(new SocketFile(place.socket)::bind)
                    .hasMessageContaining("belongs to")
                    .hasMessageContaining("accepted: root");
        }
    }

    /** Also with the sticky bit, as in /tmp: the first user to create the file owns the name. */
    @ParameterizedTest
    @ValueSource(ints = {0777, 01777, 0702})
    void aWorldWritableDirectoryIsRejected(int mode) throws Exception {
        try (Chunk place = new Chunk()) {
            Files.setAttribute(place.directory, "unix:mode", mode);
            assertThatThrownBy(new SocketFile(place.socket)::bind)
                    .hasMessageContaining("has mode " + Integer.toOctalString(mode))
                    .hasMessageContaining("chmod o-w " + place.directory);
            assertThat(place.directory).isEmptyDirectory();
            Files.setAttribute(place.directory, "unix:mode", 02770);
            SocketFile mine = new SocketFile(place.socket);
            mine.bind().close();
            mine.leave();
        }
    }

    @Test
    void aMissingParentDirectoryIsNotCreated() throws Exception {
        try (Chunk place = new Chunk()) {
            Path deep = place.directory.resolve("a").resolve("b").resolve("s.sock");
            assertThatThrownBy(new SocketFile(deep)::bind).hasMessageContaining("systemd-tmpfiles");
            assertThat(place.directory.resolve("a")).doesNotExist();
        }
    }

    private static boolean answers(Path socket) {
        try (SocketChannel probe = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            return probe.isConnected();
        } catch (IOException e) {
            return false;
        }
    }

    private static void deleteAll(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        }
    }

    /** A directory and the path of a socket in it. */
    private static final class Chunk implements AutoCloseable {
        final Path directory;
        final Path socket;

        Chunk() throws IOException {
            directory = Files.createTempDirectory("kmw");
            socket = directory.resolve("s.sock");
        }

        @Override
        public void close() throws IOException {
            deleteAll(directory);
        }
    }
}
