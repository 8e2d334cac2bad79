// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.topics;

import io.kmirrord.daemon.coordinator.job.DestinationAccess;
import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.job.Refusal;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.RefusalCode;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a start from mirroring a drill back into production, which would fence the production topics and replace their newest
 * records with test records. It also covers a failback by hand, or with an older {@code mirrorctl}. Stateless.
 */
public final class SourceDrills {
    private static final Logger LOG = LoggerFactory.getLogger(SourceDrills.class);

    private SourceDrills() {}

    /** Returns the ids of the topics that a source mirrored from a cluster until a drill, on the thread of the source's view. */
    public static Set<UUID> topicIds(StateView source, String clusterId) {
        return source.mirrors().stream()
                .filter(mirror -> source.mirror(mirror)
                        .map(RecordValue.Mirror::sourceClusterId)
                        .equals(Optional.of(clusterId)))
                .flatMap(mirror ->
                        source.drilled(mirror).stream().flatMap(topic -> source.desiredTopic(mirror, topic).stream()))
                .flatMap(desired -> Stream.ofNullable(desired.topicId()))
                .collect(Collectors.toSet());
    }

    /** Returns why topics that exist on the destination must not be started, by name; blocks. */
    static Map<String, Refusal> refusals(MirrorCalls calls, Map<String, DestinationAccess.Topic> existing) {
        Set<UUID> drilled = existing.isEmpty() ? Set.of() : read(calls);
        Map<String, Refusal> refused = new TreeMap<>();
        existing.forEach((name, topic) -> {
            if (drilled.contains(topic.id())) {
                refused.put(
                        name,
                        Refusal.topic(
                                        RefusalCode.IN_ANOTHER_MIRROR,
                                        name,
                                        "is stopped on the source for a drill of its mirror from this cluster")
                                .advising(
                                        "end that drill with the command that `mirrorctl --cluster SOURCE list` prints"));
            }
        });
        return refused;
    }

    private static Set<UUID> read(MirrorCalls calls) {
        try {
            return calls.parts().source().drilled(calls.mirror());
        } catch (NoAnswerException e) {
            // The partitions read the same topic, and fail with POSITION_UNREADABLE instead of truncating.
            LOG.warn("mirror {}: cannot check the source for drills: {}", calls.mirror(), e.getMessage());
            return Set.of();
        }
    }
}
