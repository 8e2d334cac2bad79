// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.readiness;

import io.kmirrord.daemon.coordinator.sync.configs.ExpectedConfigs.Harm;
import io.kmirrord.daemon.coordinator.sync.configs.ReplicaDrift;
import io.kmirrord.model.assessment.ReadinessItem;
import io.kmirrord.model.assessment.ReadinessItem.Step;
import io.kmirrord.model.assessment.Risk;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Evaluates the configs of the mirror topics on every broker that has a replica. Blocks. */
record ConfigRules(Reads reads, ReplicaDrift drift) {
    ReadinessItem configs() {
        ReplicaDrift.Result result = drift.check(
                names -> reads.destination(
                        Reads.Permission.TOPICS, parts -> parts.destination().replicaConfigs(names)),
                reads::configs);
        Set<String> topics = new TreeSet<>();
        Set<String> brokers = new TreeSet<>();
        List<Step> steps = new ArrayList<>();
        result.dissents().forEach((topic, dissent) -> {
            dissent.brokers().forEach(broker -> brokers.add("broker " + broker));
            for (Harm harm : dissent.harms()) {
                topics.add(topic);
                steps.add(ToolCommands.configure(harm.repair(), "--topic " + topic));
            }
        });
        return topics.isEmpty()
                ? ReadinessItem.ifAny(Risk.DESTINATION_UNREAD, result.unread(), List.of())
                : ReadinessItem.of(Risk.BROKERS_DISAGREE, topics, brokers)
                        .resolvedBy(steps.stream().distinct().toList(), Map.of());
    }
}
