// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.permission;

/** The resources of a row in the table of permissions. A {@link Scope} gives their names. */
public enum Target {
    STATE_TOPIC(Resource.Type.TOPIC),
    PROGRESS_TOPIC(Resource.Type.TOPIC),
    /** The transactional ids of the daemons. */
    OWN_TRANSACTIONS(Resource.Type.TRANSACTIONAL_ID),
    /** The journal topics of consistent failover. */
    JOURNALS(Resource.Type.TOPIC),
    /** The topic name whose ACLs stand for those of a mirror in the admin API. */
    MIRROR_ACL(Resource.Type.TOPIC),
    /** The topics that are mirrored. */
    TOPICS(Resource.Type.TOPIC),
    ALL_TOPICS(Resource.Type.TOPIC),
    /** The topics that {@code salvage replay} creates. */
    RECOVERED_TOPICS(Resource.Type.TOPIC),
    /** The groups that are synced. */
    GROUPS(Resource.Type.GROUP),
    ALL_GROUPS(Resource.Type.GROUP),
    ALL_TRANSACTIONS(Resource.Type.TRANSACTIONAL_ID),
    /** {@code __consumer_offsets}. */
    OFFSETS_LOG(Resource.Type.TOPIC),
    /** {@code __transaction_state}. */
    TRANSACTION_LOG(Resource.Type.TOPIC),
    CLUSTER(Resource.Type.CLUSTER);

    private final Resource.Type type;

    Target(Resource.Type type) {
        this.type = type;
    }

    public Resource.Type type() {
        return type;
    }
}
