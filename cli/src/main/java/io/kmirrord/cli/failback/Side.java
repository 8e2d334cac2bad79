// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failback;

import io.kmirrord.cli.base.cluster.DestinationTopic;
import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.model.permission.Grantee;
import io.kmirrord.model.stage.MirroredTopic;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;

/**
 * One of the two clusters of a failback or switchover. Immutable.
 *
 * @param name its name in {@code clusters.properties}
 * @param mirrors all of its mirrors; none if it has no state topic
 * @param directions the topics of those mirrors, by id
 * @param existing its topics, as far as a mirror of either cluster has them
 * @param down its registered brokers that are down
 */
public record Side(
        String name,
        String clusterId,
        List<MirrorSnapshot> mirrors,
        Map<UUID, MirroredTopic> directions,
        Map<String, DestinationTopic> existing,
        Set<Integer> down,
        Grantee caller) {

    public Side {
        Map<String, DestinationTopic> topics = Map.copyOf(existing);
        mirrors = mirrors.stream().map(mirror -> mirror.within(topics)).toList();
        existing = topics;
        directions = Collections.unmodifiableMap(new HashMap<>(directions));
    }

    public Optional<MirrorSnapshot> mirror(String mirror) {
        return mirrors.stream().filter(one -> one.mirror().equals(mirror)).findFirst();
    }

    /** Returns the topics that this cluster replicates from the other one, or once did, each in its newest generation. */
    SortedMap<String, MirrorTopic> topicsFrom(Side other) {
        SortedMap<String, MirrorTopic> topics = new TreeMap<>();
        for (MirrorSnapshot mirror : mirrors) {
            if (other.isSourceOf(mirror)) {
                mirror.topics()
                        .forEach((name, desired) ->
                                topics.merge(name, new MirrorTopic(mirror, desired), MirrorTopic::newer));
            }
        }
        return topics;
    }

    /** Returns whether this cluster's last stop of a topic cancelled a failback from the other cluster. */
    boolean hasCancelledFailback(MirrorTopic topic, Side other) {
        MirroredTopic own = directions.get(topic.desired().topicId());
        MirroredTopic opposite = other.directions.get(topic.desired().topicId());
        return own != null
                && opposite != null
                && other.clusterId.equals(own.definition().sourceClusterId())
                && clusterId.equals(opposite.definition().sourceClusterId())
                && own.isCancelledFailbackOf(opposite);
    }

    boolean isSourceOf(MirrorSnapshot mirror) {
        return clusterId.equals(mirror.definition().sourceClusterId());
    }

    /** Throws the error, whose values are the mirror and a reason, unless this cluster is the mirror's source. */
    public void requireSourceOf(MirrorSnapshot mirror, CliError error) {
        if (!isSourceOf(mirror)) {
            String known = mirror.definition().sourceClusterId();
            throw error.withRemedy(
                    "name the mirror's source with --peer, and check its address in clusters.properties. A source that was"
                            + " rebuilt has a new cluster id, and needs a new mirror",
                    mirror.mirror(),
                    known == null
                            ? "it has never been started"
                            : "its source has the cluster id " + known + ", but " + name + " has " + clusterId);
        }
    }

    /** Returns the number of partitions of a topic on this cluster; 0 if it is missing or another topic has its name. */
    int partitions(MirrorTopic topic) {
        DestinationTopic found = existing.get(nameOf(topic));
        return found != null && found.topicId().equals(topic.desired().topicId())
                ? found.leaders().size()
                : 0;
    }

    /** Returns this cluster's name for a topic of a mirror in either direction. */
    private String nameOf(MirrorTopic topic) {
        return isSourceOf(topic.mirror()) ? topic.sourceName() : topic.name();
    }

    List<TopicPartition> partitionsOf(MirrorTopic topic) {
        return IntStream.range(0, partitions(topic))
                .mapToObj(number -> new TopicPartition(nameOf(topic), number))
                .toList();
    }
}
