// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.cluster;

import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/**
 * Creates topics that a producer can write to immediately. The controller responds before the leaders have created their logs. A
 * leader can then reject a producer's first batch and accept its second, and the first is out of order on every retry. Thread-safe.
 */
public final class NewTopics {
    private NewTopics() {}

    /**
     * Creates topics, and blocks until the leader of each partition responds.
     *
     * @param timeout for the leaders; a request in flight can exceed it by the Admin client's own timeout
     * @throws CompletionException if the creation fails
     * @throws TimeoutException if a leader does not respond in time; its cause is the last error
     */
    public static void create(Admin admin, Duration timeout, NewTopic... topics) {
        var created = admin.createTopics(List.of(topics));
        result(created.all());
        for (NewTopic topic : topics) {
            int requested = topic.replicasAssignments() == null
                    ? topic.numPartitions()
                    : topic.replicasAssignments().size();
            // Brokers before 2.4 do not return the count, but they do not accept a request for the default either.
            int partitions = requested > 0 ? requested : result(created.numPartitions(topic.name()));
            awaitLeaders(admin, timeout, topic.name(), partitions);
        }
    }

    private static void awaitLeaders(Admin admin, Duration timeout, String topic, int partitions) {
        Map<TopicPartition, OffsetSpec> ends = new HashMap<>();
        for (int partition = 0; partition < partitions; partition++) {
            ends.put(new TopicPartition(topic, partition), OffsetSpec.latest());
        }
        AtomicReference<Throwable> lastError = new AtomicReference<>();
        boolean served = Poll.until(timeout, () -> {
            try {
                result(admin.listOffsets(ends).all());
                return true;
            } catch (CompletionException e) {
                lastError.set(e.getCause());
                return false;
            }
        });
        if (!served) {
            throw new TimeoutException(
                    "the leaders of new topic " + topic + " did not respond within " + timeout.toSeconds() + " s: "
                            + lastError.get() + "; check the brokers' logs",
                    lastError.get());
        }
    }

    private static <T> T result(KafkaFuture<T> response) {
        return response.toCompletionStage().toCompletableFuture().join();
    }
}
