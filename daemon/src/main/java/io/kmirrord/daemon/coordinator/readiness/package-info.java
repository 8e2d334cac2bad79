// SPDX-License-Identifier: Apache-2.0
/** Evaluates whether a mirror's applications would come back after a disaster, for mirrorctl check and the heartbeat. */
@NullMarked
package io.kmirrord.daemon.coordinator.readiness;

import org.jspecify.annotations.NullMarked;
