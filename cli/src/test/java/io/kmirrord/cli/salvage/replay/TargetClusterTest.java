// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.salvage.replay;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.OffsetsForLeaderEpochRequest;
import org.junit.jupiter.api.Test;

/** Any other replica id than a consumer's can need CLUSTER_ACTION, which the recovery role lacks. */
final class TargetClusterTest {
    private static final TopicPartition RECOVERED = new TopicPartition("orders.recovered", 0);

    @Test
    void offsetsAreListedAsAConsumer() {
        assertThat(TargetCluster.offsetRequest(RECOVERED, ListOffsetsRequest.LATEST_TIMESTAMP)
                        .build()
                        .replicaId())
                .isEqualTo(ListOffsetsRequest.CONSUMER_REPLICA_ID);
    }

    @Test
    void theEndOfAnEpochIsRequestedAsAConsumer() {
        assertThat(TargetCluster.epochEndRequest(RECOVERED, 3).build().replicaId())
                .isEqualTo(OffsetsForLeaderEpochRequest.CONSUMER_REPLICA_ID);
    }
}
