// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.cluster.Destination;
import io.kmirrord.cli.facts.Heartbeats;
import io.kmirrord.cli.progress.GoalStatus;
import io.kmirrord.cli.progress.PartitionResult;
import io.kmirrord.cli.report.ChangeReport;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.view.FencedTopic;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.ArrayList;
import java.util.List;

/** Keeps a stop from reporting success while topics that the state topic has lost stay fenced. */
record ForgottenTopics(ClusterVerb verb, Destination destination, TopicPatterns patterns) {

    /** Returns the report with a failed entry for each selected topic that a running daemon reports. */
    ChangeReport addTo(ChangeReport report) {
        Heartbeats heartbeats = verb.heartbeats(destination);
        List<FencedTopic> reported = heartbeats.byNode().entrySet().stream()
                .filter(node -> heartbeats.silentMs(node.getKey()) == 0)
                .flatMap(node -> node.getValue().forgotten().stream())
                .filter(one ->
                        one.mirror().equals(report.mirror()) && (patterns.isEmpty() || patterns.matches(one.topic())))
                .toList();
        // A daemon's view can lag behind the fences.
        List<String> names = destination.read(view -> reported.stream()
                .filter(one -> one.isForgotten(view))
                .map(FencedTopic::topic)
                .distinct()
                .sorted()
                .toList());
        List<PartitionResult> results = new ArrayList<>(report.partitions());
        for (String name : names) {
            results.add(new PartitionResult(
                    name,
                    PartitionResult.WHOLE_TOPIC,
                    StateName.UNKNOWN.name(),
                    GoalStatus.FAILED,
                    "still fenced, because the state topic has lost its start",
                    "run `kmirrord --failover` on each broker host"));
        }
        return report.withPartitions(results);
    }
}
