// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mirror;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.cluster.DestinationTopic;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.operation.ChangeMode;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.settings.ConfigSettings;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.config.TopicConfig;

/**
 * Finds the open topics whose {@code min.insync.replicas} the coordinator has yet to raise, which it never does once their mirror is
 * deleted. For one thread; blocks.
 *
 * @param topics the mirror's topics that exist on the destination
 */
record PendingMinInSync(Invocation call, Destination destination, Map<String, DestinationTopic> topics) {
    private static final String KEY = TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG;

    /** The coordinator checks every two seconds. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    /** Waits briefly for the raises that are due, and returns warnings about those that remain. */
    List<String> await(ChangeMode mode) {
        Map<String, Integer> due = new TreeMap<>(destination.read(this::targets));
        List<String> warnings = new ArrayList<>();
        try {
            Map<String, Integer> present = destination.minInSync(due.keySet());
            due.entrySet().removeIf(topic -> topic.getValue() <= present.getOrDefault(topic.getKey(), 1));
        } catch (CliException e) {
            warnings.add("warning: cannot read " + KEY + ": " + e.getMessage());
        }
        if (!due.isEmpty() && mode.waits() && !mode.dryRun()) {
            Map<String, Integer> left = call.waiter(
                            destination, Collections.min(List.of(PATIENCE, mode.timeout())), "nothing was changed")
                    .until(
                            () -> destination.read(this::targets),
                            now -> Collections.disjoint(now.keySet(), due.keySet()));
            due.keySet().retainAll(left.keySet());
        }
        Map<Integer, List<String>> byTarget = new TreeMap<>();
        due.forEach((topic, target) ->
                byTarget.computeIfAbsent(target, _ -> new ArrayList<>()).add(topic));
        byTarget.forEach((target, names) -> warnings.add("warning: " + KEY + " has not been raised yet for "
                + String.join(", ", names) + ", and a deleted mirror does not raise it. Once " + target
                + " replicas are in sync, run `kafka-configs.sh --bootstrap-server "
                + Commands.word(destination.bootstrapServers()) + " --alter --topic "
                + (names.size() == 1 ? names.getFirst() : "TOPIC") + " --add-config " + KEY + "=" + target + "`"));
        return warnings;
    }

    /** Follows the daemon's {@code MinInSyncRaise}, which removes the source's value from the record once it has dealt with a topic. */
    private Map<String, Integer> targets(StateView view) {
        boolean wanted = view.mirror(call.mirror())
                .flatMap(definition -> MirrorSettings.usable(definition.config()))
                .map(MirrorSettings::configs)
                .filter(ConfigSettings::raisesMinInSync)
                .isPresent();
        if (!wanted) {
            return Map.of();
        }
        Map<String, Integer> targets = new HashMap<>();
        view.configSyncs(call.mirror()).entrySet().stream()
                .sorted(Comparator.comparingLong(sync -> sync.getKey().generation()))
                .forEachOrdered(sync -> targets.put(
                        sync.getKey().topic(),
                        sync.getValue()
                                .origins()
                                .minInSync()
                                .capped(replicas(view, sync.getKey().topic()))));
        targets.values().removeIf(target -> target <= 1);
        return Map.copyOf(targets);
    }

    /** Returns the lowest replication factor; 0 for a topic that is in a drill, was replaced, or is mirrored again. */
    private int replicas(StateView view, String name) {
        DestinationTopic topic = topics.getOrDefault(name, DestinationTopic.HIDDEN);
        boolean open = view.desiredTopic(call.mirror(), name)
                        .filter(desired -> topic.topicId().equals(desired.topicId()) && !view.isDrilled(desired))
                        .isPresent()
                && view.desiredByMirrors(name).stream().allMatch(desired -> desired.state() == Desired.STOPPED);
        return open
                ? topic.replicas().stream()
                        .mapToInt(DestinationTopic.Replicas::assigned)
                        .min()
                        .orElse(0)
                : 0;
    }
}
