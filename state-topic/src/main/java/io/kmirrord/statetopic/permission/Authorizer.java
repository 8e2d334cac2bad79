// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.permission;

import io.kmirrord.model.permission.AclList;
import io.kmirrord.model.permission.Grant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The authorizer of the cluster that some client properties lead to. Thread-safe. The methods block for some seconds at most, and throw a
 * {@link org.apache.kafka.common.KafkaException} if the cluster does not respond or rejects the credentials.
 */
public interface Authorizer {
    /**
     * Returns the tests that the client's principal fails; an empty optional if the cluster has no authorizer. A test for which the
     * brokers are too old passes, because they lack the feature that needs the permission.
     *
     * @param tests each of one operation on one name
     */
    Optional<Set<Grant>> denied(Map<String, Object> client, Set<Grant> tests);

    /** Returns the ACLs on topics; empty if the client's principal cannot list them. */
    Optional<AclList> topicAcls(Map<String, Object> client);
}
