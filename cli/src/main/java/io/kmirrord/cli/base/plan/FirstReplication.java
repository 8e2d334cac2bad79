// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.plan;

import io.kmirrord.model.assessment.Evidence;
import io.kmirrord.model.assessment.Loss;
import io.kmirrord.model.assessment.PartitionEvidence;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.statemachine.Recorded;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Names the topics that a failover opens before they have ever caught up. They lack old records, not only the last seconds. Pure. */
public final class FirstReplication {
    private FirstReplication() {}

    /** Returns a warning, or empty if there is no such topic. */
    public static Optional<String> unfinished(Evidence evidence) {
        Map<String, Long> missing = new TreeMap<>();
        evidence.partitions().stream()
                .filter(FirstReplication::isUnfinished)
                .forEach(one -> missing.merge(one.topic(), Loss.lag(one).lowerBound(), Long::sum));
        List<String> topics = missing.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .map(topic -> topic.getKey() + " (lacks at least " + Plural.of(topic.getValue(), "record") + ")")
                .toList();
        // A daemon that restarts can forget that a partition has caught up.
        return topics.isEmpty()
                ? Optional.empty()
                : Optional.of("the first replication is not known to have finished for " + Texts.some(topics));
    }

    private static boolean isUnfinished(PartitionEvidence partition) {
        Recorded recorded = partition.recorded();
        return recorded != null
                && recorded.memory().contactMs() < 0
                && partition.lagMs() < 0
                && !partition.local().deleted()
                && Loss.lag(partition).lowerBound() > 0;
    }
}
