// SPDX-License-Identifier: Apache-2.0
/**
 * Connects metrics, health pages and systemd notifications for Main.
 *
 * <p>Threads: none of its own; see the packages below.
 */
@NullMarked
package io.kmirrord.daemon.node.monitoring;

import org.jspecify.annotations.NullMarked;
