// SPDX-License-Identifier: Apache-2.0
/**
 * Reports the daemon's status to systemd (sd_notify(3)).
 *
 * <p>Threads: kmirrord-notify runs the program systemd-notify and waits for it.
 */
@NullMarked
package io.kmirrord.daemon.node.monitoring.systemd;

import org.jspecify.annotations.NullMarked;
