// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statetopic.cluster.Cluster;
import io.kmirrord.testkit.fault.ConfigsAdmin;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.Test;

class MinInSyncTest {
    private final Cluster cluster = new Cluster(
            ConfigsAdmin.of(topic -> switch (topic) {
                case "denied" -> throw new TopicAuthorizationException("Topic authorization failed.");
                default -> Map.of("min.insync.replicas", "2");
            }),
            Duration.ofSeconds(5),
            ClientErrors::of);

    @Test
    void moreTopicsThanFitIntoOneResponseAreRead() {
        List<String> topics = IntStream.rangeClosed(0, ConfigsAdmin.MAX_TOPICS)
                .mapToObj(number -> "topic-" + number)
                .toList();
        assertThat(MinInSync.of(TopicConfigs.read(cluster, topics, new HashSet<>()))
                        .values())
                .hasSameSizeAs(topics)
                .allMatch(minimum -> minimum == 2);
    }

    @Test
    void aTopicWhoseConfigsCannotBeReadIsLeftOut() {
        Set<String> denied = new HashSet<>();
        assertThat(MinInSync.of(TopicConfigs.read(cluster, List.of("denied", "orders"), denied)))
                .isEqualTo(Map.of("orders", 2));
        assertThat(denied).containsExactly("denied");
    }
}
