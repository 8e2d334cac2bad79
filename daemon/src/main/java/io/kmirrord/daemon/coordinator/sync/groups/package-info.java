// SPDX-License-Identifier: Apache-2.0
/**
 * Syncs group offsets (GroupSync), and clamps them to the log before a stopped partition opens (StopSettling).
 *
 * <p>Threads: a round blocks its caller. Commits run on kmirrord-groups, and clamping on kmirrord-settling.
 */
@NullMarked
package io.kmirrord.daemon.coordinator.sync.groups;

import org.jspecify.annotations.NullMarked;
