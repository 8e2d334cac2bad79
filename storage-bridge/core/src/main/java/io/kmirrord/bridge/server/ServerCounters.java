// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.server;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** The server's counters since startup, and its gauges of current usage. Thread-safe. */
final class ServerCounters {
    final AtomicInteger connections = new AtomicInteger();
    final AtomicLong connectionsTotal = new AtomicLong();
    final AtomicLong peersRefused = new AtomicLong();
    final AtomicLong requestsTotal = new AtomicLong();
    final AtomicInteger requestsInFlight = new AtomicInteger();
    /** The bytes of responses on the heap that no peer has read yet. */
    final AtomicLong unreadBytes = new AtomicLong();
    /** The count and total duration of the pauses in which a connection was not read for lack of buffers. A pause counts when it ends. */
    final AtomicLong memoryPauses = new AtomicLong();

    final AtomicLong memoryPausedNanos = new AtomicLong();
}
