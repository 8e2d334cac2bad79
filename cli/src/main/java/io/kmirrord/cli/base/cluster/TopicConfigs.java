// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.cluster;

import io.kmirrord.statetopic.cluster.Cluster;
import io.kmirrord.statetopic.cluster.Results;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;

/** Reads the configs of destination topics. */
final class TopicConfigs {
    private TopicConfigs() {}

    /** See {@link TopicLookup#configs}. Adds the topics whose configs the caller may not read to {@code denied}. */
    static Map<String, Map<String, String>> read(Cluster cluster, Collection<String> topics, Set<String> denied) {

        Results<ConfigResource, Config> read = cluster.configs(topics.stream()
                .map(topic -> new ConfigResource(ConfigResource.Type.TOPIC, topic))
                .toList());
        read.failed().forEach((topic, problem) -> {
            if (problem instanceof AuthorizationException) {
                denied.add(topic.name());
            }
        });
        Map<String, Map<String, String>> found = new HashMap<>();
        read.found()
                .forEach((topic, config) -> found.put(
                        topic.name(),
                        config.entries().stream()
                                .filter(entry -> entry.value() != null)
                                .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value))));
        return found;
    }
}
