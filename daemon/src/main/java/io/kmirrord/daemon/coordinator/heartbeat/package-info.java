// SPDX-License-Identifier: Apache-2.0
/**
 * Writes this daemon's heartbeats, and decides from the heartbeats of other daemons whether they work.
 *
 * <p>Threads: kmirrord-node. Nothing blocks.
 */
@NullMarked
package io.kmirrord.daemon.coordinator.heartbeat;

import org.jspecify.annotations.NullMarked;
