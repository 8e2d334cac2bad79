// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.acls;

import org.jspecify.annotations.Nullable;

/**
 * ACLs of both sides. Immutable.
 *
 * @param compared null where nothing was compared
 * @param source why the source did not list its ACLs, null if it did or they were not requested
 * @param here the same for the destination
 */
public record AclSides(
        @Nullable AclSituation compared,
        @Nullable AclRefusal source,
        @Nullable AclRefusal here) {
    /** Nothing was requested. */
    static final AclSides NONE = new AclSides(null, null, null);
}
