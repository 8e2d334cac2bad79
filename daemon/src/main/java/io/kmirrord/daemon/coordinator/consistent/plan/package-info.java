// SPDX-License-Identifier: Apache-2.0
/**
 * Finds the recovery point of a consistent failover.
 *
 * <p>Threads: none; these are pure functions on values, without a clock or I/O.
 */
@NullMarked
package io.kmirrord.daemon.coordinator.consistent.plan;

import org.jspecify.annotations.NullMarked;
