// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.sync.acls;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.acl.AclBinding;

/** ACLs of one cluster. Thread-safe; does not block. Fails as a whole if the cluster does not respond. */
public interface ClusterAcls {

    /** Requests all ACLs. */
    CompletableFuture<AclAnswer> read();

    /** Requests the users that have a SCRAM credential. */
    CompletableFuture<UserAnswer> users();

    /** Requests the names of the topics that our principal may describe. */
    CompletableFuture<Set<String>> topics();

    /** Requests what only a storage bridge reports. Fails with Kafka's own error without a bridge, or if the ACLs may not be read. */
    CompletableFuture<AclCaller> caller();

    /** Checks whether ACLs may be changed; true if the cluster does not report it. */
    CompletableFuture<Boolean> mayAlter();

    /**
     * Adds ACLs, each independently. Idempotent.
     *
     * @return why some were not added; those that were are left out
     */
    CompletableFuture<Map<AclBinding, AclRefusal>> add(List<AclBinding> acls);

    /**
     * Removes exactly these ACLs and no other that they cover, each independently. Idempotent.
     *
     * @return why some were not removed; those that were, and those that did not exist, are left out
     */
    CompletableFuture<Map<AclBinding, AclRefusal>> remove(List<AclBinding> acls);
}
