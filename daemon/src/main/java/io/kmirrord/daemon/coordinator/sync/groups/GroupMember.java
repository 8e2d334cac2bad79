// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * A member of a consumer group. Immutable.
 *
 * @param assigned can be empty during a rebalance
 */
public record GroupMember(String clientId, Set<TopicPartition> assigned) {
    public GroupMember {
        assigned = Set.copyOf(assigned);
    }
}
