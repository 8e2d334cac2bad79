// SPDX-License-Identifier: Apache-2.0
/**
 * The coordinator's part of a consistent failover: it has the journal recorded, searches for a recovery point, and fails over to it.
 *
 * <p>Threads: kmirrord-journal-MIRROR records, and kmirrord-failover-MIRROR does the rest. Both exist only for a mirror that needs
 * them.
 */
@NullMarked
package io.kmirrord.daemon.coordinator.consistent;

import org.jspecify.annotations.NullMarked;
