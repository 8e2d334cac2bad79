// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.kafka;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * Detects the {@code security.protocol} of a broker's listener, without authenticating. Kafka's clients cannot detect it: a listener with a
 * different protocol closes the connection, and they retry until they time out. Stateless; blocks.
 */
public final class ListenerProbe {
    /** A TLS listener that does not respond to the probe, because it requires a client certificate or is slow. */
    static final String ANY_TLS = "SSL or SASL_SSL";

    private static final int CONNECT_MS = 1_000;
    private static final int ANSWER_MS = 3_000;
    private static final int CORRELATION = 0x6b6d;
    private static final int MAX_ANSWER_BYTES = 1 << 16;
    private static final short SASL_HANDSHAKE = 17;
    private static final short VERSION = 1;
    private static final short UNSUPPORTED_SASL_MECHANISM = 33;
    /** No mechanism has this name: a listener with SASL rejects the mechanism, and one without rejects the request. */
    private static final String NO_MECHANISM = "NONE";

    private ListenerProbe() {}

    /**
     * Returns a listener's protocol: PLAINTEXT, SSL, SASL_PLAINTEXT, SASL_SSL or {@link #ANY_TLS}; empty if it is none of them. Brokers log it as a failed
     * authentication.
     *
     * @param address host:port
     * @throws IOException if nothing accepts a connection at any address of the host
     */
    public static Optional<String> protocol(String address) throws IOException {
        int port = port(address);
        return protocol(List.of(InetAddress.getAllByName(host(address))), port);
    }

    /** Returns whether every address of a host:port refuses a connection. Sends nothing, and waits a second at most for each. */
    static boolean refuses(String address) {
        try {
            for (InetAddress one : InetAddress.getAllByName(host(address))) {
                try (var _ = connect(new InetSocketAddress(one, port(address)))) {
                    return false;
                } catch (ConnectException _) {
                    // The next address may accept.
                }
            }
            return true;
        } catch (IOException unknown) {
            return false;
        }
    }

    /** Returns whether a listener reacts to a request. One with another protocol does so by closing the connection. */
    static boolean reacts(InetSocketAddress address) {
        try (Socket socket = connect(address)) {
            socket.getOutputStream().write(saslHandshake());
            try {
                var _ = socket.getInputStream().read();
                return true;
            } catch (SocketException reset) {
                return true;
            }
        } catch (IOException silent) {
            return false;
        }
    }

    /** Returns the addresses of a host:port; none if it is invalid or unknown. */
    static List<InetSocketAddress> resolve(String address) {
        try {
            int port = port(address);
            return Stream.of(InetAddress.getAllByName(host(address)))
                    .map(one -> new InetSocketAddress(one, port))
                    .toList();
        } catch (IOException unknown) {
            return List.of();
        }
    }

    /** Tries a host's addresses in turn, because a load balancer accepts connections even if its broker is down. */
    static Optional<String> protocol(List<InetAddress> addresses, int port) throws IOException {
        List<IOException> failures = new ArrayList<>();
        for (InetAddress address : addresses) {
            try {
                Optional<String> found = protocol(new InetSocketAddress(address, port));
                if (found.isPresent()) {
                    return found;
                }
            } catch (IOException e) {
                failures.add(e);
            }
        }
        if (failures.size() == addresses.size()) {
            throw failures.get(0);
        }
        return Optional.empty();
    }

    private static Optional<String> protocol(InetSocketAddress address) throws IOException {
        try (var socket = connect(address)) {
            var sasl = hasSasl(socket);
            if (sasl.isPresent()) {
                return Optional.of(sasl.get() ? "SASL_PLAINTEXT" : "PLAINTEXT");
            }
        }
        try (var plain = connect(address);
                var socket = (SSLSocket) anyCertificate()
                        .getSocketFactory()
                        .createSocket(plain, address.getHostString(), address.getPort(), true)) {
            try {
                socket.startHandshake();
            } catch (IOException e) {
                return Optional.empty();
            }
            return Optional.of(
                    hasSasl(socket).map(sasl -> sasl ? "SASL_SSL" : "SSL").orElse(ANY_TLS));
        }
    }

    private static Socket connect(InetSocketAddress address) throws IOException {
        var socket = new Socket();
        try {
            socket.connect(address, CONNECT_MS);
            socket.setSoTimeout(ANSWER_MS);
            return socket;
        } catch (IOException | RuntimeException e) {
            socket.close();
            throw e;
        }
    }

    private static String host(String address) {
        return address.substring(0, Math.max(0, address.lastIndexOf(':'))).strip();
    }

    private static int port(String address) throws IOException {
        try {
            return Integer.parseInt(
                    address.substring(address.lastIndexOf(':') + 1).strip());
        } catch (NumberFormatException e) {
            throw new IOException("'" + address + "' is not a valid address; accepted: host:port", e);
        }
    }

    /** Returns whether the listener has SASL; empty if it does not respond like a Kafka broker. */
    private static Optional<Boolean> hasSasl(Socket socket) {
        try {
            socket.getOutputStream().write(saslHandshake());
            var in = new DataInputStream(socket.getInputStream());
            var length = in.readInt();
            if (length < 6 || length > MAX_ANSWER_BYTES || in.readInt() != CORRELATION) {
                return Optional.empty();
            }
            return Optional.of(in.readShort() == UNSUPPORTED_SASL_MECHANISM);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Returns a SaslHandshake request with its length. */
    private static byte[] saslHandshake() throws IOException {
        var request = new ByteArrayOutputStream();
        var out = new DataOutputStream(request);
        out.writeShort(SASL_HANDSHAKE);
        out.writeShort(VERSION);
        out.writeInt(CORRELATION);
        string(out, "kmirrord");
        string(out, NO_MECHANISM);
        var framed = new ByteArrayOutputStream();
        new DataOutputStream(framed).writeInt(request.size());
        request.writeTo(framed);
        return framed.toByteArray();
    }

    private static void string(DataOutputStream out, String text) throws IOException {
        var bytes = text.getBytes(StandardCharsets.UTF_8);
        out.writeShort(bytes.length);
        out.write(bytes);
    }

    /** The certificate's owner is irrelevant to the probe, and nothing secret is sent. */
    private static SSLContext anyCertificate() {
        var trust = new X509TrustManager() {
            @Override
            public void checkClientTrusted(X509Certificate[] chain, String type) {}

            @Override
            public void checkServerTrusted(X509Certificate[] chain, String type) {}

            @Override
            public X509Certificate[] getAcceptedIssuers() {
                return new X509Certificate[0];
            }
        };
        try {
            var context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {trust}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("no TLS in this JVM", e);
        }
    }
}
