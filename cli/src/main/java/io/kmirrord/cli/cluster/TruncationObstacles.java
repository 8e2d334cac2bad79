// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.cluster;

import io.kmirrord.bridge.truncation.Obstacle;
import io.kmirrord.bridge.truncation.Truncation;
import io.kmirrord.bridge.truncation.TruncationQuery;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.TopicAuthorizationException;

/** Sends {@link TruncationQuery} through the Admin client, so that a plan needs no daemon and writes nothing. Stateless; blocks. */
final class TruncationObstacles {
    private TruncationObstacles() {}

    static Map<Truncation, Obstacle> read(Admin admin, List<Truncation> truncations) {
        Map<Truncation, CompletableFuture<Obstacle>> sent = new HashMap<>();
        for (int from = 0; from < truncations.size(); from += TruncationQuery.MAX_PER_REQUEST) {
            List<Truncation> part =
                    truncations.subList(from, Math.min(truncations.size(), from + TruncationQuery.MAX_PER_REQUEST));
            Map<ConfigResource, KafkaFuture<Config>> results = admin.describeConfigs(
                            part.stream().map(TruncationObstacles::resource).toList())
                    .values();
            for (Truncation one : part) {
                sent.put(
                        one,
                        Objects.requireNonNull(results.get(resource(one)))
                                .toCompletionStage()
                                .thenApply(config -> Obstacle.parse(
                                        config.get(TruncationQuery.RESULT).value()))
                                .exceptionally(TruncationObstacles::unknown)
                                .toCompletableFuture());
            }
        }
        Map<Truncation, Obstacle> found = new HashMap<>();
        sent.forEach((truncation, result) -> found.put(truncation, result.join()));
        return found;
    }

    private static ConfigResource resource(Truncation truncation) {
        return new ConfigResource(
                ConfigResource.Type.TOPIC,
                new TruncationQuery(TruncationQuery.Scope.PARTITION, truncation, -1).toName());
    }

    private static Obstacle unknown(Throwable failure) {
        Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
        // Only Kafka itself interprets the query as a topic name.
        boolean older = cause instanceof InvalidTopicException || cause instanceof TopicAuthorizationException;
        return new Obstacle(
                Obstacle.Kind.UNKNOWN,
                older
                        ? "the check needs storage bridge 0.5.0 or later on every broker"
                        : String.valueOf(cause.getMessage()));
    }
}
