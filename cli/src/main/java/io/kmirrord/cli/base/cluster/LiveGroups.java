// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.cluster;

import io.kmirrord.statetopic.cluster.Cluster;
import io.kmirrord.statetopic.cluster.Results;
import io.kmirrord.statetopic.kafka.AnswerLimit;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeConsumerGroupsOptions;
import org.apache.kafka.clients.admin.DescribeShareGroupsOptions;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsResult;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.ListGroupsResult;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsResult;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.GroupIdNotFoundException;

/**
 * One search for the groups whose members consume topics. A group or coordinator that cannot be read hides no other group. For one
 * thread; blocks for some seconds at most.
 */
final class LiveGroups {
    private static final String WHAT = "reading groups";

    private final Cluster cluster;
    private final Map<String, Set<TopicPartition>> consumed = new HashMap<>();
    private boolean complete = true;

    private LiveGroups(Cluster cluster) {
        this.cluster = cluster;
    }

    /** See {@link TopicLookup#liveGroups}. */
    static Optional<Set<String>> of(Cluster cluster, Set<String> topics) {
        return new LiveGroups(cluster).find(topics);
    }

    /** See {@link TopicLookup#listsEveryGroup}. */
    static boolean areAllListed(Cluster cluster) {
        DescribeClusterOptions options = cluster.timed(new DescribeClusterOptions().includeAuthorizedOperations(true));
        Set<AclOperation> allowed = cluster.each(
                        WHAT,
                        Map.of(WHAT, cluster.admin().describeCluster(options).authorizedOperations()))
                .found()
                .get(WHAT);
        return allowed != null && allowed.contains(AclOperation.DESCRIBE);
    }

    private Optional<Set<String>> find(Set<String> topics) {
        List<GroupListing> live = list();
        readAssignments(live);
        // A Streams group has no such assignment, and neither has a group that is rebalancing. Kafka also rejects the
        // description of a
        // group that consumes any topic that the caller may not describe, but still returns its offsets in the other
        // topics.
        readOffsets(live.stream()
                .filter(group ->
                        consumed.getOrDefault(group.groupId(), Set.of()).isEmpty())
                .toList());
        consumed.values().removeIf(partitions -> partitions.stream().noneMatch(one -> topics.contains(one.topic())));
        return complete || !consumed.isEmpty() ? Optional.of(new TreeSet<>(consumed.keySet())) : Optional.empty();
    }

    private List<GroupListing> list() {
        ListGroupsResult listing = cluster.admin().listGroups(cluster.timed(new ListGroupsOptions()));
        Collection<GroupListing> groups = found(Map.of(WHAT, listing.valid())).getOrDefault(WHAT, List.of());
        complete = complete
                && found(Map.of(WHAT, listing.errors()))
                        .getOrDefault(WHAT, List.of())
                        .isEmpty();
        return groups.stream()
                .filter(group -> group.groupState()
                        .filter(state -> state == GroupState.EMPTY || state == GroupState.DEAD)
                        .isEmpty())
                .toList();
    }

    private void readAssignments(List<GroupListing> live) {
        DescribeConsumerGroupsOptions consumers = cluster.timed(new DescribeConsumerGroupsOptions());
        inParts(
                        ids(live, group -> group.protocol().equals("consumer")),
                        some -> cluster.admin()
                                .describeConsumerGroups(some, consumers)
                                .describedGroups())
                .forEach((id, group) -> add(
                        id,
                        group.members().stream().flatMap(member -> member.assignment().topicPartitions().stream())));
        DescribeShareGroupsOptions shares = cluster.timed(new DescribeShareGroupsOptions());
        inParts(
                        ids(live, LiveGroups::isShare),
                        some -> cluster.admin()
                                .describeShareGroups(some, shares)
                                .describedGroups())
                .forEach((id, group) -> add(
                        id,
                        group.members().stream().flatMap(member -> member.assignment().topicPartitions().stream())));
    }

    private void readOffsets(List<GroupListing> groups) {
        inParts(ids(groups, group -> !isShare(group)), some -> {
                    ListConsumerGroupOffsetsResult offsets = cluster.admin()
                            .listConsumerGroupOffsets(
                                    specs(some, ListConsumerGroupOffsetsSpec::new),
                                    cluster.timed(new ListConsumerGroupOffsetsOptions()));
                    return some.stream().collect(Collectors.toMap(id -> id, offsets::partitionsToOffsetAndMetadata));
                })
                .forEach((id, offsets) -> add(id, offsets.keySet().stream()));
        inParts(ids(groups, LiveGroups::isShare), some -> {
                    ListShareGroupOffsetsResult offsets = cluster.admin()
                            .listShareGroupOffsets(
                                    specs(some, ListShareGroupOffsetsSpec::new),
                                    cluster.timed(new ListShareGroupOffsetsOptions()));
                    return some.stream().collect(Collectors.toMap(id -> id, offsets::partitionsToOffsetInfo));
                })
                .forEach((id, offsets) -> add(id, offsets.keySet().stream()));
    }

    private <T> Map<String, T> inParts(
            List<String> groups, Function<Set<String>, Map<String, ? extends Future<T>>> request) {
        Map<String, Future<T>> responses = new HashMap<>();
        AnswerLimit.inParts(groups, request)
                .forEach((id, part) -> responses.put(id, Objects.requireNonNull(part.get(id))));
        return found(responses);
    }

    /** A group that was deleted since the listing consumes nothing. */
    private <T> Map<String, T> found(Map<String, ? extends Future<T>> responses) {
        Results<String, T> results = cluster.each(WHAT, responses);
        complete &= results.failed().values().stream().allMatch(GroupIdNotFoundException.class::isInstance);
        return results.found();
    }

    private static <S> Map<String, S> specs(Set<String> groups, Supplier<S> spec) {
        return groups.stream().collect(Collectors.toMap(id -> id, _ -> spec.get()));
    }

    private static boolean isShare(GroupListing group) {
        return group.type().equals(Optional.of(GroupType.SHARE));
    }

    private static List<String> ids(List<GroupListing> groups, Predicate<GroupListing> wanted) {
        return groups.stream().filter(wanted).map(GroupListing::groupId).toList();
    }

    private void add(String group, Stream<TopicPartition> partitions) {
        partitions.forEach(consumed.computeIfAbsent(group, _ -> new HashSet<>())::add);
    }
}
