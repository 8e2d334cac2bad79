// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.acls;

/**
 * A cluster's rejection of a request to list or change ACLs or users. Immutable.
 *
 * @param text the cluster's message
 */
public record AclRefusal(Kind kind, String text) {

    public enum Kind {
        /** The principal lacks the permission. */
        DENIED,
        /** The cluster has no authorizer, and so no ACLs. */
        NO_AUTHORIZER,
        /** The cluster's version does not support the request. */
        UNSUPPORTED,
        /** The cluster does not accept an ACL. */
        INVALID
    }
}
