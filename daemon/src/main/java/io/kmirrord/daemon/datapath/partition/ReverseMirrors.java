// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.model.settings.StreamsTopics;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateView;
import io.kmirrord.model.view.Suspicion;
import io.kmirrord.model.view.TombstoneHistory;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.Position;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.SourcePosition;
import io.kmirrord.statemachine.StateName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds mirrors of any name in the source's state topic that replicate from this cluster, directly or through another cluster. Pure (KIP
 * 3.2, 1 to 4).
 */
final class ReverseMirrors {
    private ReverseMirrors() {}

    private record Stop(StateView.DesiredTopic desired, Position position, Recorded recorded) {
        SourcePosition.Known known(StateView view, PartitionId id) {
            Suspicion suspicion = Suspicion.of(view, new PartitionId(desired.mirror(), id.topicId(), id.partition()));
            long chosen = desired.desired().chosenStarts().getOrDefault(id.partition(), 0L);
            return new SourcePosition.Known(
                    position.lme(),
                    position.lmo(),
                    position.contactMs(),
                    chosen,
                    recorded.mirroredBelowEpoch(),
                    hadFollowedDeletions(view) ? recorded.memory().reversedStart() : position.lmo(),
                    recorded.memory().offsetGaps().afterStop(position.lmo(), recorded.mark()),
                    recorded.memory().continuity().proof(),
                    suspicion != Suspicion.NONE);
        }

        /** Kafka Streams purges continuously, so a mirror of such a topic has rarely followed the last deletion. */
        private boolean hadFollowedDeletions(StateView view) {
            RecordKey key = new RecordKey.ConfigSync(desired.mirror(), desired.topic(), desired.generation());
            boolean ownRetention = view.get(key).orElse(null) instanceof RecordValue.ConfigSync sync
                    && sync.origins().hasOwnRetention();
            return !ownRetention && recorded.memory().heldSinceMs() == 0 && !StreamsTopics.isPurged(desired.topic());
        }
    }

    /**
     * Evaluates one partition. A mirror that is meant to replicate it is a loop, including a mirror from another cluster that receives it
     * from this one over any number of hops. A mirror that is not STOPPED yet must be awaited. Of several stopped mirrors, the latest has
     * the longest common log, because a cluster's generations always increase.
     *
     * @param view of the source's state topic
     * @param partition with the id of the topic, regardless of its mirror
     */
    static SourcePosition judge(StateView view, String ownClusterId, String topic, PartitionId partition) {
        List<String> loop = new ArrayList<>();
        List<Stop> stopped = new ArrayList<>();
        for (String mirror : view.mirrors()) {
            Optional<RecordValue.Mirror> definition = view.mirror(mirror);
            StateView.DesiredTopic desired = view.desiredTopic(mirror, topic).orElse(null);
            if (desired == null
                    || definition.isEmpty()
                    || !ownClusterId.equals(definition.get().sourceClusterId())) {
                continue;
            }
            if (desired.state() != Desired.STOPPED) {
                loop.add(mirror);
                continue;
            }
            Optional<Recorded> recorded =
                    view.partition(new PartitionId(mirror, partition.topicId(), partition.partition()));
            if (recorded.isPresent() && recorded.get().state() != StateName.STOPPED) {
                return new SourcePosition.ReverseNotStopped(
                        mirror, recorded.get().state().name());
            }
            recorded.map(Recorded::position)
                    .filter(position -> isOf(position, ownClusterId))
                    .ifPresent(position -> stopped.add(new Stop(desired, position, recorded.orElseThrow())));
        }
        if (loop.isEmpty()) {
            Upstream.chains(view, topic, partition.topicId()).stream()
                    .map(chain -> Upstream.ring(chain, ownClusterId))
                    .filter(ring -> !ring.isEmpty())
                    .findFirst()
                    .ifPresent(loop::addAll);
        }
        if (!loop.isEmpty()) {
            return new SourcePosition.Loop(loop);
        }
        return stopped.stream()
                .max(Comparator.comparingLong(stop -> stop.desired().generation()))
                .<SourcePosition>map(stop -> stop.known(view, partition))
                .orElseGet(SourcePosition.Absent::new);
    }

    /** Evidence that the source has recorded since it stopped mirroring a partition from this cluster. */
    record StopEvidence(Position position, TombstoneHistory tombstones) {}

    /** Returns the evidence of the latest stop; empty if the source has never mirrored the partition from this cluster. */
    static Optional<StopEvidence> evidence(StateView view, String ownClusterId, String topic, PartitionId partition) {
        return view.desiredByMirrors(topic).stream()
                .filter(desired -> desired.state() == Desired.STOPPED)
                .sorted(Comparator.comparingLong(StateView.DesiredTopic::generation)
                        .reversed())
                .flatMap(desired -> view
                        .partition(new PartitionId(desired.mirror(), partition.topicId(), partition.partition()))
                        .map(Recorded::position)
                        .filter(position -> isOf(position, ownClusterId))
                        .map(position -> new StopEvidence(position, TombstoneHistory.afterStop(view, desired)))
                        .stream())
                .findFirst();
    }

    private static boolean isOf(@Nullable Position stop, String clusterId) {
        return stop != null && stop.isKnown() && stop.sourceClusterId().equals(clusterId);
    }
}
