// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.sourceprofiles;

import io.kmirrord.testkit.wire.Answers;
import io.netty.buffer.ByteBufUtil;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A plaintext proxy of one broker on loopback, which lets a test change its Fetch and DescribeConfigs responses. */
final class RewritingProxy implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RewritingProxy.class);

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Socket> clients = new CopyOnWriteArrayList<>();
    private final int brokerPort;
    private final Consumer<ApiMessage> rewrite;

    private interface Work {
        void run() throws IOException;
    }

    RewritingProxy(int brokerPort, Consumer<ApiMessage> rewrite) throws IOException {
        this.brokerPort = brokerPort;
        this.rewrite = rewrite;
        start(() -> {
            while (!listener.isClosed()) {
                Socket client = listener.accept();
                clients.add(client);
                start(() -> serve(client));
            }
        });
    }

    String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    private static void start(Work work) {
        Thread thread = new Thread(
                () -> {
                    try {
                        work.run();
                    } catch (IOException e) {
                        LOG.debug("a connection of the proxy has ended", e);
                    }
                },
                "rewriting-proxy");
        thread.setDaemon(true);
        thread.start();
    }

    /** Like a broker, it serves one request of a connection at a time. */
    private void serve(Socket client) throws IOException {
        try (client;
                Socket broker = new Socket(InetAddress.getLoopbackAddress(), brokerPort)) {
            while (!listener.isClosed()) {
                byte[] request = read(client);
                broker.getOutputStream().write(request);
                byte[] response = read(broker);
                RequestHeader header = RequestHeader.parse(body(request));
                if (header.apiKey() == ApiKeys.FETCH || header.apiKey() == ApiKeys.DESCRIBE_CONFIGS) {
                    ApiMessage message = AbstractResponse.parseResponse(body(response), header)
                            .data();
                    rewrite.accept(message);
                    response =
                            ByteBufUtil.getBytes(Answers.frame(header.correlationId(), message, header.apiVersion()));
                }
                client.getOutputStream().write(response);
            }
        }
    }

    private static ByteBuffer body(byte[] frame) {
        return ByteBuffer.wrap(frame).position(Integer.BYTES).slice();
    }

    private static byte[] read(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        int length = in.readInt();
        byte[] frame =
                ByteBuffer.allocate(Integer.BYTES + length).putInt(length).array();
        in.readFully(frame, Integer.BYTES, length);
        return frame;
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (Socket client : clients) {
            client.close();
        }
    }
}
