// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.acls;

import java.util.Set;
import org.apache.kafka.common.acl.AclBinding;
import org.jspecify.annotations.Nullable;

/**
 * All ACLs of a cluster, or why they are not known; exactly one of the two is not null. Immutable.
 *
 * @param clusterId of the cluster that responded
 * @param addressRanges whether it matches ACLs for ranges of addresses; a release before 4.4 stores them as strings that match no client
 *     address
 */
public record AclAnswer(
        String clusterId,
        boolean addressRanges,
        @Nullable Set<AclBinding> acls,
        @Nullable AclRefusal refusal) {
    public AclAnswer {
        acls = acls == null ? null : Set.copyOf(acls);
    }
}
