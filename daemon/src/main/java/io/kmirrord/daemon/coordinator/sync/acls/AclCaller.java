// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.acls;

/**
 * The facts about a client that only a storage bridge reports. Immutable.
 *
 * @param principal as an ACL names it
 * @param allowsEveryone whether a resource without an ACL is open
 */
public record AclCaller(String principal, boolean allowsEveryone) {}
