// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.check;

import static io.kmirrord.daemon.node.check.BrokerCheck.await;

import io.kmirrord.daemon.coordinator.sync.acls.AclAnswer;
import io.kmirrord.daemon.coordinator.sync.acls.AclRefusal;
import io.kmirrord.daemon.coordinator.sync.configs.ConfigAnswer;
import io.kmirrord.daemon.coordinator.sync.groups.GroupList;
import io.kmirrord.daemon.coordinator.sync.groups.GroupScope;
import io.kmirrord.daemon.datapath.partition.SourceClients;
import io.kmirrord.daemon.datapath.partition.SourceConnection;
import io.kmirrord.daemon.source.PartitionFailures;
import io.kmirrord.daemon.source.SourceAdmin;
import io.kmirrord.daemon.source.SourceListing;
import io.kmirrord.daemon.source.SourceTopic;
import io.kmirrord.daemon.source.SourceView;
import io.kmirrord.daemon.source.SourceViews;
import io.kmirrord.daemon.source.profile.ProfileException;
import io.kmirrord.daemon.source.profile.SourceProfile;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.permission.Role;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.Names;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.protocol.ClusterMetadata;
import io.kmirrord.protocol.TopicSelection;
import io.kmirrord.statemachine.decision.EpochBlocks;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statetopic.OrderAdvice;
import io.kmirrord.statetopic.TopicPatterns;
import io.kmirrord.statetopic.kafka.Login;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Tries from this host each kind of request that a mirror will make to its source, on each broker that
 * leads one of its topics. Then tests all permissions on both clusters. Changes nothing. Confined to one thread; blocks.
 */
final class SourceCheck {
    /** If there are many topics, only the first ones are tried: a permission is seldom missing on just one. */
    private static final int MOST_TOPICS = 500;
    /** Old brokers take two round trips for each group. */
    private static final int MOST_GROUPS = 50;

    private static final String TRANSACTIONS = "__transaction_state";
    private static final String GROUP_OFFSETS = "__consumer_offsets";

    private final SourceClients sources;
    private final DaemonPermissions permissions;
    private final MirrorSettings settings;
    private final TopicPatterns includes;
    private final TopicPatterns excludes;
    private final Findings findings = new Findings();
    private final Set<String> selectedTopics = new HashSet<>();
    private final Set<String> selectedGroups = new HashSet<>();

    /** @param includes topics that the mirror selects; empty: none are tried */
    SourceCheck(
            SourceClients sources,
            DaemonPermissions permissions,
            MirrorSettings settings,
            TopicPatterns includes,
            TopicPatterns excludes) {
        this.sources = sources;
        this.permissions = permissions;
        this.settings = settings;
        this.includes = includes;
        this.excludes = excludes;
    }

    /**
     * Tries all requests; the failure of one does not prevent the others.
     *
     * @param clusterId of the source that the mirror was started with, null before its first start
     * @param running the topics that the mirror replicates, which the source hides if a permission was revoked
     * @param notLost fails if the source is known to be lost
     * @param passed runs if nothing failed, while the connection is open
     */
    Findings run(
            String mirror,
            @Nullable String clusterId,
            Set<String> running,
            CompletableFuture<?> notLost,
            BiConsumer<SourceListing, SourceAdmin> passed) {
        selectedTopics.addAll(running);
        Optional<SourceProfile> connected = Optional.empty();
        try (SourceConnection connection = sources.open(mirror, settings.source(), clusterId)) {
            await(notLost);
            connection.retryAuthentication();
            ClusterMetadata answer = await(connection.client().metadata(TopicSelection.all()));
            connected = Optional.of(connection.profile());
            String stateTopic = permissions.stateTopicOf(connection.profile());
            List<ClusterMetadata.Topic> topics = topics(mirror, stateTopic, connection, answer);
            Set<String> names = new TreeSet<>();
            topics.forEach(topic -> names.add(String.valueOf(topic.name())));
            brokers(connection).run(topics);
            brokers(connection).others(answer.brokers().keySet(), topics);
            if (settings.consistentWindowMs() > 0) {
                transactionLogs(connection, answer);
            }
            try (SourceAdmin admin = connection.admin(mirror, settings.source())) {
                configs(admin, names);
                groups(admin);
                acls(admin);
                if (findings.problems().isEmpty()) {
                    passed.accept(new SourceListing(answer, connection.profile().policy()), admin);
                }
            }
            findings.summary(counted(names, stateTopic) + ", "
                    + Plural.of(answer.brokers().size(), "broker") + ", cluster " + answer.clusterId());
        } catch (ProfileException e) {
            findings.add(
                    "source profile", String.valueOf(e.getMessage()), FailureCode.SOURCE_PROFILE_UNUSABLE.remedy());
        } catch (RuntimeException e) {
            failed("connection", e);
        }
        List<String> patterns = includes.texts().stream()
                .filter(pattern ->
                        !excludes.texts().contains(pattern) && !(Names.isTopic(pattern) && excludes.matches(pattern)))
                .toList();
        findings.permissions(permissions.test(
                mirror,
                settings,
                new DaemonPermissions.Selection(patterns, selectedTopics, selectedGroups),
                connected));
        return findings;
    }

    /** The operator compares this count with the mirror's topics, and the state topic is not one of them. */
    static String counted(Set<String> tried, String stateTopic) {
        int count = tried.size() - (tried.contains(stateTopic) ? 1 : 0);
        return (count == MOST_TOPICS ? "the first " : "") + Plural.of(count, "topic");
    }

    private BrokerCheck brokers(SourceConnection connection) {
        return new BrokerCheck(
                connection.client(),
                Login.grantee(Map.copyOf(connection.profile().kafkaClient())),
                findings);
    }

    private void failed(String what, Throwable problem) {
        Failure failure = PartitionFailures.of(problem);
        findings.add(what, failure.detail(), failure.code().remedy());
    }

    /** Returns the topics to try: the mirror's, and the source's state topic. */
    private List<ClusterMetadata.Topic> topics(
            String mirror, String stateTopic, SourceConnection connection, ClusterMetadata answer) {
        List<ClusterMetadata.Topic> tried = new ArrayList<>();
        Map<String, String> refused = new TreeMap<>();
        Set<String> seen = new HashSet<>();
        SourceView view = SourceViews.once(answer);
        for (ClusterMetadata.Topic topic : answer.topics()) {
            String name = topic.name();
            if (name == null
                    || topic.internal()
                    || Names.isInternal(name)
                    || !includes.matches(name)
                    || excludes.matches(name)) {
                continue;
            }
            seen.add(name);
            String refusal = connection.profile().policy().refusal(name);
            if (refusal != null) {
                refused.put(name, refusal);
            } else if (canStart(name, view)) {
                selectedTopics.add(name);
                if (tried.size() < MOST_TOPICS) {
                    tried.add(topic);
                }
            }
        }
        for (String literal : includes.literals()) {
            if (refused.containsKey(literal)) {
                findings.add("topic " + literal, refused.get(literal), FailureCode.SOURCE_TOPIC_NOT_ALLOWED.remedy());
            }
        }
        new OrderAdvice(mirror, settings, seen).setting().ifPresent(findings::adviseOrder);
        List<String> missing = includes.unmatchedBy(seen);
        if (!missing.isEmpty()) {
            findings.add(
                    "topics",
                    "the source lists no topic that matches " + String.join(", ", missing),
                    "correct the name, or " + Permission.DESCRIBE_TOPICS.hint(Role.MIRROR));
        }
        ClusterMetadata.Topic state = await(connection.client().metadata(TopicSelection.names(stateTopic)))
                .topic(stateTopic);
        if (state != null && state.error() == Errors.NONE) {
            tried.add(state);
        } else if (state != null && state.error() != Errors.UNKNOWN_TOPIC_OR_PARTITION) {
            findings.add(
                    "topic " + stateTopic,
                    "the source returned " + state.error() + " for the topic",
                    Permission.READ_STATE.hint(Role.MIRROR) + ", even if the topic does not exist yet");
        }
        return tried;
    }

    /** Reports what a start rejects in a topic's metadata. */
    private boolean canStart(String name, SourceView view) {
        SourceTopic topic = view.topics().get(name);
        int highest = EpochBlocks.MAX_MIRRORED - EpochBlocks.RAISE_BY;
        if (topic == null) {
            Failure failure = Objects.requireNonNull(view.unavailable().get(name));
            findings.topic(name, "metadata", failure.detail(), failure.code().remedy());
        } else if (topic.highestEpoch() < 0) {
            findings.topic(
                    name,
                    "leader epochs",
                    "the source reports none for at least one partition, and without them a diverged log cannot be detected",
                    "use a source with the protocol of Kafka 2.1 or later, on which every partition has had a leader; see docs/deploy/sources.md");
        } else if (topic.highestEpoch() > highest) {
            findings.topic(
                    name, "leader epochs", "the source reports one above the limit of " + highest, "exclude the topic");
        } else {
            return true;
        }
        return false;
    }

    /** Fetches from the internal topics that a consistent failover reads. */
    private void transactionLogs(SourceConnection connection, ClusterMetadata all) {
        List<ClusterMetadata.Topic> tried = new ArrayList<>();
        for (String name : List.of(TRANSACTIONS, GROUP_OFFSETS)) {
            ClusterMetadata.Topic topic = all.topic(name);
            if (topic == null) {
                // Only a request by name distinguishes a missing topic from one that the principal may not describe.
                topic = await(connection.client().metadata(TopicSelection.names(name)))
                        .topic(name);
            }
            if (topic == null || topic.error() == Errors.UNKNOWN_TOPIC_OR_PARTITION) {
                // The source creates it at its first use.
                continue;
            }
            if (topic.error() == Errors.TOPIC_AUTHORIZATION_FAILED) {
                findings.topic(name, "READ", "the source returned " + topic.error(), BrokerCheck.READ);
            } else if (topic.partitions().stream().noneMatch(partition -> partition.leaderId() >= 0)) {
                findings.add(
                        "topic " + name,
                        "READ cannot be tested, because no partition has a leader",
                        "check the source's brokers, then retry");
            } else {
                tried.add(topic);
            }
        }
        brokers(connection).run(tried);
    }

    private void configs(SourceAdmin admin, Set<String> names) {
        try {
            Map<String, ConfigAnswer> answers = names.isEmpty()
                    ? Map.of()
                    : Calls.within(BrokerCheck.TIMEOUT, () -> admin.configs().read(names));
            answers.forEach((topic, answer) -> {
                if (answer.refusal() != null) {
                    findings.topic(
                            topic,
                            "DESCRIBE_CONFIGS",
                            answer.refusal().text(),
                            Permission.DESCRIBE_TOPIC_CONFIGS.hint(Role.MIRROR));
                }
            });
        } catch (RuntimeException e) {
            admin("topic configs", e);
        }
    }

    private void groups(SourceAdmin admin) {
        GroupScope scope;
        try {
            scope = new GroupScope(settings.groups());
        } catch (IllegalArgumentException e) {
            findings.add("groups", String.valueOf(e.getMessage()), "correct groups.include or groups.exclude");
            return;
        }
        try {
            GroupList list =
                    Calls.within(BrokerCheck.TIMEOUT, () -> admin.groups().list(scope));
            if (!list.problems().isEmpty()) {
                findings.add(
                        "groups",
                        "some groups cannot be listed: " + String.join("; ", list.problems()),
                        "check the source's brokers, then retry");
            }
            list.hidden()
                    .forEach(entry -> findings.add(
                            "groups " + entry,
                            GroupList.HIDDEN,
                            Permission.DESCRIBE_GROUPS.hint(Role.MIRROR) + ", or " + GroupList.NARROW));
            if (list.hidden().isEmpty()) {
                selectedGroups.addAll(scope.of(list));
            }
            // DESCRIBE on the cluster lists groups whose offsets the principal cannot read.
            Set<String> tried =
                    scope.of(list).stream().sorted().limit(MOST_GROUPS).collect(Collectors.toSet());
            for (String group : new TreeSet<>(
                    Calls.within(BrokerCheck.TIMEOUT, () -> admin.groups().offsets(tried))
                            .denied())) {
                findings.topic(
                        "group " + group,
                        "DESCRIBE",
                        "the mirror's principal cannot read the group's offsets",
                        Permission.DESCRIBE_GROUPS.hint(Role.MIRROR) + ", or add the group to groups.exclude");
            }
        } catch (RuntimeException e) {
            admin("groups", e);
        }
    }

    private void acls(SourceAdmin admin) {
        if (!settings.acls().enabled()) {
            return;
        }
        try {
            AclAnswer answer =
                    Calls.within(BrokerCheck.TIMEOUT, () -> admin.acls().acls().read());
            AclRefusal refusal = answer.refusal();
            if (refusal != null) {
                findings.add(
                        "ACLs",
                        refusal.text(),
                        refusal.kind() == AclRefusal.Kind.DENIED
                                ? Permission.DESCRIBE_CLUSTER.hint(Role.MIRROR)
                                : "set acls.sync.enabled=false");
            }
        } catch (RuntimeException e) {
            admin("ACLs", e);
        }
    }

    private void admin(String what, RuntimeException problem) {
        findings.add(
                what,
                PartitionFailures.of(problem instanceof NoAnswerException failed ? failed.reason() : problem)
                        .detail(),
                "if records can be fetched, make the brokers' advertised addresses reachable from this host;"
                        + " see address.map in docs/deploy/sources.md");
    }
}
