// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verify;

import io.kmirrord.cli.base.cluster.DestinationTopic;
import io.kmirrord.cli.base.facts.Heartbeats;
import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.facts.Reason;
import io.kmirrord.cli.base.plan.Patterns;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.verify.VerifyPass;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateView;
import io.kmirrord.model.view.Suspicion;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Progress of the comparisons of a mirror's partitions with the source. Immutable.
 *
 * @param recorded by partition
 * @param requests that are pending
 * @param scheduled whether the mirror has a {@code verify.interval}
 * @param suspects the partitions that the daemons verify without a request
 */
public record Verifications(
        MirrorSnapshot facts,
        Map<PartitionId, RecordValue.Verification> recorded,
        List<DaemonRequest.VerifyRequest> requests,
        boolean scheduled,
        Set<PartitionId> suspects) {
    /**
     * Reads the verifications from the view.
     *
     * @throws io.kmirrord.cli.base.io.CliException UNKNOWN_MIRROR
     */
    public static Verifications of(StateView view, String mirror, long nowMs) {
        return new Verifications(
                MirrorSnapshot.of(view, mirror),
                view.verifications(mirror),
                view.openRequests(mirror, nowMs).values().stream()
                        .filter(DaemonRequest.VerifyRequest.class::isInstance)
                        .map(DaemonRequest.VerifyRequest.class::cast)
                        .toList(),
                view.mirror(mirror)
                        .flatMap(definition -> MirrorSettings.usable(definition.config()))
                        .filter(settings -> settings.verify().intervalMs() > 0)
                        .isPresent(),
                view.partitions().stream()
                        .filter(id -> id.mirror().equals(mirror) && Suspicion.isVerifiedAutomatically(view, id))
                        .collect(Collectors.toUnmodifiableSet()));
    }

    /** Returns when the newest pending request for a topic was made, 0 if there is none. */
    public long requestedMs(String topic) {
        return requests.stream()
                .filter(request -> Patterns.ofRecord(request.topics())
                        .filter(patterns -> patterns.isEmpty() || patterns.matches(topic))
                        .isPresent())
                .mapToLong(DaemonRequest.VerifyRequest::atMs)
                .max()
                .orElse(0);
    }

    /**
     * Returns every partition of the topics that follow the source, or should.
     *
     * @param patterns which topics; empty: all
     * @param sinceMs by topic: older comparisons do not count
     * @param here the topics on the destination
     */
    public List<VerifiedPartition> partitions(
            TopicPatterns patterns,
            ToLongFunction<String> sinceMs,
            Map<String, DestinationTopic> here,
            Heartbeats heartbeats) {
        var partitions = new ArrayList<VerifiedPartition>();
        MirrorSnapshot existing = facts.within(here);
        for (var topic : facts.topics().values()) {
            if (topic.state() == Desired.STOPPED || (!patterns.isEmpty() && !patterns.matches(topic.topic()))) {
                continue;
            }
            var states = existing.statesOf(topic.topicId());
            var found = here.get(topic.topic());
            // A topic that cannot be described has the partitions that are recorded, and at least one.
            var count =
                    Math.max(found == null ? 1 : found.leaders().size(), states.isEmpty() ? 1 : states.lastKey() + 1);
            for (var partition = 0; partition < count; partition++) {
                var state = states.get(partition);
                var pass = pass(topic, partition, state, sinceMs.applyAsLong(topic.topic()));
                boolean ended = pass != null && pass.endedMs() > 0;
                boolean idle = !ended && !isWanted(topic, partition, pass, sinceMs.applyAsLong(topic.topic()));
                String blocker = ended ? "" : Reason.ofPartition(topic, partition, state, found, heartbeats);
                partitions.add(new VerifiedPartition(
                        topic.topic(),
                        partition,
                        pass,
                        idle && blocker.isEmpty()
                                ? "no verification is running; start one with `mirrorctl verify " + facts.mirror() + "`"
                                : blocker,
                        idle || (state != null && state.state() == StateName.FAILED)));
            }
        }
        return partitions;
    }

    /** Returns whether a daemon will start or continue a pass. One that was cancelled or has expired remains recorded as running. */
    private boolean isWanted(StateView.DesiredTopic topic, int partition, @Nullable VerifyPass pass, long sinceMs) {
        boolean requested =
                pass == null ? sinceMs > 0 : pass.sinceMs() <= Math.max(sinceMs, requestedMs(topic.topic()));
        return requested
                || scheduled
                || (topic.topicId() != null
                        && suspects.contains(new PartitionId(facts.mirror(), topic.topicId(), partition)));
    }

    /** Returns the last completed pass, unless the running pass has already found more. */
    private @Nullable VerifyPass pass(
            StateView.DesiredTopic topic, int partition, @Nullable Recorded state, long sinceMs) {
        var found = topic.topicId() == null
                ? null
                : recorded.get(new PartitionId(facts.mirror(), topic.topicId(), partition));
        if (found == null || state == null) {
            return null;
        }
        VerifyPass best = null;
        for (var pass : found.passes()) {
            var counts = pass.generation() == state.id().generation() && pass.sinceMs() >= sinceMs;
            if (counts && (best == null || pass.differing() > best.differing())) {
                best = pass;
            }
        }
        return best;
    }
}
