// SPDX-License-Identifier: Apache-2.0
/**
 * Runs the rounds of all syncs, and reports skipped items. Each sync reads, plans and applies.
 *
 * <p>Threads: rounds block on kmirrord-sync-MIRROR. mirrorctl sync and promote run them on other threads.
 */
@NullMarked
package io.kmirrord.daemon.coordinator.sync;

import org.jspecify.annotations.NullMarked;
