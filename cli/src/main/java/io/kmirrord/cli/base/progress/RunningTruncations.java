// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.progress;

import io.kmirrord.cli.base.cluster.DestinationTopic;
import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.statemachine.Alignment;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.Recorded;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds the awaited partitions that Kafka is truncating. It may scan a whole segment for each, so no default timeout fits. For one
 * wait, on one thread at a time.
 */
final class RunningTruncations {
    private static final String JOB = Alignment.Cutting.class.getSimpleName();

    /** Their retries could otherwise extend the wait indefinitely. */
    private final Set<TopicPartition> failed = new HashSet<>();

    /** Returns their states. That includes empty logs that only move to the source's log start offset. */
    List<Recorded> find(List<PartitionResult> results, MirrorSnapshot facts, Map<String, DestinationTopic> topics) {
        List<Recorded> running = new ArrayList<>();
        for (PartitionResult result : results) {
            TopicPartition partition = new TopicPartition(result.topic(), result.partition());
            if (result.arrived() == GoalStatus.FAILED) {
                failed.add(partition);
            } else if (!failed.contains(partition)
                    && !topics.getOrDefault(result.topic(), DestinationTopic.HIDDEN)
                            .isHidden()) {
                running(result, facts).ifPresent(running::add);
            }
        }
        return running;
    }

    /** A partition without a leader, a running daemon or a state of this generation has a reason, unless its topic is hidden. */
    private static Optional<Recorded> running(PartitionResult result, MirrorSnapshot facts) {
        return Optional.ofNullable(facts.topics().get(result.topic()))
                .filter(topic -> result.arrived() == GoalStatus.WAITING
                        && result.reason().isEmpty())
                .filter(topic -> topic.state() == Desired.MIRRORING)
                .map(topic -> facts.statesOf(topic.topicId()).get(result.partition()))
                .filter(state -> state.job().equals(JOB));
    }
}
