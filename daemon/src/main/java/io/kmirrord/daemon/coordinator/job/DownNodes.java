// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.job;

import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateView;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * Decides which nodes that are down do not delay new topics and partitions. Such a node serves no client, and replays
 * the fences before it serves again, so the only question is whether the storage bridge is installed on it. A running
 * node is never exempt. Pure.
 *
 * @param ignored node ids in the mirror's {@code nodes.ignored}
 * @param equipped brokers whose daemon last reported no problem; a heartbeat requires a bridge that responded
 * @param started whether a start of this mirror has checked every controller and drained the brokers' producer ids
 */
public record DownNodes(Set<Integer> ignored, Set<Integer> equipped, boolean started) {
    public DownNodes {
        ignored = Set.copyOf(ignored);
        equipped = Set.copyOf(equipped);
    }

    static DownNodes read(StateView view, Optional<RecordValue.Mirror> definition) {
        Set<Integer> equipped = new HashSet<>();
        view.heartbeats().forEach((node, heartbeat) -> {
            if (heartbeat.problem().isEmpty()) {
                equipped.add(node);
            }
        });
        return new DownNodes(
                definition
                        .flatMap(known -> MirrorSettings.usable(known.config()))
                        .map(MirrorSettings::ignoredNodes)
                        .orElse(Set.of()),
                equipped,
                definition.map(RecordValue.Mirror::sourceClusterId).isPresent());
    }

    /** Returns the nodes that must show a working bridge now. */
    public DestinationAccess.Nodes toCheck(DestinationAccess.Nodes nodes) {
        IntPredicate known = node -> node != NodeCheck.RESERVED && (ignored.contains(node) || equipped.contains(node));
        return nodes.withoutDown(known, controller -> started || known.test(controller));
    }

    /**
     * Returns the brokers that must be drained of old producer ids. A fenced broker can be alive and still hold such ids, so it is exempt
     * only after an earlier drain or by the operator's override.
     *
     * @param sameRange whether the ids are in the range that every start of this mirror reserves first
     */
    public DestinationAccess.Nodes toDrain(DestinationAccess.Nodes nodes, boolean sameRange) {
        return nodes.withoutDown(broker -> (started && sameRange) || ignored.contains(broker), controller -> false);
    }

    /** Returns the sentence that offers the override; empty if no node is down. */
    public static String override(Set<Integer> down) {
        return down.isEmpty()
                ? ""
                : ". To continue without a node whose process is stopped, add its id to the mirror setting "
                        + MirrorSettings.IGNORED_NODES + " with `mirrorctl config`; down: " + down;
    }
}
