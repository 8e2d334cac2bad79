// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.acls;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.acl.AclBinding;

/** ACLs of one cluster. Thread-safe; blocks. Fails as a whole if the cluster does not respond. */
public interface ClusterAcls {

    /** Requests all ACLs. */
    AclAnswer read();

    /** Requests the users that have a SCRAM credential. */
    UserAnswer users();

    /** Requests the names of the topics that our principal may describe. */
    Set<String> topics();

    /** Requests what only a storage bridge reports. Fails without a bridge, or if the ACLs may not be read. */
    AclCaller caller();

    /** Checks whether ACLs may be changed; true if the cluster does not report it. */
    boolean mayAlter();

    /**
     * Adds ACLs, each independently. Idempotent.
     *
     * @return why some were not added; those that were are left out
     */
    Map<AclBinding, AclRefusal> add(List<AclBinding> acls);

    /**
     * Removes exactly these ACLs and no other that they cover, each independently. Idempotent.
     *
     * @return why some were not removed; those that were, and those that did not exist, are left out
     */
    Map<AclBinding, AclRefusal> remove(List<AclBinding> acls);
}
