// SPDX-License-Identifier: Apache-2.0
/**
 * Reads the client quotas and SCRAM user names of a cluster, for mirrorctl diff.
 *
 * <p>Threads: none of its own. Calls block.
 */
@NullMarked
package io.kmirrord.daemon.coordinator.sync.accounts;

import org.jspecify.annotations.NullMarked;
