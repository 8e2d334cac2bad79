// SPDX-License-Identifier: Apache-2.0
/**
 * Serves mirrorctl promote, diff and sync, and removes expired requests.
 *
 * <p>Threads: jobs block on the mirror's threads and read in parallel on short-lived ones. OldRequests never blocks.
 */
@NullMarked
package io.kmirrord.daemon.coordinator.requests;

import org.jspecify.annotations.NullMarked;
