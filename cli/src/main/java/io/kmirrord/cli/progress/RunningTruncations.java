// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.progress;

import io.kmirrord.cli.cluster.DestinationTopic;
import io.kmirrord.cli.facts.MirrorSnapshot;
import io.kmirrord.statemachine.Alignment;
import io.kmirrord.statemachine.Desired;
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

    int count(List<PartitionResult> results, MirrorSnapshot facts, Map<String, DestinationTopic> topics) {
        int running = 0;
        for (PartitionResult result : results) {
            TopicPartition partition = new TopicPartition(result.topic(), result.partition());
            if (result.arrived() == GoalStatus.FAILED) {
                failed.add(partition);
            } else if (!failed.contains(partition)
                    && !topics.getOrDefault(result.topic(), DestinationTopic.HIDDEN)
                            .isHidden()
                    && isRunning(result, facts)) {
                running++;
            }
        }
        return running;
    }

    /** A partition without a leader, a running daemon or a state of this generation has a reason, unless its topic is hidden. */
    private static boolean isRunning(PartitionResult result, MirrorSnapshot facts) {
        return result.arrived() == GoalStatus.WAITING
                && result.reason().isEmpty()
                && Optional.ofNullable(facts.topics().get(result.topic()))
                        .filter(topic -> topic.state() == Desired.MIRRORING)
                        .map(topic -> facts.statesOf(topic.topicId()).get(result.partition()))
                        .filter(state -> state.job().equals(JOB))
                        .isPresent();
    }
}
