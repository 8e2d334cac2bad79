// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.sync.groups;

import static io.kmirrord.daemon.sync.groups.Responses.gather;
import static org.apache.kafka.common.GroupType.CLASSIC;

import io.kmirrord.daemon.sync.configs.AdminConfigs;
import io.kmirrord.daemon.sync.configs.ClusterConfigs;
import io.kmirrord.statemachine.permission.Permission;
import io.kmirrord.statemachine.permission.Role;
import io.kmirrord.statetopic.kafka.AnswerLimit;
import io.kmirrord.statetopic.kafka.Answers;
import io.kmirrord.statetopic.kafka.Problems;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsResult;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListGroupsResult;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/** Reads groups through Kafka's Admin client, which queries every coordinator. */
public final class AdminGroups implements ClusterGroups {
    private static final int RANGES_TIMEOUT_MS = 5_000;
    private static final int DEFAULT_OFFSETS_PARTITIONS = 50;
    private static final int BATCHED_PROBES = 200;

    private static final String RETENTION_MINUTES = "offsets.retention.minutes";
    private static final Duration DEFAULT_RETENTION = Duration.ofDays(7);

    private final GroupType type;
    private final Role role;
    private final Supplier<CompletableFuture<Admin>> admin;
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
     * @param admin created or supplied for each request; not closed here
     */
    public AdminGroups(GroupType type, Role role, Supplier<CompletableFuture<Admin>> admin) {
        this.type = type;
        this.role = role;
        this.admin = admin;
    }

    @Override
    public CompletableFuture<GroupList> list(GroupScope scope) {
        return admin.get().thenCompose(made -> {
            Listing listing = new Listing(made);
            if (type == GroupType.CONSUMER) {
                return evidence.list(listing, scope);
            }
            // Brokers that report no types have no share groups. A missing permission is the same for both types, and
            // is reported with the consumer groups.
            return together
                    ? evidence.list(listing, scope).thenApply(list -> list.withDoubts(list.problems(), List.of()))
                    : listing.list();
        });
    }

    /** The requests of one listing. */
    private final class Listing implements ListingEvidence.Cluster {
        private final Admin client;
        private final boolean batched = typed;

        Listing(Admin client) {
            this.client = client;
        }

        @Override
        public CompletableFuture<GroupList> list() {
            ListGroupsResult requested = client.listGroups();
            return Answers.future(requested.valid())
                    .thenCombine(Answers.future(requested.errors()), (groups, errors) -> {
                        Map<String, GroupList.Kind> kinds = new HashMap<>();
                        groups.forEach(group -> kinds.put(group.groupId(), kind(type, group)));
                        if (!groups.isEmpty()) {
                            together = groups.stream()
                                    .allMatch(group -> group.type().isPresent());
                            typed = together;
                        }
                        List<String> problems = errors.stream()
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
                    });
        }

        @Override
        public CompletableFuture<Map<Integer, Integer>> leaders() {
            return Answers.future(client.describeTopics(List.of(ListingEvidence.OFFSETS_TOPIC))
                            .allTopicNames())
                    .thenApply(topics -> topics.values().stream()
                            .flatMap(topic -> topic.partitions().stream())
                            .collect(Collectors.toMap(TopicPartitionInfo::partition, AdminGroups::leader)));
        }

        @Override
        public CompletableFuture<GroupOffsets> probe(Set<String> groups) {
            int timeoutMs = batched ? RANGES_TIMEOUT_MS : 2 * RANGES_TIMEOUT_MS;
            return committed(client, groups, batched, new ListConsumerGroupOffsetsOptions().timeoutMs(timeoutMs));
        }

        @Override
        public int probes() {
            return batched ? BATCHED_PROBES : DEFAULT_OFFSETS_PARTITIONS;
        }

        @Override
        public CompletableFuture<Boolean> describesCluster() {
            DescribeClusterOptions options = new DescribeClusterOptions().includeAuthorizedOperations(true);
            return Answers.future(client.describeCluster(options).authorizedOperations())
                    .handle((operations, problem) -> {
                        // Brokers before 2.3 do not report operations.
                        if (problem != null && !(Problems.unwrap(problem) instanceof UnsupportedVersionException)) {
                            throw new CompletionException(Problems.unwrap(problem));
                        }
                        return operations != null && operations.contains(AclOperation.DESCRIBE);
                    });
        }
    }

    @Override
    public CompletableFuture<OffsetsLog> offsetsLog() {
        if (evidence.isDenied()) {
            return CompletableFuture.completedFuture(OffsetsLog.UNKNOWN);
        }
        return admin.get()
                .thenCompose(made -> new Listing(made).leaders().thenCompose(leaders -> offsetsLog(made, leaders)))
                .exceptionally(problem -> {
                    Throwable cause = Problems.unwrap(problem);
                    if (cause instanceof UnknownTopicOrPartitionException) {
                        return OffsetsLog.ABSENT;
                    }
                    if (Problems.isOfOneItem(cause)) {
                        return OffsetsLog.UNKNOWN;
                    }
                    throw new CompletionException(cause);
                });
    }

    private CompletableFuture<OffsetsLog> offsetsLog(Admin admin, Map<Integer, Integer> leaders) {
        Set<TopicPartition> led = leaders.entrySet().stream()
                .filter(one -> one.getValue() >= 0)
                .map(one -> new TopicPartition(ListingEvidence.OFFSETS_TOPIC, one.getKey()))
                .collect(Collectors.toSet());
        return offsets(admin, led, OffsetSpec.latest()).thenApply(found -> {
            Map<Integer, Long> ends = new HashMap<>();
            found.starts().forEach((partition, end) -> ends.put(partition.partition(), end));
            return new OffsetsLog(leaders.size(), ends);
        });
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
    public CompletableFuture<GroupOffsets> offsets(Set<String> groups) {
        if (groups.isEmpty()) {
            return CompletableFuture.completedFuture(new GroupOffsets(Map.of(), Map.of()));
        }
        ListConsumerGroupOffsetsOptions options = new ListConsumerGroupOffsetsOptions()
                .timeoutMs(evidence.isDegraded() && evidence.isDenied() && together ? 2 * RANGES_TIMEOUT_MS : null);
        return admin.get()
                .thenCompose(made -> evidence.withoutCoordinator(new Listing(made), groups)
                        .thenCompose(lost -> {
                            Set<String> others = new HashSet<>(groups);
                            others.removeAll(lost);
                            return (type == GroupType.SHARE
                                            ? starts(others)
                                            : committed(made, others, together, options))
                                    .thenApply(read -> read.withFailed(lost, ListingEvidence.NO_COORDINATOR));
                        }));
    }

    private CompletableFuture<GroupOffsets> committed(
            Admin admin, Set<String> groups, boolean batched, ListConsumerGroupOffsetsOptions options) {
        Map<String, Map<TopicPartition, CommittedOffset>> offsets = new HashMap<>();
        Failed failed = new Failed();
        Map<String, ListConsumerGroupOffsetsResult> results =
                batched ? AnswerLimit.inParts(groups, some -> requested(admin, some, options)) : new HashMap<>();
        return gather(
                        groups,
                        group -> Answers.future(
                                results.computeIfAbsent(group, one -> requested(admin, Set.of(one), options))
                                        .partitionsToOffsetAndMetadata(group)),
                        (group, answer) -> offsets.put(group, committed(answer)),
                        failed::add)
                .thenApply(nothing -> new GroupOffsets(offsets, failed.why, failed.denied));
    }

    private static ListConsumerGroupOffsetsResult requested(
            Admin admin, Set<String> groups, ListConsumerGroupOffsetsOptions options) {
        Map<String, ListConsumerGroupOffsetsSpec> specs = new HashMap<>();
        groups.forEach(group -> specs.put(group, new ListConsumerGroupOffsetsSpec()));
        return admin.listConsumerGroupOffsets(specs, options);
    }

    private CompletableFuture<GroupOffsets> starts(Set<String> groups) {

        Map<String, Map<TopicPartition, CommittedOffset>> offsets = new HashMap<>();
        Failed failed = new Failed();
        return admin.get()
                .thenApply(made -> AnswerLimit.inParts(
                        groups,
                        some -> made.listShareGroupOffsets(some.stream()
                                .collect(Collectors.toMap(group -> group, group -> new ListShareGroupOffsetsSpec())))))
                .thenCompose(requested -> gather(
                        groups,
                        group -> Answers.future(
                                Objects.requireNonNull(requested.get(group)).partitionsToOffsetInfo(group)),
                        (group, answer) -> offsets.put(group, starts(answer)),
                        failed::add))
                .thenApply(nothing -> new GroupOffsets(offsets, failed.why, failed.denied));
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

    /** Groups whose offsets could not be read. Confined to one thread at a time. */
    private final class Failed {
        final Map<String, String> why = new HashMap<>();
        final Set<String> denied = new HashSet<>();

        /** A deleted group has no committed offsets, which is a valid result. */
        void add(String group, Throwable problem) {
            String reported = String.valueOf(problem.getMessage());
            if (problem instanceof GroupAuthorizationException) {
                denied.add(group);
                // The daemon commits what differs, so DESCRIBE alone would only lead to the next denial. READ includes
                // it.
                Permission needed = role == Role.DAEMON ? Permission.READ_GROUPS : Permission.DESCRIBE_GROUPS;
                why.put(group, reported + "; " + needed.on(group).advice(role));
            } else if (!(problem instanceof GroupIdNotFoundException)) {
                why.put(group, reported);
            }
        }
    }

    @Override
    public CompletableFuture<Map<String, List<GroupMember>>> members(Set<String> groups) {
        // A share group has a start offset in every partition that it reads.
        if (groups.isEmpty() || type == GroupType.SHARE) {
            return CompletableFuture.completedFuture(Map.of());
        }
        Map<String, List<GroupMember>> members = new HashMap<>();
        List<Throwable> failures = new ArrayList<>();
        return admin.get()
                .thenApply(made -> AnswerLimit.inParts(
                        groups, some -> made.describeConsumerGroups(some).describedGroups()))
                .thenCompose(requested -> gather(
                        groups,
                        group -> Answers.future(Objects.requireNonNull(
                                requested.getOrDefault(group, Map.of()).get(group))),
                        (group, description) -> members.put(
                                group,
                                description.members().stream()
                                        .map(member -> new GroupMember(
                                                member.clientId(),
                                                member.assignment().topicPartitions()))
                                        .toList()),
                        (group, problem) -> failures.add(problem)))
                .thenApply(nothing -> {
                    for (Throwable problem : failures) {
                        if (problem instanceof RetriableException) {
                            throw new CompletionException(problem);
                        }
                    }
                    return members;
                });
    }

    @Override
    public CompletableFuture<Set<String>> topics() {
        return admin.get().thenCompose(made -> Answers.future(made.listTopics().names()));
    }

    @Override
    public ClusterConfigs configs() {
        return new AdminConfigs(admin, ConfigResource.Type.GROUP, true);
    }

    @Override
    public CompletableFuture<LogStarts> logStarts(Set<TopicPartition> partitions) {
        return logStarts(partitions, OffsetSpec.earliest());
    }

    @Override
    public CompletableFuture<LogStarts> logStarts(Set<TopicPartition> partitions, long sinceMs) {
        return logStarts(partitions, OffsetSpec.forTimestamp(sinceMs));
    }

    @Override
    public CompletableFuture<LogStarts> stableEnds(Set<TopicPartition> partitions) {
        return admin.get()
                .thenCompose(made -> offsets(made, partitions, OffsetSpec.latest(), IsolationLevel.READ_COMMITTED));
    }

    private CompletableFuture<LogStarts> logStarts(Set<TopicPartition> partitions, OffsetSpec spec) {
        return partitions.isEmpty()
                ? CompletableFuture.completedFuture(LogStarts.NONE)
                : admin.get().thenCompose(made -> offsets(made, partitions, spec));
    }

    @Override
    public CompletableFuture<LogRanges> logs(Set<TopicPartition> partitions) {
        if (partitions.isEmpty()) {
            return CompletableFuture.completedFuture(new LogRanges(Map.of(), Map.of()));
        }
        // The start first: a range whose start is above its end is known to have moved in between.
        return admin.get()
                .thenCompose(made -> offsets(made, partitions, OffsetSpec.earliest())
                        .thenCompose(low -> offsets(made, low.starts().keySet(), OffsetSpec.latest())
                                .thenApply(high -> ranges(low, high))));
    }

    private static LogRanges ranges(LogStarts low, LogStarts high) {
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
    public CompletableFuture<Duration> retention() {
        return admin.get()
                .thenCompose(made -> Answers.future(made.describeCluster().nodes())
                        .thenCompose(nodes -> Answers.future(made.describeConfigs(List.of(new ConfigResource(
                                        ConfigResource.Type.BROKER,
                                        nodes.iterator().next().idString())))
                                .all())))
                .thenApply(configs -> configs.values().iterator().next())
                .thenApply(config -> Duration.ofMinutes(
                        Long.parseLong(config.get(RETENTION_MINUTES).value())))
                .exceptionally(problem -> {
                    if (Problems.unwrap(problem) instanceof AuthorizationException) {
                        return DEFAULT_RETENTION;
                    }
                    throw new CompletionException(Problems.unwrap(problem));
                });
    }

    private CompletableFuture<LogStarts> offsets(Admin admin, Set<TopicPartition> partitions, OffsetSpec spec) {
        return offsets(admin, partitions, spec, IsolationLevel.READ_UNCOMMITTED);
    }

    private CompletableFuture<LogStarts> offsets(
            Admin admin, Set<TopicPartition> partitions, OffsetSpec spec, IsolationLevel isolation) {
        Map<TopicPartition, OffsetSpec> specs = new HashMap<>();
        partitions.forEach(partition -> specs.put(partition, spec));
        ListOffsetsResult requested =
                admin.listOffsets(specs, new ListOffsetsOptions(isolation).timeoutMs(RANGES_TIMEOUT_MS));
        Map<TopicPartition, Long> offsets = new HashMap<>();
        Map<TopicPartition, String> failed = new HashMap<>();
        return gather(
                        partitions,
                        partition -> Answers.future(requested.partitionResult(partition)),
                        (partition, answer) -> offsets.put(partition, answer.offset()),
                        (partition, problem) -> failed.put(partition, unread(partition, problem)))
                .thenApply(nothing -> new LogStarts(offsets, failed));
    }

    /** Returns the same text for the same cause, because a report is written whenever its text changes. */
    private String unread(TopicPartition partition, Throwable problem) {
        if (problem instanceof TopicAuthorizationException) {
            return Problems.text(problem) + "; "
                    + Permission.DESCRIBE_TOPICS.on(partition.topic()).advice(role);
        }
        String reported = problem instanceof TimeoutException
                ? "no response within " + RANGES_TIMEOUT_MS / 1_000 + " s"
                : Problems.text(problem);
        return reported + "; check that the partition has a reachable leader";
    }
}
