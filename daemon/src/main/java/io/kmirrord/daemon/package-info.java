// SPDX-License-Identifier: Apache-2.0
/**
 * Starts the daemon and connects its parts. docs/development/architecture.md lists the packages.
 *
 * <p>Threads: kmirrord-node and kmirrord-shard-N are event queues and never block. Other threads post to them.
 */
@NullMarked
package io.kmirrord.daemon;

import org.jspecify.annotations.NullMarked;
