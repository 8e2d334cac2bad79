// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.kafka;

import io.kmirrord.statetopic.StateTopicException;
import java.util.HashSet;
import java.util.Set;

/**
 * Decides which failures of a repeated call are logged: each kind once until the call succeeds. A timeout at startup thus cannot hide a
 * missing permission. Thread-safe.
 */
public final class FailureStreak {
    private final Set<Object> kinds = new HashSet<>();

    /** Returns whether no failure of this kind has occurred since the last success. The kind is its reason, or else its class. */
    public synchronized boolean isNews(Throwable failure) {
        Throwable cause = Problems.unwrap(failure);
        return kinds.add(cause instanceof StateTopicException known ? known.reason() : cause.getClass());
    }

    /** Records a success. */
    public synchronized void end() {
        kinds.clear();
    }
}
