// SPDX-License-Identifier: Apache-2.0
/**
 * Syncs the ACLs in the declared scope: AclReader reads, AclPlan decides, AclWrites applies.
 *
 * <p>Threads: a round blocks its caller, usually kmirrord-sync-MIRROR. Plans are pure.
 */
@NullMarked
package io.kmirrord.daemon.coordinator.sync.acls;

import org.jspecify.annotations.NullMarked;
