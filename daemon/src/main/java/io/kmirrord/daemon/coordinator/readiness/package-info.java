// SPDX-License-Identifier: Apache-2.0
/**
 * Evaluates whether a mirror's applications would recover after a disaster, for mirrorctl check and the heartbeat.
 *
 * <p>Threads: evaluations block, and run one after the other on kmirrord-readiness-MIRROR. Each item has a virtual thread.
 */
@NullMarked
package io.kmirrord.daemon.coordinator.readiness;

import org.jspecify.annotations.NullMarked;
