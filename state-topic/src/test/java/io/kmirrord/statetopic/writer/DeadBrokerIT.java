// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.writer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.statetopic.SharedCluster;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.StateTopicException;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The state writer's queries end although their broker is dead (hazards.md#closing-an-admin-client). */
@Tag("state")
final class DeadBrokerIT {
    private static final int DEAD = 2;
    private static final TopicPartition PARTITION = new TopicPartition("state", 0);
    private static final Duration NEVER = Duration.ofHours(1);

    /** Whether a request is still pending when its client closes is a race. */
    private static final int CALLERS = 40;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static StateTopicConfig config;

    @BeforeAll
    static void killTheLeaderAndCoordinator() {
        // The dead broker stays in the metadata, as it does without a controller quorum.
        KafkaCluster cluster = CLUSTERS.start(
                "two",
                KafkaCluster.builder()
                        .brokers(2)
                        .property("broker.session.timeout.ms", Long.toString(NEVER.toMillis())));
        try (Admin admin = cluster.admin()) {
            SharedCluster.answer(admin.createTopics(Stream.of(PARTITION.topic(), Topic.TRANSACTION_STATE_TOPIC_NAME)
                            .map(name -> new NewTopic(name, Map.of(0, List.of(DEAD))))
                            .toList())
                    .all());
        }
        cluster.node(DEAD).kill();
        config = StateTopicConfig.of(cluster.bootstrapServers()).withTimeout(NEVER);
    }

    private static void requireEnd(int callers, Runnable query) {
        CompletableFuture<?>[] calls = Stream.generate(
                        () -> CompletableFuture.runAsync(query, call -> new Thread(call).start()))
                .limit(callers)
                .toArray(CompletableFuture[]::new);
        assertThat(CompletableFuture.allOf(calls)).succeedsWithin(Duration.ofMinutes(1));
    }

    @Test
    void findingOpenTransactionsEnds() {
        OpenTransactions open = new AdminOpenTransactions(config);
        requireEnd(CALLERS, () -> assertThat(open.find(Set.of(PARTITION), 1)).isEmpty());
    }

    @Test
    void abortingOpenTransactionsEnds() {
        requireEnd(CALLERS, () -> new AdminOpenTransactions(config).abort(Set.of(PARTITION), 1));
    }

    @Test
    void queryingTheCoordinatorEnds() {
        Ownership ownership = new TimeoutOwnership(config, 1, 10_000);
        requireEnd(1, () -> assertThatThrownBy(ownership::takenOver).isInstanceOf(StateTopicException.class));
    }
}
