// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.accounts;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the client quotas and SCRAM users of a cluster. Thread-safe; blocks. Fails as a whole, with Kafka's own error as the reason if the
 * principal lacks the permission, or the cluster's version does not support the request.
 */
public interface ClusterAccounts {

    /** Requests client quotas: values by key, by entity such as {@code user=ada,client-id=<default>}. */
    Map<String, Map<String, Double>> quotas();

    /** Requests SCRAM users: the mechanisms in order, by name. Nothing of their credentials is kept. */
    Map<String, List<String>> users();

    /** Returns the SCRAM user as which this client authenticates, if that is known. */
    Optional<String> ownUser();
}
