// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.salvage.replay;

import java.util.Map;

/**
 * The transactions that were open at LMO, where the stop aborted them. Stored in receipts. Immutable.
 *
 * @param firstOffsets by producer id
 * @param complete false if the active cluster's log may no longer show all of them
 */
record AbortedAtStop(Map<Long, Long> firstOffsets, boolean complete) {
    static final AbortedAtStop UNKNOWN = new AbortedAtStop(Map.of(), false);
}
