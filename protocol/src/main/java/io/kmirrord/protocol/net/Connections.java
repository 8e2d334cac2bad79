// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.net;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The established connections of one client. A firewall that has lost its state drops the packets of all of them, so the first timeout
 * also closes the others that are silent. Each would otherwise cost a timeout of its own when it is next used. Thread-safe.
 */
public final class Connections {
    private final Set<Connection> open = ConcurrentHashMap.newKeySet();
    private final AtomicLong timeouts = new AtomicLong();
    private final Duration requestTimeout;

    public Connections(Duration requestTimeout) {
        this.requestTimeout = requestTimeout;
    }

    /** Returns how many of them have timed out. */
    public long timeouts() {
        return timeouts.get();
    }

    /** Adds a connection after its handshake, so that the attempts to reach a dead broker disturb no other. Runs on its loop. */
    void add(Connection connection) {
        open.add(connection);
        connection.onTimeout(this::timedOut);
        Futures.onDone(connection.closed(), open::remove, never -> open.remove(connection));
    }

    private void timedOut(Duration waited) {
        if (waited.compareTo(requestTimeout) < 0) {
            return;
        }
        timeouts.incrementAndGet();
        // Less than the timeout, because a long poll can have been sent before the network failed.
        Duration silence = requestTimeout.dividedBy(2);
        open.forEach(connection -> connection.loop().execute(() -> connection.closeIfSilent(silence)));
    }
}
