// SPDX-License-Identifier: Apache-2.0
/**
 * Implements {@code kmirrord --failover}, which opens mirror partitions without the state topic.
 *
 * <p>Threads: the main thread of its own process, and a pool that stops partitions concurrently.
 */
@NullMarked
package io.kmirrord.daemon.node.rescue;

import org.jspecify.annotations.NullMarked;
