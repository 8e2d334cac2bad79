// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.TopicImage;

/** Finds the topics whose uploads to tiered storage a broker must limit. Stateless. */
public final class TieredMirrors {
    private TieredMirrors() {}

    /** On a broker, passes each image's search for tiered topics with a fenced partition to a listener, on the thread that publishes metadata. */
    public static void follow(BrokerNode node, Consumer<Supplier<Set<String>>> listener) {
        node.addImageListener((delta, image) -> {
            if (node.replicaManagerOrNull() != null) {
                listener.accept(() -> in(node.fences(), image));
            }
        });
    }

    /** Returns whether topic configs enable tiered storage. */
    public static boolean isTiered(Map<String, String> configs) {
        return Boolean.parseBoolean(configs.getOrDefault(TopicConfig.REMOTE_LOG_STORAGE_ENABLE_CONFIG, "false")
                .strip());
    }

    private static Set<String> in(FenceView fences, MetadataImage image) {
        return image.topics().topicsById().values().stream()
                .filter(topic -> topic.partitions().keySet().stream()
                        .anyMatch(partition -> fences.isFenced(topic.id(), partition)))
                .map(TopicImage::name)
                .filter(name -> isTiered(
                        image.configs().configMapForResource(new ConfigResource(ConfigResource.Type.TOPIC, name))))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
