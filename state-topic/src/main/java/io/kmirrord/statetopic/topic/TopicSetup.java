// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.topic;

import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.view.StatePartitions;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.StateTopicException;
import io.kmirrord.statetopic.StateTopicException.Reason;
import io.kmirrord.statetopic.kafka.Answers;
import io.kmirrord.statetopic.kafka.Deadline;
import io.kmirrord.statetopic.kafka.Problems;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the topics or checks them. Blocks its caller. Confined to one thread. */
public final class TopicSetup {
    private static final Logger LOG = LoggerFactory.getLogger(TopicSetup.class);
    private static final long STEP_NANOS = Duration.ofMillis(50).toNanos();

    private static final int ASK_AGAIN = 4;
    private static final Duration EXPLANATION = Duration.ofSeconds(2);

    private final Admin admin;
    private final StateTopicConfig config;
    private final Answers answers;
    private boolean wasListed;

    public TopicSetup(Admin admin, StateTopicConfig config, Deadline deadline) {
        this.admin = admin;
        this.config = config;
        this.answers = new Answers(config, deadline);
    }

    /**
     * Ensures that the topics are usable. Idempotent; several daemons may call it concurrently.
     *
     * <p>A topic from an earlier release, or from a time with fewer brokers, gets the current settings and replication factor, also when a
     * daemon calls this.
     *
     * @param create whether to create missing topics
     * @throws StateTopicException if the topics must not be used, or this could not be determined
     */
    public PreparedTopic prepare(boolean create) {
        var features = answers.get(admin.describeFeatures().featureMetadata(), "reading the features of the cluster");
        NativeMirroring.refuse(features.finalizedFeatures(), config.stateTopic());
        var cluster = admin.describeCluster(new DescribeClusterOptions().includeFencedBrokers(true));
        Collection<Node> brokers = answers.get(cluster.nodes(), "reading the brokers of the cluster");
        String clusterId = answers.get(cluster.clusterId(), "reading the id of the cluster");

        NewTopic missing = TopicSettings.state(config.stateTopic(), brokers.size());
        TopicDescription state = existing(missing, create).orElseThrow(() -> notFound());
        wasListed = true;
        // A producer that still retries can recreate it between the deletion and the creation.
        while (create && isAutoCreated(state)) {
            state = replace(state, missing);
        }
        TopicFacts facts = facts(state);
        StateTopicCheck check = StateTopicCheck.ofState(facts, brokers.size());
        if (check.refusal().isPresent()) {
            throw new StateTopicException(Reason.WRONG_SETTINGS, check.refusal().get());
        }
        if (create || config.isOfDaemon()) {
            new InSyncSetting(admin, answers).correct(state, facts);
            new ReplicaRaise(admin, answers).raise(state, brokers);
        }
        List<String> warnings = new ArrayList<>(check.warnings());
        warnings.addAll(progress(brokers.size(), create));
        warnings.forEach(LOG::warn);
        return new PreparedTopic(state.topicId(), clusterId, warnings);
    }

    /**
     * Names the deletion of the state topic as the cause of a timeout during or after {@link #prepare}, and returns any other failure
     * unchanged. A broker can still list a topic just after its deletion, and later requests then wait for it as for a new topic. Blocks for
     * at most two seconds.
     */
    public StateTopicException explain(StateTopicException failure) {
        if (failure.reason() != Reason.UNREACHABLE || !wasListed) {
            return failure;
        }
        try {
            if (new TopicSetup(admin, config, Deadline.in(EXPLANATION))
                    .describe(config.stateTopic())
                    .isPresent()) {
                return failure;
            }
        } catch (StateTopicException e) {
            failure.addSuppressed(e);
            return failure;
        }
        // Not NOT_FOUND, which callers take as proof that the cluster has no mirrors.
        return new StateTopicException(
                Reason.UNREACHABLE,
                "topic " + config.stateTopic() + " at " + config.bootstrapServers()
                        + " was deleted while it was being opened, or a broker has stale metadata. Retry",
                failure);
    }

    /**
     * Kafka's producer always requests automatic creation, so a daemon's last write to a deleted state topic can create a
     * topic with the broker's defaults. No daemon acts on such a topic, so it contains no state. Only the default name
     * qualifies: a mistyped --state-topic must never delete an application's topic.
     */
    private boolean isAutoCreated(TopicDescription topic) {
        return topic.name().equals(StateTopicConfig.DEFAULT_STATE_TOPIC)
                && topic.partitions().size() != StatePartitions.COUNT
                && describedConfigs(topic.name()).values().stream()
                        .flatMap(all -> all.entries().stream())
                        .noneMatch(entry -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG);
    }

    private TopicDescription replace(TopicDescription autoCreated, NewTopic topic) {
        LOG.warn("Replacing topic {}, which a broker created automatically", topic.name());
        // By id, so that a state topic that another command has just created is left alone.
        answers.get(
                admin.deleteTopics(TopicCollection.ofTopicIds(List.of(autoCreated.topicId())))
                        .all(),
                "deleting the automatically created topic " + topic.name(),
                Permission.DELETE_STATE.on(topic.name()));
        create(topic);
        return awaitKnown(topic.name(), autoCreated.topicId());
    }

    /** Checks the progress topic. A client that only reads the state, as daemons do at a source, needs no permission on it. */
    private List<String> progress(int brokers, boolean create) {
        try {
            return existing(TopicSettings.progress(config.progressTopic(), brokers), create)
                    .map(topic -> StateTopicCheck.ofProgress(facts(topic)).warnings())
                    .orElse(List.of());
        } catch (StateTopicException e) {
            if (create || e.reason() != Reason.NOT_AUTHORIZED) {
                throw e;
            }
            LOG.debug("Not checked", e);
            return List.of();
        }
    }

    private StateTopicException notFound() {
        return new StateTopicException(
                Reason.NOT_FOUND,
                "topic " + config.stateTopic() + " does not exist at " + config.bootstrapServers()
                        + ". Create it with mirrorctl create, restore it from an export with mirrorctl state import, or"
                        + " specify the topic that the daemons use");
    }

    private Optional<TopicDescription> existing(NewTopic topic, boolean create) {
        Optional<TopicDescription> found = describe(topic.name());
        // A broker with stale metadata does not know the topic yet; the next broker queried may.
        for (int again = 0; found.isEmpty() && again < ASK_AGAIN; again++) {
            LockSupport.parkNanos(STEP_NANOS);
            found = describe(topic.name());
        }
        if (found.isPresent() || !create) {
            return found;
        }
        create(topic);
        return Optional.of(awaitKnown(topic.name(), Uuid.ZERO_UUID));
    }

    private void create(NewTopic topic) {
        try {
            answers.getRaw(admin.createTopics(List.of(topic)).all());
            LOG.info("Created {}", topic);
        } catch (ExecutionException | TimeoutException e) {
            if (Problems.unwrap(e) instanceof PolicyViolationException violation) {
                NewTopic relaxed =
                        TopicSettings.withDefaultSegmentSize(topic).orElseThrow(() -> rejected(topic, violation));
                LOG.info("Retrying topic {} with the default segment.bytes: {}", topic.name(), violation.getMessage());
                create(relaxed);
                return;
            }
            if (!(Problems.unwrap(e) instanceof TopicExistsException)) {
                throw Problems.of(
                        e, "creating topic " + topic.name(), Permission.CREATE_STATE.on(topic.name()), config);
            }
            LOG.info("Topic {} was created by another at the same time", topic.name());
        }
    }

    private static StateTopicException rejected(NewTopic topic, PolicyViolationException violation) {
        return new StateTopicException(
                Reason.POLICY_VIOLATION,
                violation.getMessage() + " (requested: " + TopicSettings.arguments(topic) + ")",
                violation);
    }

    /** The next broker queried may not know the topic yet. */
    private TopicDescription awaitKnown(String topic, Uuid replaced) {
        while (true) {
            Optional<TopicDescription> found = describe(topic)
                    .filter(known -> !known.topicId().equals(replaced))
                    .filter(known -> known.partitions().stream().noneMatch(partition -> partition.leader() == null));
            if (found.isPresent()) {
                return found.get();
            }
            if (answers.deadline().passed()) {
                throw new StateTopicException(
                        Reason.TIMEOUT,
                        "topic " + topic + " was created but has no leaders after " + config.timeout()
                                + ". Check the controller's log");
            }
            LockSupport.parkNanos(STEP_NANOS);
        }
    }

    private Optional<TopicDescription> describe(String topic) {
        try {
            return Optional.ofNullable(
                    answers.getRaw(admin.describeTopics(List.of(topic)).allTopicNames())
                            .get(topic));
        } catch (ExecutionException | TimeoutException e) {
            if (Problems.unwrap(e) instanceof UnknownTopicOrPartitionException) {
                return Optional.empty();
            }
            throw Problems.of(e, "describing topic " + topic, Permission.READ_STATE.on(topic), config);
        }
    }

    private TopicFacts facts(TopicDescription topic) {
        Map<String, String> configs = new HashMap<>();
        describedConfigs(topic.name())
                .values()
                .forEach(all -> all.entries().forEach(entry -> {
                    if (entry.value() != null) {
                        configs.put(entry.name(), entry.value());
                    }
                }));
        int replicas = topic.partitions().stream()
                .mapToInt(partition -> partition.replicas().size())
                .min()
                .orElse(0);
        return new TopicFacts(topic.name(), topic.partitions().size(), replicas, configs);
    }

    private Map<ConfigResource, Config> describedConfigs(String topic) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        while (true) {
            try {
                return answers.getRaw(admin.describeConfigs(List.of(resource)).all());
            } catch (ExecutionException | TimeoutException e) {
                boolean lags = Problems.unwrap(e) instanceof UnknownTopicOrPartitionException;
                if (!lags || answers.deadline().passed()) {
                    throw Problems.of(
                            e,
                            "reading the configs of topic " + topic,
                            Permission.DESCRIBE_STATE_CONFIGS.on(topic),
                            config);
                }
                LOG.debug("A broker has not heard of topic {} yet", topic);
                LockSupport.parkNanos(STEP_NANOS);
            }
        }
    }
}
