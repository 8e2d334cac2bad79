// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.writable;

import io.kmirrord.bridge.hold.Hold;
import io.kmirrord.bridge.rpo.Limit;
import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.Phase;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.TopicIdPartition;
import io.kmirrord.model.view.ClosedPartitions;
import io.kmirrord.model.view.ClosedPartitions.Cause;
import io.kmirrord.statemachine.PartitionId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The fences, holds, limits and logs of the local broker, as its bridge describes them. Immutable; pure. */
record BrokerState(Response.Description description, Map<UUID, Hold> holds, List<Response.LimitedTopic> limits) {
    /** @param mirroredEnds the partitions to check, as in the request */
    ClosedPartitions closed(String mirror, Map<TopicIdPartition, Long> mirroredEnds) {
        Map<TopicIdPartition, Response.PartitionDescription> local = new HashMap<>();
        description.partitions().forEach(one -> local.put(one.partition(), one));
        Set<UUID> limited = limits.stream()
                .filter(BrokerState::rejects)
                .map(Response.LimitedTopic::topicId)
                .collect(Collectors.toSet());
        Map<PartitionId, Cause> causes = new HashMap<>();
        mirroredEnds.forEach((id, end) -> cause(local.get(id), end, limited)
                .ifPresent(cause -> causes.put(new PartitionId(mirror, id.topicId(), id.partition()), cause)));
        return new ClosedPartitions(causes);
    }

    private Optional<Cause> cause(Response.@Nullable PartitionDescription log, long mirroredEnd, Set<UUID> limited) {
        if (log == null || !log.leader()) {
            return Optional.of(Cause.NOT_LEADER);
        }
        UUID topicId = log.partition().topicId();
        // A stopped topic keeps its fence. The bridge omits a fence that it cannot read, and rejects writes to that
        // topic.
        Fence fence = description.fences().get(topicId);
        if (fence == null || fence.phaseOf(log.partition().partition()) != Phase.STOPPED) {
            return Optional.of(Cause.FENCE);
        }
        Hold hold = holds.get(topicId);
        if (hold != null && hold.step() != Hold.Step.RELEASED) {
            return Optional.of(Cause.HOLD);
        }
        if (limited.contains(topicId)) {
            return Optional.of(Cause.RPO_LIMIT);
        }
        return log.openTransactions().stream().anyMatch(open -> open.startOffset() < mirroredEnd)
                ? Optional.of(Cause.OPEN_TRANSACTION)
                : Optional.empty();
    }

    /** A limit that another mirror keeps confirming admits writes. */
    private static boolean rejects(Response.LimitedTopic topic) {
        Limit limit = Limit.stored(topic.limit());
        return limit.isEnforced()
                && (topic.exposure().waitingMs() >= 0 || topic.exposure().exceeds(limit.maxMs()));
    }
}
