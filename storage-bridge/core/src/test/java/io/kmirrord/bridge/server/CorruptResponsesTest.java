// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.client.BridgeClient;
import io.kmirrord.bridge.client.BridgeClients;
import io.kmirrord.bridge.client.ClientConfig;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.FrameHeader;
import io.kmirrord.bridge.wire.Frames;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.testkit.fuzz.HostileInput;
import io.kmirrord.testkit.fuzz.Mutations;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Feeds corrupted responses of every operation to the daemon's client: each request completes, and the client reconnects. */
@Timeout(120)
class CorruptResponsesTest {
    private static final int ROUNDS = HostileInput.rounds(600);
    /** Most responses close the connection, and a client needs up to 0.1 s to reconnect. */
    private static final int CLIENTS = 20;

    @TempDir
    Path folder;

    private record Count(int accepted, int refused) {}

    @Test
    void everyRequestCompletesWhateverTheBridgeResponds() throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        List<Future<Count>> counts = new ArrayList<>();
        for (int i = 0; i < CLIENTS; i++) {
            int number = i;
            counts.add(threads.submit(
                    () -> exchange(folder.resolve(number + ".sock"), HostileInput.SEED * CLIENTS + number)));
        }
        int accepted = 0;
        int refused = 0;
        for (Future<Count> count : counts) {
            accepted += count.get().accepted();
            refused += count.get().refused();
        }
        threads.shutdown();
        HostileInput.print("answers of the storage bridge", accepted, refused);
        assertThat(accepted + refused).isEqualTo(ROUNDS / CLIENTS * CLIENTS);
        assertThat(refused).isPositive();
    }

    /** Runs one client against a bridge of its own. */
    private static Count exchange(Path socket, long seed) throws Exception {
        int accepted = 0;
        int refused = 0;
        ClientConfig config = new ClientConfig(
                socket, "fuzz", 1 << 20, 1 << 20, Duration.ofSeconds(30), Duration.ofMillis(1), Duration.ofMillis(1));
        Thread bridge;
        try (ServerSocketChannel listening = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            listening.bind(UnixDomainSocketAddress.of(socket));
            bridge = new Thread(new HostileBridge(listening, GoldenFrames.answers(), new Random(seed)));
            bridge.start();
            try (BridgeClient client = BridgeClients.connect(config)) {
                for (int i = 0; i < ROUNDS / CLIENTS; i++) {
                    client.hello().get(30, TimeUnit.SECONDS);
                    if (ends(client)) {
                        accepted++;
                    } else {
                        refused++;
                    }
                }
            }
        }
        bridge.join();
        return new Count(accepted, refused);
    }

    private static boolean ends(BridgeClient client) throws Exception {
        try {
            client.send(ServerFixture.await(0, 1), Response.class).get(20, TimeUnit.SECONDS);
            return true;
        } catch (ExecutionException e) {
            assertThat(e.getCause()).isInstanceOfAny(IOException.class, BridgeException.class);
            // The client uses this message when its thread hits an unexpected exception.
            assertThat(e.getCause()).hasMessageNotContaining("the client failed");
            return false;
        }
    }

    /** Completes the handshake, sends corrupted responses, and closes the connection if it also corrupted the header. */
    private record HostileBridge(ServerSocketChannel listening, List<byte[]> answers, Random random)
            implements Runnable {
        @Override
        public void run() {
            while (listening.isOpen()) {
                try (SocketChannel peer = listening.accept()) {
                    serve(peer);
                } catch (IOException | BridgeException e) {
                    // The client disconnected, so accept the next connection.
                }
            }
        }

        private void serve(SocketChannel peer) throws IOException, BridgeException {
            read(peer);
            Response hello = new Response.Hello(1, "", "", "", 1, Set.of(), "4.4", List.of(), true, true);
            write(peer, Frames.encode(1, 1, hello).head());
            while (true) {
                long id = read(peer).correlationId();
                byte[] valid = answers.get(random.nextInt(answers.size()));
                byte[] body = GoldenFrames.body(valid);
                boolean headerToo = random.nextInt(5) == 0;
                write(
                        peer,
                        ByteBuffer.wrap(
                                headerToo
                                        ? Mutations.of(GoldenFrames.with(valid, id, body), random)
                                        : GoldenFrames.with(valid, id, Mutations.of(body, random))));
                if (headerToo) {
                    return;
                }
            }
        }

        private static FrameHeader read(SocketChannel peer) throws IOException, BridgeException {
            FrameHeader header = FrameHeader.read(read(peer, FrameHeader.BYTES), 1 << 20);
            read(peer, header.bodyBytes());
            return header;
        }

        private static ByteBuffer read(SocketChannel peer, int bytes) throws IOException {
            ByteBuffer buffer = ByteBuffer.allocate(bytes);
            while (buffer.hasRemaining()) {
                if (peer.read(buffer) < 0) {
                    throw new IOException("the client closed");
                }
            }
            return buffer.flip();
        }

        private static void write(SocketChannel peer, ByteBuffer bytes) throws IOException {
            while (bytes.hasRemaining()) {
                peer.write(bytes);
            }
        }
    }
}
