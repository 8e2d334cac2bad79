// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.cluster;

import io.kmirrord.bridge.truncation.Obstacle;
import io.kmirrord.bridge.truncation.Truncation;
import io.kmirrord.bridge.truncation.TruncationQuery;
import io.kmirrord.statetopic.cluster.Cluster;
import io.kmirrord.statetopic.cluster.Results;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.TopicAuthorizationException;

/** Sends {@link TruncationQuery} through the Admin client, so that a plan needs no daemon and writes nothing. Stateless; blocks. */
final class TruncationObstacles {
    private TruncationObstacles() {}

    static Map<Truncation, Obstacle> read(Cluster cluster, List<Truncation> truncations) {
        Results<ConfigResource, Config> results = cluster.configs(
                truncations.stream().map(TruncationObstacles::resource).toList(), TruncationQuery.MAX_PER_REQUEST);
        Map<Truncation, Obstacle> found = new HashMap<>();
        for (Truncation one : truncations) {
            Config config = results.found().get(resource(one));
            found.put(
                    one,
                    config == null
                            ? unknown(Objects.requireNonNull(results.failed().get(resource(one))))
                            : parse(config));
        }
        return found;
    }

    private static Obstacle parse(Config config) {
        try {
            return Obstacle.parse(config.get(TruncationQuery.RESULT).value());
        } catch (RuntimeException e) {
            return unknown(e);
        }
    }

    private static ConfigResource resource(Truncation truncation) {
        return new ConfigResource(
                ConfigResource.Type.TOPIC,
                new TruncationQuery(TruncationQuery.Scope.PARTITION, truncation, -1).toName());
    }

    private static Obstacle unknown(Throwable failure) {
        Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
        // Only Kafka itself interprets the query as a topic name.
        boolean withoutBridge = cause instanceof InvalidTopicException || cause instanceof TopicAuthorizationException;
        return new Obstacle(
                Obstacle.Kind.UNKNOWN,
                withoutBridge
                        ? "the check needs the storage bridge on every broker"
                        : String.valueOf(cause.getMessage()));
    }
}
