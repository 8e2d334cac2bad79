// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.cluster;

import io.kmirrord.cli.io.CliException;
import io.kmirrord.cli.io.ExitCode;
import io.kmirrord.statetopic.kafka.AnswerLimit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeConsumerGroupsOptions;
import org.apache.kafka.clients.admin.DescribeShareGroupsOptions;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the groups whose members consume topics. Stateless; blocks for some seconds at most. */
final class LiveGroups {
    private static final Logger LOG = LoggerFactory.getLogger(LiveGroups.class);
    private static final int TIMEOUT_MS = 5_000;

    private LiveGroups() {}

    /** See {@link TopicLookup#liveGroups}. */
    static Optional<Set<String>> of(Admin admin, Set<String> topics) {
        try {
            return Optional.of(find(admin, topics));
        } catch (ExecutionException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CliException(ExitCode.INTERNAL, "interrupted while listing groups", e);
        }
    }

    /** See {@link TopicLookup#listsEveryGroup}. */
    static boolean areAllListed(Admin admin) {
        try {
            Set<AclOperation> allowed = admin.describeCluster(new DescribeClusterOptions()
                            .includeAuthorizedOperations(true)
                            .timeoutMs(TIMEOUT_MS))
                    .authorizedOperations()
                    .get();
            return allowed != null && allowed.contains(AclOperation.DESCRIBE);
        } catch (ExecutionException e) {
            LOG.debug("failed to read the permissions on the cluster", e);
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CliException(ExitCode.INTERNAL, "interrupted while reading the permissions on the cluster", e);
        }
    }

    private static Set<String> find(Admin admin, Set<String> topics) throws ExecutionException, InterruptedException {
        List<GroupListing> live = admin.listGroups(new ListGroupsOptions().timeoutMs(TIMEOUT_MS)).all().get().stream()
                .filter(group -> group.groupState()
                        .filter(state -> state == GroupState.EMPTY || state == GroupState.DEAD)
                        .isEmpty())
                .toList();
        Map<String, Set<TopicPartition>> consumed = new HashMap<>();
        inParts(
                        ids(live, group -> group.protocol().equals("consumer")),
                        some -> admin.describeConsumerGroups(
                                        some, new DescribeConsumerGroupsOptions().timeoutMs(TIMEOUT_MS))
                                .all())
                .forEach((id, group) -> group.members()
                        .forEach(member -> add(consumed, id, member.assignment().topicPartitions())));
        inParts(
                        ids(live, LiveGroups::isShare),
                        some -> admin.describeShareGroups(some, new DescribeShareGroupsOptions().timeoutMs(TIMEOUT_MS))
                                .all())
                .forEach((id, group) -> group.members()
                        .forEach(member -> add(consumed, id, member.assignment().topicPartitions())));
        // A Streams group has no such assignment, and neither has a group that is rebalancing.
        List<String> others = ids(
                live,
                group -> !isShare(group)
                        && consumed.getOrDefault(group.groupId(), Set.of()).isEmpty());
        inParts(
                        others,
                        some -> admin.listConsumerGroupOffsets(
                                        some.stream()
                                                .collect(Collectors.toMap(
                                                        id -> id, id -> new ListConsumerGroupOffsetsSpec())),
                                        new ListConsumerGroupOffsetsOptions().timeoutMs(TIMEOUT_MS))
                                .all())
                .forEach((id, offsets) -> add(consumed, id, offsets.keySet()));
        consumed.values().removeIf(partitions -> partitions.stream().noneMatch(one -> topics.contains(one.topic())));
        return new TreeSet<>(consumed.keySet());
    }

    private static <T> Map<String, T> inParts(
            List<String> groups, Function<Set<String>, KafkaFuture<Map<String, T>>> request)
            throws ExecutionException, InterruptedException {
        Map<String, T> all = new HashMap<>();
        for (var response : Set.copyOf(AnswerLimit.inParts(groups, request).values())) {
            all.putAll(response.get());
        }
        return all;
    }

    private static boolean isShare(GroupListing group) {
        return group.type().equals(Optional.of(GroupType.SHARE));
    }

    private static List<String> ids(List<GroupListing> groups, Predicate<GroupListing> wanted) {
        return groups.stream().filter(wanted).map(GroupListing::groupId).toList();
    }

    private static void add(Map<String, Set<TopicPartition>> consumed, String group, Set<TopicPartition> partitions) {
        consumed.computeIfAbsent(group, id -> new HashSet<>()).addAll(partitions);
    }
}
