// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import io.kmirrord.model.permission.Grants;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.permission.Role;
import io.kmirrord.statetopic.cluster.Cluster;
import io.kmirrord.statetopic.kafka.Problems;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/**
 * Sets the start offsets of share groups. Kafka has no transaction for that, so there is no fencing: a daemon that was paused can rewind a
 * group without members after its topic was stopped. The offset is never beyond the log, and redelivery is within a share group's
 * guarantees. A group may be rejected for only some of its partitions. Thread-safe.
 */
public final class ShareCommits implements GroupCommits {
    private final Cluster cluster;
    private volatile boolean holds;

    /** @param cluster of the destination, not closed here */
    public ShareCommits(Cluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public void begin() {
        holds = true;
    }

    @Override
    public boolean holds() {
        return holds;
    }

    @Override
    public Map<String, CommitRefusal> commit(Map<String, Map<TopicPartition, OffsetAndMetadata>> commits) {
        Map<String, KafkaFuture<Void>> requests = new HashMap<>();
        commits.forEach((group, offsets) -> {
            Map<TopicPartition, Long> starts = new HashMap<>();
            offsets.forEach((partition, offset) -> starts.put(partition, offset.offset()));
            requests.put(
                    group, cluster.admin().alterShareGroupOffsets(group, starts).all());
        });
        return refusals(
                requests,
                "set",
                Permission.READ_GROUPS,
                group -> commits.getOrDefault(group, Map.of()).keySet());
    }

    /** Removes the start offsets of the partitions' whole topics, as Kafka cannot remove fewer. */
    @Override
    public Map<String, CommitRefusal> remove(Map<String, Set<TopicPartition>> removals) {
        Map<String, KafkaFuture<Void>> requests = new HashMap<>();
        removals.forEach((group, partitions) -> {
            Set<String> topics = partitions.stream().map(TopicPartition::topic).collect(Collectors.toSet());
            requests.put(
                    group,
                    cluster.admin().deleteShareGroupOffsets(group, topics).all());
        });
        return refusals(requests, "delete", Permission.DELETE_GROUPS, group -> removals.getOrDefault(group, Set.of()));
    }

    private Map<String, CommitRefusal> refusals(
            Map<String, KafkaFuture<Void>> requests,
            String verb,
            Permission onGroup,
            Function<String, Set<TopicPartition>> partitions) {
        Map<String, CommitRefusal> refused = new HashMap<>();
        cluster.each("changing share group offsets", requests).failed().forEach((group, cause) -> {
            Grants needed = cause instanceof TopicAuthorizationException
                    ? Permission.READ_TOPICS.onAll(partitions.apply(group).stream()
                            .map(TopicPartition::topic)
                            .collect(Collectors.toSet()))
                    : onGroup.onAll(Set.of(group));
            refused.put(group, refusal(cause, verb, needed));
        });
        return refused;
    }

    private static CommitRefusal refusal(Throwable problem, String verb, Grants needed) {
        return problem instanceof GroupNotEmptyException
                ? CommitRefusal.MEMBERS
                : CommitRefusal.because(text(problem, verb, needed));
    }

    private static String text(Throwable problem, String verb, Grants needed) {
        if (problem instanceof GroupAuthorizationException || problem instanceof TopicAuthorizationException) {
            return "the daemons' principal is not authorized to " + verb + " its start offsets: " + problem.getMessage()
                    + "; "
                    + needed.advice(Role.DAEMON);
        }
        if (problem instanceof UnsupportedVersionException) {
            return "the destination does not support share groups: upgrade its brokers to 4.2 or later and its"
                    + " share.version feature to 1";
        }
        return Problems.text(problem);
    }

    @Override
    public void close() {
        holds = false;
    }
}
