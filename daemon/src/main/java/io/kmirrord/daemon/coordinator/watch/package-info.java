// SPDX-License-Identifier: Apache-2.0
/**
 * Finds partitions without a working daemon, lost log starts, writes to stopped topics, and chains of mirrors.
 *
 * <p>Threads: Watchdog runs on kmirrord-node. LineageWatch and PeriodicCheck block on kmirrord-topics-MIRROR.
 */
@NullMarked
package io.kmirrord.daemon.coordinator.watch;

import org.jspecify.annotations.NullMarked;
