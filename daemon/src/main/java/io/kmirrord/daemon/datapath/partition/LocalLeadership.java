// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.bridge.wire.TopicIdPartition;

/**
 * Leader of a partition that has a replica on the local broker.
 *
 * @param leaderEpoch when the local broker leads, else {@link #NOT_LED}: a follower, removed, or the bridge is not reachable
 */
public record LocalLeadership(TopicIdPartition partition, String topic, int leaderEpoch) {
    public static final int NOT_LED = -1;

    public boolean isLed() {
        return leaderEpoch != NOT_LED;
    }
}
