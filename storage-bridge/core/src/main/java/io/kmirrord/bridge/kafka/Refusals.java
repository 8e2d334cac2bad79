// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the rejections of the hooks. Thread-safe. */
final class Refusals {
    private static final Logger LOG = LoggerFactory.getLogger("io.kmirrord.bridge.fence");

    /** The client id suffix of a coordinator's marker channel (TransactionMarkerChannelManager, 4.1 to 4.4). */
    private static final String MARKER_SENDER = "-txn-marker-sender";

    private final LogLine line;
    private final LongSupplier clockMs;
    private final RefusalLog lines = new RefusalLog();

    /**
     * Creates a log.
     *
     * @param clockMs a monotonic clock, in milliseconds
     */
    Refusals(LogLine line, LongSupplier clockMs) {
        this.line = line;
        this.clockMs = clockMs;
    }

    /** Forgets the topics that no longer exist. */
    void retain(Predicate<String> exists) {
        lines.retain(exists);
    }

    /** Returns whether this thread serves a request of a transaction coordinator; false if that is unknown. */
    boolean isOfCoordinator() {
        try {
            String clientId = line.clientId();
            return clientId != null && clientId.endsWith(MARKER_SENDER);
        } catch (RuntimeException | LinkageError e) {
            LOG.error("cannot identify the sender of a transaction marker", e);
            return false;
        }
    }

    /**
     * Logs a rejection. The rejection applies even if logging fails.
     *
     * @param what the rejected operation, such as {@code a produce request}
     * @return the reason
     */
    String refused(String topic, String what, String reason) {
        try {
            String text = lines.refused(topic, what, line.clientId(), reason, clockMs.getAsLong());
            if (text != null) {
                LOG.info(text);
            }
        } catch (RuntimeException | LinkageError e) {
            LOG.error("rejected a write to topic '{}' from an unknown client", topic, e);
        }
        return reason;
    }
}
