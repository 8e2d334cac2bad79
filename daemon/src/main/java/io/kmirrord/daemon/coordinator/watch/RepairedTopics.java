// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.watch;

import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.sync.configs.DeclaredConfigs;
import io.kmirrord.daemon.coordinator.sync.groups.ClusterGroups;
import io.kmirrord.daemon.coordinator.sync.groups.LogStarts;
import io.kmirrord.model.assessment.SyncReason;
import io.kmirrord.model.view.ConfigDrift;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/** Finds out whether a retention that has been repaired deleted records that the source still retains. Thread-safe; blocks. */
public final class RepairedTopics {
    private final MirrorCalls calls;
    /** The first log start offset seen after a repair. Later ones differ from the source's by segment boundaries alone. */
    private Map<Repair, Long> starts = Map.of();

    private record Repair(TopicPartition partition, List<ConfigDrift.Removal> removals) {}

    public RepairedTopics(MirrorCalls calls) {
        this.calls = calls;
    }

    /** Selects the topics of which every partition was compared, and none has lost records to an undeclared retention. */
    public synchronized Set<String> complete(Set<String> topics) {
        Map<TopicPartition, Long> mirroring = calls.state().readOwn(new LostBeginnings(calls)::read);
        mirroring.keySet().removeIf(partition -> !topics.contains(partition.topic()));
        if (mirroring.isEmpty()) {
            return Set.of();
        }
        Map<String, DeclaredConfigs> declared =
                calls.state().readOwn(view -> DeclaredConfigs.read(view, calls.mirror(), topics));
        ClusterGroups source = calls.source().admin().groups();
        LogStarts here = calls.parts().groups().logStarts(mirroring.keySet());
        LogStarts there = source.logStarts(here.starts().keySet());
        Set<String> complete = new HashSet<>();
        calls.parts().destination().topics(topics).forEach((name, topic) -> {
            if (topic.partitions().stream()
                    .allMatch(one -> there.starts().containsKey(new TopicPartition(name, one.number())))) {
                complete.add(name);
            }
        });
        new SourceOnlyRecords(calls)
                .find(LostBeginnings.later(atRepair(here, declared), there, mirroring)).stream()
                        .filter(item -> SyncReason.isProblem(item.reason()))
                        .forEach(item -> complete.remove(item.name()));
        return Collections.unmodifiableSet(complete);
    }

    private LogStarts atRepair(LogStarts here, Map<String, DeclaredConfigs> declared) {
        Map<Repair, Long> remembered = new HashMap<>();
        Map<TopicPartition, Long> first = new HashMap<>(here.starts());
        here.starts().forEach((partition, start) -> {
            DeclaredConfigs known = declared.get(partition.topic());
            if (known != null) {
                Repair repair = new Repair(partition, known.memory().drift().removals());
                long lowest = Math.min(start, starts.getOrDefault(repair, start));
                remembered.put(repair, lowest);
                first.put(partition, lowest);
            }
        });
        starts = remembered;
        return new LogStarts(first, here.failed());
    }
}
