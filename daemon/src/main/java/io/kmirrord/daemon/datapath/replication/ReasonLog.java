// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import java.util.HashSet;
import java.util.Set;

/**
 * Decides which reasons for replication steps are logged. Each is logged once while a partition fails repeatedly, since thousands of
 * partitions fail together when their source is unreachable. Not thread-safe.
 */
final class ReasonLog {
    private static final int REMEMBERED = 20;

    private final Set<String> whileFailing = new HashSet<>();
    private String last = "";

    /**
     * Returns whether a reason is to be logged, and remembers it.
     *
     * @param failures consecutive failures of the partition
     */
    boolean isNews(String reason, int failures) {
        if (failures == 0 || whileFailing.size() == REMEMBERED) {
            whileFailing.clear();
        }
        boolean known = reason.equals(last) || (failures > 0 && !whileFailing.add(reason));
        last = reason;
        return !known;
    }

    /** Returns the last reason, logged or not; empty before the first. */
    String last() {
        return last;
    }
}
