// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.topics;

import io.kmirrord.daemon.coordinator.job.DestinationAccess;
import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.job.MirrorFacts;
import io.kmirrord.daemon.coordinator.job.SourceTopics;
import io.kmirrord.daemon.coordinator.sync.groups.ClusterGroups;
import io.kmirrord.daemon.source.SourceTopic;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.view.Skipped;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the source's records in the matching topics that the destination lacks. No daemon reports their progress, and a failover
 * cannot read the source. Confined to one thread; blocks.
 */
final class MissingRecords {
    private static final Logger LOG = LoggerFactory.getLogger(MissingRecords.class);

    /** A report names no more topics than this. */
    private static final int MAX_TOPICS = 100;

    private final MirrorCalls calls;
    private Map<String, SourceTopic> absent = Map.of();

    MissingRecords(MirrorCalls calls) {
        this.calls = calls;
    }

    /** Compares the topics of both clusters, as a discovery has read them. */
    void compare(MirrorFacts facts, SourceTopics source, DestinationAccess.Described destination) {
        absent = new HashMap<>(source.topics());
        absent.values().removeIf(topic -> {
            DestinationAccess.Topic local = destination.topics().get(topic.name());
            return (local != null && local.id().equals(topic.id()))
                    || facts.elsewhere().containsKey(topic.name());
        });
        absent.keySet().removeAll(TopicCheck.unreadable(destination).keySet());
    }

    /** Returns the items of that discovery with their counts, as far as the source reports offsets. */
    List<Skipped> counted(List<Skipped> skipped) {
        Set<TopicPartition> partitions = new HashSet<>();
        skipped.stream()
                .filter(one -> one.kind().equals("topic"))
                .flatMap(one -> Stream.ofNullable(absent.get(one.name())))
                .limit(MAX_TOPICS)
                .forEach(topic -> topic.partitions().forEach((number, partition) -> {
                    // A request for a partition without a leader would wait for its timeout.
                    if (partition.leaderId() >= 0) {
                        partitions.add(new TopicPartition(topic.name(), number));
                    }
                }));
        absent = Map.of();
        if (partitions.isEmpty()) {
            return skipped;
        }
        Map<String, Long> counts = new HashMap<>();
        try {
            ClusterGroups source = calls.source().admin().groups();
            source.logs(partitions)
                    .ranges()
                    .forEach((partition, log) -> counts.merge(partition.topic(), log.end() - log.start(), Long::sum));
        } catch (NoAnswerException e) {
            LOG.debug("mirror {}: reporting the missing topics without their offsets", calls.mirror(), e);
        }
        return skipped.stream()
                .map(one -> one.kind().equals("topic") ? one.withOffsets(counts.get(one.name())) : one)
                .toList();
    }
}
