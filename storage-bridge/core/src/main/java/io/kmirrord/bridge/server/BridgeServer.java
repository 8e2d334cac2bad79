// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.server;

import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The socket server of the storage bridge. Thread-safe.
 *
 * <p>Threads, all of them daemon threads: {@code kmirrord-bridge-accept} keeps the socket in place and checks peers;
 * {@code kmirrord-bridge-io} reads and writes; {@code kmirrord-bridge-op-N} run operations; {@code kmirrord-bridge-truncate-N} run
 * TRUNCATE; {@code kmirrord-bridge-wait-N} run AWAIT and RESTART_AT; {@code kmirrord-bridge-controller-N} wait for a controller. No thread
 * of the caller waits for any of them, except in {@link #close}, for a bounded time.
 */
public final class BridgeServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BridgeServer.class);
    private static final long CLOSE_NS = TimeUnit.MILLISECONDS.toNanos(900);

    private final MemoryBudget memory;
    private final ServerCounters counters = new ServerCounters();
    private final Dispatcher dispatcher;
    private final IoLoop loop;
    private final Acceptor acceptor;
    private final Thread loopThread;
    private final Thread acceptThread;

    private BridgeServer(ServerConfig config, BridgeOperations operations, AuditLog auditLog) {
        LogLimiter limiter = new LogLimiter(LOG, System::nanoTime);
        this.memory = new MemoryBudget(
                config.bufferMemoryBytes(),
                config.maxFrameBytes(),
                this::memoryReleased,
                () -> limiter.warn(
                        "direct",
                        "storage bridge: the JVM has too little direct memory for buffer.memory.bytes "
                                + config.bufferMemoryBytes()
                                + ", so requests are waiting; raise -XX:MaxDirectMemorySize"));
        this.dispatcher = new Dispatcher(config, operations, counters, auditLog);
        this.loop = new IoLoop(config, memory, dispatcher, counters);
        this.acceptor = new Acceptor(config, loop, counters);
        this.loopThread = BridgeThreads.daemon("io", loop);
        this.acceptThread = BridgeThreads.daemon("accept", acceptor);
    }

    /**
     * Starts the server and returns immediately. The socket appears shortly afterwards; its creation is retried indefinitely. Never throws:
     * failures are written to the broker's log.
     */
    public static BridgeServer start(ServerConfig config, BridgeOperations operations) {
        return start(config, operations, AuditLog.inBrokerLog());
    }

    static BridgeServer start(ServerConfig config, BridgeOperations operations, AuditLog auditLog) {
        BridgeServer server = new BridgeServer(config, operations, auditLog);
        try {
            server.loopThread.start();
            server.acceptThread.start();
        } catch (OutOfMemoryError e) {
            LOG.error("storage bridge could not start its threads and is out of service; restart the node to retry", e);
        }
        return server;
    }

    private void memoryReleased() {
        loop.wake();
    }

    ServerCounters counters() {
        return counters;
    }

    Dispatcher dispatcher() {
        return dispatcher;
    }

    MemoryBudget memory() {
        return memory;
    }

    /**
     * Closes the socket and all connections. Returns within 1 s, never throws, and is idempotent. Running operations are not interrupted,
     * because an interrupt could close a file of the broker; they run to completion, and their responses are lost.
     */
    @Override
    public void close() {
        long deadlineNs = System.nanoTime() + CLOSE_NS;
        acceptor.stop();
        dispatcher.close();
        try {
            join(acceptThread, deadlineNs);
            loop.stop();
            join(loopThread, deadlineNs);
            dispatcher.awaitIdle(deadlineNs);
        } catch (InterruptedException e) {
            loop.stop();
            Thread.currentThread().interrupt();
        }
    }

    private static void join(Thread thread, long deadlineNs) throws InterruptedException {
        thread.join(Math.max(1, TimeUnit.NANOSECONDS.toMillis(deadlineNs - System.nanoTime())));
    }
}
