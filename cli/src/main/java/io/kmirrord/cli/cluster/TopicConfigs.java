// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.cluster;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the configs of destination topics. */
final class TopicConfigs {
    private static final Logger LOG = LoggerFactory.getLogger(TopicConfigs.class);
    /** Short, because it is needed while brokers are down. */
    private static final int LIMIT_MS = 5_000;
    /** Keeps each response well below the size limit of the Admin client. */
    private static final int TOPICS_PER_REQUEST = 1_000;

    private TopicConfigs() {}

    /** See {@link TopicLookup#configs}. Adds the topics whose configs the caller may not read to {@code denied}. */
    static Map<String, Map<String, String>> read(Admin admin, Collection<String> topics, Set<String> denied) {
        return read(admin, topics, denied, entry -> true);
    }

    /** See {@link TopicLookup#ownConfigs}. */
    static Map<String, Map<String, String>> own(Admin admin, Collection<String> topics, Set<String> denied) {
        return read(admin, topics, denied, entry -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG);
    }

    private static Map<String, Map<String, String>> read(
            Admin admin, Collection<String> topics, Set<String> denied, Predicate<ConfigEntry> wanted) {
        List<ConfigResource> resources = topics.stream()
                .map(topic -> new ConfigResource(ConfigResource.Type.TOPIC, topic))
                .toList();
        // All requests are queued before the first wait, so that they time out together.
        Map<ConfigResource, KafkaFuture<Config>> responses = new HashMap<>();
        for (int from = 0; from < resources.size(); from += TOPICS_PER_REQUEST) {
            List<ConfigResource> part = resources.subList(from, Math.min(resources.size(), from + TOPICS_PER_REQUEST));
            responses.putAll(admin.describeConfigs(part, new DescribeConfigsOptions().timeoutMs(LIMIT_MS))
                    .values());
        }
        Map<String, Map<String, String>> found = new HashMap<>();
        for (Map.Entry<ConfigResource, KafkaFuture<Config>> response : responses.entrySet()) {
            try {
                found.put(
                        response.getKey().name(),
                        response.getValue().get().entries().stream()
                                .filter(entry -> entry.value() != null && wanted.test(entry))
                                .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value)));
            } catch (ExecutionException e) {
                if (e.getCause() instanceof AuthorizationException) {
                    denied.add(response.getKey().name());
                }
                LOG.debug(
                        "failed to read the configs of topic {}",
                        response.getKey().name(),
                        e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                break;
            }
        }
        return found;
    }
}
