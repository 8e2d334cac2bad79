// SPDX-License-Identifier: Apache-2.0
/**
 * Coordinates the mirrors whose state topic partition the local broker leads. MirrorLease lists all jobs.
 *
 * <p>Threads: MirrorCoordinator runs on kmirrord-node. Jobs block, on five threads for each mirror.
 */
@NullMarked
package io.kmirrord.daemon.coordinator;

import org.jspecify.annotations.NullMarked;
