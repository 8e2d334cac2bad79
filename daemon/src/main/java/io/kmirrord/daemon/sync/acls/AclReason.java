// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.sync.acls;

/** Reasons why an ACL is not as the source has it, or needs an operator. */
public enum AclReason {
    /** A right on the whole cluster, on users or on tokens: these are each cluster's own. */
    RESOURCE_NEVER_SYNCED,
    /** The source's profile on the host of this daemon does not allow it. */
    NOT_ALLOWED,
    /** It is about Kafka's internal topics, or ours. */
    INTERNAL_TOPIC,
    /** It would shut out everyone, brokers and daemons too. */
    DENY_EVERYONE,
    /** It may shut out the daemons here, which then could never remove it. */
    DENY_DAEMONS,
    /** It is for a range of addresses, which the destination would store and never match. */
    ADDRESS_RANGE,
    /** The same of the source: it has no effect there, and might have one here. */
    WITHOUT_EFFECT,
    /** It gives a right that a DENY limits at the source, and that DENY is not synced. */
    LIMITED_AT_SOURCE,
    /** This daemon's release does not know what it is about. */
    UNSUPPORTED,
    /** The user that it is for exists at the source and not here. */
    PRINCIPAL_UNKNOWN,
    /** The daemon cannot check that the users exist here. */
    USERS_UNREADABLE,
    /** The source may have lost it, so its removal is delayed. */
    ACLS_VANISHED,
    NO_AUTHORIZER,
    /** The mirror's principal may not read ACLs at the source. */
    SOURCE_UNAUTHORIZED,
    /** The daemon's principal may not read or change ACLs here. */
    DESTINATION_UNAUTHORIZED,
    /** The destination did not accept a change. */
    REFUSED
}
