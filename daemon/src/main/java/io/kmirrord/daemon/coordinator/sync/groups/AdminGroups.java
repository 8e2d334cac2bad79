// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import static org.apache.kafka.common.GroupType.CLASSIC;

import io.kmirrord.daemon.coordinator.sync.configs.AdminConfigs;
import io.kmirrord.daemon.coordinator.sync.configs.ClusterConfigs;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.permission.Role;
import io.kmirrord.statetopic.cluster.Cluster;
import io.kmirrord.statetopic.cluster.Results;
import io.kmirrord.statetopic.kafka.AnswerLimit;
import io.kmirrord.statetopic.kafka.Problems;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsResult;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListGroupsResult;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsResult;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/** Reads groups through Kafka's Admin client, which queries every coordinator. */
public final class AdminGroups implements ClusterGroups {
    private static final Duration SHORT = Duration.ofSeconds(5);
    private static final int DEFAULT_OFFSETS_PARTITIONS = 50;
    private static final int BATCHED_PROBES = 200;

    private static final String RETENTION_MINUTES = "offsets.retention.minutes";
    private static final Duration DEFAULT_RETENTION = Duration.ofDays(7);

    private final GroupType type;
    private final Role role;
    private final Supplier<Cluster> cluster;
    /**
     * True if groups are requested together. Brokers before 3.0 serve one group per request, and Kafka's client then requests them
     * sequentially with a back-off in between, which always times out for many groups. Brokers that report types are new enough.
     */
    private volatile boolean together = true;
    /** True once a listing has shown that the brokers report types. */
    private volatile boolean typed;

    private final ListingEvidence evidence = new ListingEvidence();

    /**
     * @param type of the groups
     * @param role of the client on its cluster
     * @param cluster created or supplied for each request; not closed here
     */
    public AdminGroups(GroupType type, Role role, Supplier<Cluster> cluster) {
        this.type = type;
        this.role = role;
        this.cluster = cluster;
    }

    @Override
    public GroupList list(GroupScope scope) {
        Listing listing = new Listing(cluster.get());
        if (type == GroupType.CONSUMER) {
            return evidence.list(listing, scope);
        }
        // Brokers that report no types have no share groups. A missing permission is the same for both types, and
        // is reported with the consumer groups.
        if (!together) {
            return listing.list();
        }
        GroupList list = evidence.list(listing, scope);
        return list.withDoubts(list.problems(), List.of());
    }

    /** The requests of one listing. */
    private final class Listing implements ListingEvidence.Requests {
        private final Cluster client;
        private final boolean batched = typed;

        Listing(Cluster client) {
            this.client = client;
        }

        @Override
        public GroupList list() {
            ListGroupsResult requested = client.admin().listGroups();
            Collection<GroupListing> groups = client.await("listing groups", requested.valid());
            Map<String, GroupList.Kind> kinds = new HashMap<>();
            groups.forEach(group -> kinds.put(group.groupId(), kind(type, group)));
            if (!groups.isEmpty()) {
                together = groups.stream().allMatch(group -> group.type().isPresent());
                typed = together;
            }
            List<String> problems = client.await("listing groups", requested.errors()).stream()
                    .map(problem -> String.valueOf(problem.getMessage()))
                    .distinct()
                    .toList();
            Set<String> configurable = groups.stream()
                    .filter(group -> group.type().orElse(CLASSIC) != CLASSIC)
                    .map(GroupListing::groupId)
                    .collect(Collectors.toSet());
            Set<String> joined = groups.stream()
                    .filter(group -> type == GroupType.CONSUMER && !group.isSimpleConsumerGroup())
                    .map(GroupListing::groupId)
                    .collect(Collectors.toSet());
            return new GroupList(kinds, problems, List.of(), configurable, joined);
        }

        @Override
        public Map<Integer, Integer> leaders() {
            return client
                    .call(
                            "describing topics",
                            admin -> admin.describeTopics(List.of(ListingEvidence.OFFSETS_TOPIC))
                                    .allTopicNames())
                    .values()
                    .stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .collect(Collectors.toMap(TopicPartitionInfo::partition, AdminGroups::leader));
        }

        @Override
        public GroupOffsets probe(Set<String> groups) {
            return committed(client.within(batched ? SHORT : SHORT.multipliedBy(2)), groups, batched);
        }

        @Override
        public int probes() {
            return batched ? BATCHED_PROBES : DEFAULT_OFFSETS_PARTITIONS;
        }

        @Override
        public boolean describesCluster() {
            // Brokers before 2.3 do not report operations.
            return client.unless(UnsupportedVersionException.class::isInstance, Cluster::operations)
                    .orElse(Set.of())
                    .contains(AclOperation.DESCRIBE);
        }
    }

    @Override
    public OffsetsLog offsetsLog() {
        if (evidence.isDenied()) {
            return OffsetsLog.UNKNOWN;
        }
        try {
            return offsetsLog(cluster.get());
        } catch (NoAnswerException e) {
            return switch (e.reason()) {
                case UnknownTopicOrPartitionException _ -> OffsetsLog.ABSENT;
                case Throwable cause when Problems.isOfOneItem(cause) -> OffsetsLog.UNKNOWN;
                default -> throw e;
            };
        }
    }

    private OffsetsLog offsetsLog(Cluster client) {
        Map<Integer, Integer> leaders = new Listing(client).leaders();
        Set<TopicPartition> led = leaders.entrySet().stream()
                .filter(one -> one.getValue() >= 0)
                .map(one -> new TopicPartition(ListingEvidence.OFFSETS_TOPIC, one.getKey()))
                .collect(Collectors.toSet());
        Map<Integer, Long> ends = new HashMap<>();
        offsets(client, led, OffsetSpec.latest())
                .starts()
                .forEach((partition, end) -> ends.put(partition.partition(), end));
        return new OffsetsLog(leaders.size(), ends);
    }

    private static int leader(TopicPartitionInfo partition) {
        Node leader = partition.leader();
        return leader == null || leader.isEmpty() ? -1 : leader.id();
    }

    /**
     * Classifies a listed group for the requested type. Sources before 2.6 report no state and no type: they have neither other kinds, nor
     * is their state requested. An unknown state counts as having members.
     */
    static GroupList.Kind kind(GroupType type, GroupListing group) {
        boolean share = group.type()
                .filter(reported -> reported == org.apache.kafka.common.GroupType.SHARE)
                .isPresent();
        if (share != (type == GroupType.SHARE)) {
            return GroupList.Kind.OTHER;
        }
        Optional<GroupState> state = group.groupState();
        boolean empty = state.isEmpty() || state.get() == GroupState.EMPTY || state.get() == GroupState.DEAD;
        return empty ? GroupList.Kind.EMPTY : GroupList.Kind.ACTIVE;
    }

    @Override
    public GroupOffsets offsets(Set<String> groups) {
        if (groups.isEmpty()) {
            return new GroupOffsets(Map.of(), Map.of());
        }
        Cluster client = cluster.get();
        boolean impatient = evidence.isDegraded() && evidence.isDenied() && together;
        Set<String> lost = evidence.withoutCoordinator(new Listing(client), groups);
        Set<String> others = new HashSet<>(groups);
        others.removeAll(lost);
        GroupOffsets read = type == GroupType.SHARE
                ? starts(client, others)
                : committed(impatient ? client.within(SHORT.multipliedBy(2)) : client, others, together);
        return read.withFailed(lost, ListingEvidence.NO_COORDINATOR);
    }

    private GroupOffsets committed(Cluster client, Set<String> groups, boolean batched) {
        Function<Set<String>, ListConsumerGroupOffsetsResult> request = some -> client.admin()
                .listConsumerGroupOffsets(
                        some.stream()
                                .collect(Collectors.toMap(group -> group, _ -> new ListConsumerGroupOffsetsSpec())),
                        client.timed(new ListConsumerGroupOffsetsOptions()));
        Map<String, ListConsumerGroupOffsetsResult> results =
                batched ? AnswerLimit.inParts(groups, request) : new HashMap<>();
        return offsets(
                client.each(
                        "reading group offsets",
                        groups,
                        group -> results.computeIfAbsent(group, _ -> request.apply(Set.of(group)))
                                .partitionsToOffsetAndMetadata(group)),
                AdminGroups::committed);
    }

    private GroupOffsets starts(Cluster client, Set<String> groups) {
        Map<String, ListShareGroupOffsetsResult> results = AnswerLimit.inParts(
                groups,
                some -> client.admin()
                        .listShareGroupOffsets(some.stream()
                                .collect(Collectors.toMap(group -> group, _ -> new ListShareGroupOffsetsSpec()))));
        return offsets(
                client.each(
                        "reading share group offsets",
                        groups,
                        group -> Objects.requireNonNull(results.get(group)).partitionsToOffsetInfo(group)),
                AdminGroups::starts);
    }

    /** Without the epochs, as none can be given when an offset is set. */
    private static Map<TopicPartition, CommittedOffset> starts(Map<TopicPartition, SharePartitionOffsetInfo> answer) {
        Map<TopicPartition, CommittedOffset> starts = new HashMap<>();
        answer.forEach((partition, info) -> {
            // Null or negative if the group has not started to read.
            if (info != null && info.startOffset() >= 0) {
                starts.put(partition, new CommittedOffset(info.startOffset(), -1, ""));
            }
        });
        return starts;
    }

    private static Map<TopicPartition, CommittedOffset> committed(Map<TopicPartition, OffsetAndMetadata> answer) {
        Map<TopicPartition, CommittedOffset> committed = new HashMap<>();
        answer.forEach((partition, offset) -> {
            // Null where nothing is committed.
            if (offset != null) {
                committed.put(partition, CommittedOffset.of(offset));
            }
        });
        return committed;
    }

    /** A deleted group has no committed offsets, which is a valid result. */
    private <T> GroupOffsets offsets(
            Results<String, T> read, Function<T, Map<TopicPartition, CommittedOffset>> offsets) {
        Map<String, String> failed = new HashMap<>();
        Set<String> denied = new HashSet<>();
        read.failed().forEach((group, problem) -> {
            String reported = String.valueOf(problem.getMessage());
            if (problem instanceof GroupAuthorizationException) {
                denied.add(group);
                // The daemon commits what differs, so DESCRIBE alone would only lead to the next denial. READ includes
                // it.
                Permission needed = role == Role.DAEMON ? Permission.READ_GROUPS : Permission.DESCRIBE_GROUPS;
                failed.put(group, reported + "; " + needed.on(group).advice(role));
            } else if (!(problem instanceof GroupIdNotFoundException)) {
                failed.put(group, reported);
            }
        });
        return new GroupOffsets(read.map(offsets), failed, denied);
    }

    @Override
    public Map<String, List<GroupMember>> members(Set<String> groups) {
        // A share group has a start offset in every partition that it reads.
        if (groups.isEmpty() || type == GroupType.SHARE) {
            return Map.of();
        }
        Cluster client = cluster.get();
        String what = "describing groups";
        Map<String, KafkaFuture<ConsumerGroupDescription>> responses = new HashMap<>();
        AnswerLimit.inParts(
                        groups,
                        some -> client.admin().describeConsumerGroups(some).describedGroups())
                .forEach((group, part) -> responses.put(group, part.get(group)));
        return client.require(what, client.each(what, responses), Problems::isSilence)
                .map(group -> group.members().stream()
                        .map(member -> new GroupMember(
                                member.clientId(), member.assignment().topicPartitions()))
                        .toList());
    }

    @Override
    public Set<String> topics() {
        return cluster.get().topicNames();
    }

    @Override
    public ClusterConfigs configs() {
        return new AdminConfigs(cluster, ConfigResource.Type.GROUP, true);
    }

    @Override
    public LogStarts logStarts(Set<TopicPartition> partitions) {
        return logStarts(partitions, OffsetSpec.earliest());
    }

    @Override
    public LogStarts logStarts(Set<TopicPartition> partitions, long sinceMs) {
        return logStarts(partitions, OffsetSpec.forTimestamp(sinceMs));
    }

    @Override
    public LogStarts stableEnds(Set<TopicPartition> partitions) {
        return offsets(cluster.get(), partitions, OffsetSpec.latest(), IsolationLevel.READ_COMMITTED);
    }

    private LogStarts logStarts(Set<TopicPartition> partitions, OffsetSpec spec) {
        return partitions.isEmpty() ? LogStarts.NONE : offsets(cluster.get(), partitions, spec);
    }

    @Override
    public LogRanges logs(Set<TopicPartition> partitions) {
        if (partitions.isEmpty()) {
            return new LogRanges(Map.of(), Map.of());
        }
        // The start first: a range whose start is above its end is known to have moved in between.
        Cluster client = cluster.get();
        LogStarts low = offsets(client, partitions, OffsetSpec.earliest());
        LogStarts high = offsets(client, low.starts().keySet(), OffsetSpec.latest());
        Map<TopicPartition, LogRange> ranges = new HashMap<>();
        high.starts().forEach((partition, end) -> {
            Long start = low.starts().get(partition);
            if (start != null) {
                ranges.put(partition, new LogRange(start, end));
            }
        });
        Map<TopicPartition, String> failed = new HashMap<>(low.failed());
        failed.putAll(high.failed());
        return new LogRanges(ranges, failed);
    }

    @Override
    public Duration retention() {
        return cluster.get()
                .unless(
                        AuthorizationException.class::isInstance,
                        client -> client.brokerConfig(
                                client.brokers().iterator().next().id(), RETENTION_MINUTES))
                .map(minutes -> Duration.ofMinutes(Long.parseLong(minutes)))
                .orElse(DEFAULT_RETENTION);
    }

    private LogStarts offsets(Cluster client, Set<TopicPartition> partitions, OffsetSpec spec) {
        return offsets(client, partitions, spec, IsolationLevel.READ_UNCOMMITTED);
    }

    private LogStarts offsets(
            Cluster client, Set<TopicPartition> partitions, OffsetSpec spec, IsolationLevel isolation) {
        Results<TopicPartition, ListOffsetsResultInfo> read =
                client.within(SHORT).listOffsets(partitions, _ -> spec, isolation);
        Map<TopicPartition, String> failed = new HashMap<>();
        read.failed().forEach((partition, problem) -> failed.put(partition, unread(partition, problem)));
        return new LogStarts(read.map(ListOffsetsResultInfo::offset), failed);
    }

    /** Returns the same text for the same cause, because a report is written whenever its text changes. */
    private String unread(TopicPartition partition, Throwable problem) {
        if (problem instanceof TopicAuthorizationException) {
            return Problems.text(problem) + "; "
                    + Permission.DESCRIBE_TOPICS.on(partition.topic()).advice(role);
        }
        String reported =
                problem instanceof TimeoutException || problem instanceof java.util.concurrent.TimeoutException
                        ? "no response within " + SHORT.toSeconds() + " s"
                        : Problems.text(problem);
        return reported + "; check that the partition has a reachable leader";
    }
}
