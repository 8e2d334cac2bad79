// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.server;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Settings of the bridge's server. Immutable. {@link #parse} reads them from these keys:
 *
 * <pre>
 * socket.path             absolute path, at most 100 bytes; default /run/kmirrord-bridge/bridge.sock, for which
 *                         the agent gives one per node
 * allowed.users           user names or uids, comma-separated; default: the broker's own user and root
 * buffer.memory.bytes     bodies of requests, direct memory; default 67108864, or max.frame.bytes if that is larger
 * max.frame.bytes         largest frame either way, at most buffer.memory.bytes; default 33554432
 * operation.threads       1 to 64; default 4
 * wait.threads            threads for operations that wait for replicas, 1 to 256; default 32
 * max.connections         1 to 1000; default 64
 * max.requests.in.flight  1 to 100000; default 4096
 * frame.timeout.ms        time to finish a frame, and for the peer to read a response, 100 to 600000; default 30000
 * </pre>
 *
 * @param allowedUsers empty for the default
 */
public record ServerConfig(
        Path socketPath,
        List<String> allowedUsers,
        long bufferMemoryBytes,
        int maxFrameBytes,
        int operationThreads,
        int waitThreads,
        int maxConnections,
        int maxRequestsInFlight,
        int frameTimeoutMs) {

    /** A UNIX socket address holds 108 bytes on Linux, less on others; the JDK keeps some of them. */
    private static final int MAX_PATH_BYTES = 100;

    /** Every key that {@link #parse} knows. */
    public static final Set<String> KEYS = Set.of(
            "socket.path",
            "allowed.users",
            "buffer.memory.bytes",
            "max.frame.bytes",
            "operation.threads",
            "wait.threads",
            "max.connections",
            "max.requests.in.flight",
            "frame.timeout.ms");

    /** Reads settings; as {@link #parse(Map, Set)} with no other keys. */
    public static ServerConfig parse(Map<String, String> properties) {
        return parse(properties, Set.of());
    }

    /**
     * Reads settings.
     *
     * @param otherKeys keys of the same file that another component reads; they are neither used nor rejected here
     * @throws ServerConfigException with all problems: values that cannot be parsed or are out of range, and unknown keys with the closest
     *     known key
     */
    public static ServerConfig parse(Map<String, String> properties, Set<String> otherKeys) {
        return parse(new PropertyReader(properties), otherKeys);
    }

    /** As {@link #parse(Map, Set)}; also throws the problems that the reader has already found in the other keys. */
    public static ServerConfig parse(PropertyReader settings, Set<String> otherKeys) {
        settings.refuseUnknown(KEYS, otherKeys);
        // Raising only max.frame.bytes, as the remedy for a large batch says, must not invalidate the settings.
        long givenMemory = settings.number("buffer.memory.bytes", -1, 64L << 10, 1L << 40);
        long maxFrame = settings.number(
                "max.frame.bytes", givenMemory < 0 ? 32L << 20 : Math.min(32L << 20, givenMemory), 64L << 10, 1L << 30);
        long bufferMemory = givenMemory < 0 ? Math.max(64L << 20, pages(maxFrame)) : givenMemory;
        if (pages(maxFrame) > bufferMemory) {
            settings.problem("max.frame.bytes " + maxFrame + " is above buffer.memory.bytes " + bufferMemory
                    + ": such a frame could never be read; lower the first or raise the second");
        }
        ServerConfig config = new ServerConfig(
                settings.path("socket.path", "/run/kmirrord-bridge/bridge.sock", MAX_PATH_BYTES),
                settings.list("allowed.users"),
                bufferMemory,
                (int) maxFrame,
                (int) settings.number("operation.threads", 4, 1, 64),
                (int) settings.number("wait.threads", 32, 1, 256),
                (int) settings.number("max.connections", 64, 1, 1000),
                (int) settings.number("max.requests.in.flight", 4096, 1, 100_000),
                (int) settings.number("frame.timeout.ms", 30_000, 100, 600_000));
        settings.throwProblems();
        return config;
    }

    private static long pages(long bytes) {
        return (bytes + MemoryBudget.PAGE_BYTES - 1) & -MemoryBudget.PAGE_BYTES;
    }
}
