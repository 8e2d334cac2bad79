// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.job;

import io.kmirrord.model.view.RecordKey;
import org.jspecify.annotations.Nullable;

/**
 * Delays the rejection of a start until Kafka has had time to report a dead node as down. Connections to such a node fail immediately, but
 * its broker is fenced only after the session timeout, and its voter counts as silent only after 10 s. Until then it cannot be
 * distinguished from a running node without a bridge.
 *
 * <p>Tracks one request at a time. Confined to one thread; times are milliseconds of the wall clock, like a request's expiry.
 */
public final class DownWait {
    /** A controller election and the default broker session timeout of 9 s, with a margin for a loaded cluster. */
    static final long WAIT_MS = 30_000;

    /** For the rejection to reach mirrorctl before the request expires. */
    private static final long RESPOND_MS = 5_000;

    private RecordKey.@Nullable Request waiting;
    private long sinceMs;

    /**
     * Returns whether a rejected request is to be checked again instead.
     *
     * @param checkedMs when the failed check began; it read the state of the nodes no earlier
     */
    public boolean repeats(RecordKey.Request key, Refusal refusal, long checkedMs, long leftMs) {
        if (!refusal.untilDown()) {
            return false;
        }
        if (!key.equals(waiting)) {
            waiting = key;
            sinceMs = checkedMs;
        }
        return checkedMs - sinceMs < WAIT_MS && leftMs > RESPOND_MS;
    }
}
