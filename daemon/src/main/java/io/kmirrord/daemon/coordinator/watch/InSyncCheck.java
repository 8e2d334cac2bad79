// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.watch;

import io.kmirrord.daemon.coordinator.job.DestinationAccess;
import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.sync.PresentStates;
import io.kmirrord.daemon.coordinator.sync.configs.ConfigAnswer;
import io.kmirrord.daemon.coordinator.sync.configs.TopicConfigs;
import io.kmirrord.daemon.threads.CpuShare;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.assessment.Assessment;
import io.kmirrord.model.assessment.Evidence;
import io.kmirrord.model.assessment.Finding;
import io.kmirrord.model.assessment.FindingCode;
import io.kmirrord.model.assessment.PartitionEvidence;
import io.kmirrord.model.assessment.SourceEnd;
import io.kmirrord.model.view.StateView;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.Recorded;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.TopicConfig;
import org.jspecify.annotations.Nullable;

/**
 * Finds the mirror partitions that could not be failed over because their ISR is too small. The coordinator does this for
 * the whole mirror, since a partition without a leader has no daemon of its own.
 */
public final class InSyncCheck {
    private static final Set<FindingCode> CODES = Set.of(FindingCode.UNDER_MIN_ISR, FindingCode.MIN_ISR_UNKNOWN);
    private static final List<Finding> UNKNOWN =
            List.of(new Finding(FindingCode.MIN_ISR_UNKNOWN, "", 1, List.of(), -1));

    private final MirrorCalls calls;
    private final CpuShare share = new CpuShare();
    private volatile List<Finding> findings = UNKNOWN;

    /** The topics that are not stopped, and the states of their partitions. */
    private record Active(Map<String, DesiredTopic> topics, Map<TopicPartition, Recorded> states) {}

    public InSyncCheck(MirrorCalls calls) {
        this.calls = calls;
    }

    /** Returns the findings of the last check; MIN_ISR_UNKNOWN before the first one and after a failure. Thread-safe. */
    public List<Finding> findings() {
        return findings;
    }

    /**
     * Checks once and returns the time until the next check. Confined to one thread; blocks.
     *
     * @throws NoAnswerException if the destination does not respond
     */
    public Duration run() {
        try {
            share.run(() -> findings = check());
        } catch (NoAnswerException e) {
            findings = UNKNOWN;
            throw e;
        }
        return share.pause(calls.parts().timing().discovery());
    }

    private Active read(StateView view) {
        Map<String, DesiredTopic> topics = new TreeMap<>(view.topics(calls.mirror()));
        topics.values().removeIf(topic -> topic.state() == Desired.STOPPED);
        return new Active(topics, PresentStates.recorded(view, calls.mirror(), topics));
    }

    private List<Finding> check() {
        Active active = calls.state().readOwn(this::read);
        DestinationAccess.Described described =
                calls.parts().destination().describe(active.topics().keySet());
        Set<String> shrunk = described.topics().values().stream()
                .filter(topic -> topic.partitions().stream().anyMatch(InSyncCheck::isShrunk))
                .map(DestinationAccess.Topic::name)
                .collect(Collectors.toSet());
        Map<String, ConfigAnswer> configs = calls.parts().configs().read(shrunk);

        List<PartitionEvidence> partitions = new ArrayList<>();
        active.topics().forEach((name, desired) -> {
            DestinationAccess.Topic topic = described.topics().get(name);
            if (topic == null || !topic.id().equals(desired.topicId())) {
                return;
            }
            int minimum = minInSync(configs.get(name));
            topic.partitions().stream()
                    .filter(InSyncCheck::isShrunk)
                    .forEach(partition -> partitions.add(evidence(active, desired, partition, minimum)));
        });
        Evidence evidence =
                new Evidence(partitions, Map.of(), null, List.of(), new Evidence.NotListed("only the ISR was read"));
        List<Finding> found = Assessment.of(evidence, calls.nowMs()).findings().stream()
                .filter(finding -> CODES.contains(finding.code()))
                .toList();
        return found.isEmpty() && !described.unreadable().isEmpty() ? UNKNOWN : found;
    }

    private static boolean isShrunk(DestinationAccess.Partition partition) {
        return partition.inSync().size() < partition.replicas().size();
    }

    private static PartitionEvidence evidence(
            Active active, DesiredTopic desired, DestinationAccess.Partition partition, int minInSync) {
        return new PartitionEvidence(
                desired.topic(),
                partition.number(),
                desired.state(),
                active.states().get(new TopicPartition(desired.topic(), partition.number())),
                SourceEnd.UNKNOWN,
                new PartitionEvidence.Local(
                        -1, "", partition.inSync().size(), partition.replicas().size(), minInSync, 0),
                -1,
                false);
    }

    /** Returns -1 if the broker did not report it. */
    private static int minInSync(@Nullable ConfigAnswer answer) {
        TopicConfigs configs = answer == null ? null : answer.configs();
        String value = configs == null ? null : configs.effective(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG);
        return value == null || value.isBlank() ? -1 : Integer.parseInt(value.strip());
    }
}
