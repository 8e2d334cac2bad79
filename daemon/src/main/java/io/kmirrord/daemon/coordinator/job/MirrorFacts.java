// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.job;

import io.kmirrord.daemon.coordinator.sync.SyncReports;
import io.kmirrord.model.settings.Names;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Releases;
import io.kmirrord.model.view.StateView;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.decision.FailureCode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * State of a mirror, copied out of the view of the state topic. Immutable.
 *
 * @param own newest desired state by topic
 * @param withState ids of own topics of which any partition ever had a state
 * @param elsewhere why a topic is unavailable, by name: another mirror has not stopped it
 * @param starts open requests to start topics, or to preview a start
 * @param deletedAtSource by topic id, how many partitions are FAILED in the current generation because the source no longer has the topic
 * @param reports on topics that discovery skipped
 * @param upgraded see {@link Releases#isUpgraded}
 */
public record MirrorFacts(
        String mirror,
        RecordValue.Mirror definition,
        int revision,
        long highestGeneration,
        Map<String, DesiredTopic> own,
        Set<UUID> withState,
        Map<String, String> elsewhere,
        Map<RecordKey.Request, DaemonRequest.TopicStart> starts,
        Map<UUID, Integer> deletedAtSource,
        Map<RecordKey.SyncReport, RecordValue.SyncReport> reports,
        boolean upgraded) {

    public MirrorFacts {
        own = Map.copyOf(own);
        withState = Set.copyOf(withState);
        elsewhere = Map.copyOf(elsewhere);
        starts = Map.copyOf(starts);
        deletedAtSource = Map.copyOf(deletedAtSource);
        reports = Map.copyOf(reports);
    }

    /** Reads a view, on its thread; empty if the mirror does not exist. */
    public static Optional<MirrorFacts> read(StateView view, String mirror, long nowMs) {
        return read(view, mirror, view.mirror(mirror), nowMs);
    }

    /** Like the other overload, but with a definition that need not be stored. */
    static Optional<MirrorFacts> read(StateView view, String mirror, Optional<RecordValue.Mirror> defined, long nowMs) {
        return defined.map(definition -> {
            Set<UUID> withState = new HashSet<>();
            Map<UUID, Integer> deleted = new HashMap<>();
            Map<String, DesiredTopic> own = view.topics(mirror);
            Map<UUID, Long> generations = new HashMap<>();
            own.values().forEach(desired -> {
                if (desired.topicId() != null) {
                    generations.put(desired.topicId(), desired.generation());
                }
            });
            for (PartitionId id : view.partitions()) {
                Optional<Recorded> state = view.partition(id);
                if (id.mirror().equals(mirror)) {
                    state.ifPresent(recorded -> {
                        withState.add(id.topicId());
                        if (isDeletedAtSource(recorded, generations.get(id.topicId()))) {
                            deleted.merge(id.topicId(), 1, Integer::sum);
                        }
                    });
                }
            }
            Map<RecordKey.Request, DaemonRequest.TopicStart> starts = new HashMap<>();
            view.openRequests(mirror, nowMs).forEach((key, request) -> {
                if (request instanceof DaemonRequest.TopicStart requested) {
                    starts.put(key, requested);
                }
            });
            return new MirrorFacts(
                    mirror,
                    definition,
                    view.revision(mirror),
                    view.highestGeneration(mirror),
                    own,
                    withState,
                    elsewhere(view, mirror),
                    starts,
                    deleted,
                    SyncReports.of(view, mirror, SyncReports.TOPICS),
                    Releases.isUpgraded(view, nowMs));
        });
    }

    /** Returns these facts with one open request, which need not be stored. */
    public MirrorFacts withOnly(RecordKey.Request key, DaemonRequest.StartPreview preview) {
        return new MirrorFacts(
                mirror,
                definition,
                revision,
                highestGeneration,
                own,
                withState,
                elsewhere,
                Map.of(key, preview),
                deletedAtSource,
                reports,
                upgraded);
    }

    /**
     * Returns these facts without the stopped topics whose name the source has given to another topic, which is new to the mirror.
     * A mirror that {@link #isOver} keeps them, or it could look like one that waits for its first topic.
     */
    public MirrorFacts withoutReplaced(SourceTopics source) {
        if (isOver()) {
            return this;
        }
        return without(topic -> topic.state() == Desired.STOPPED && source.hasReplaced(topic));
    }

    /** Returns these facts without some of the mirror's topics. */
    public MirrorFacts without(Predicate<DesiredTopic> removed) {
        Map<String, DesiredTopic> present = new HashMap<>(own);
        present.values().removeIf(removed);
        return new MirrorFacts(
                mirror,
                definition,
                revision,
                highestGeneration,
                present,
                withState,
                elsewhere,
                starts,
                deletedAtSource,
                reports,
                upgraded);
    }

    /** Returns whether the mirror had topics and all of them are stopped, so that the next start resets its patterns. */
    public boolean isOver() {
        return !own.isEmpty()
                && own.values().stream().allMatch(topic -> topic.desired().state() == Desired.STOPPED);
    }

    private static boolean isDeletedAtSource(Recorded state, @Nullable Long generation) {
        return generation != null
                && state.id().generation() == generation
                && state.state() == StateName.FAILED
                && state.failure() != null
                && state.failure().code() == FailureCode.SOURCE_TOPIC_DELETED;
    }

    /** Reads why topics are unavailable to a mirror, by name, on the view's thread. */
    public static Map<String, String> elsewhere(StateView view, String mirror) {
        Map<String, Map<UUID, String>> unstopped = new HashMap<>();
        for (PartitionId id : view.partitions()) {
            if (!id.mirror().equals(mirror)) {
                view.partition(id)
                        .filter(state -> state.state() != StateName.STOPPED)
                        .ifPresent(state -> unstopped
                                .computeIfAbsent(id.mirror(), name -> new HashMap<>())
                                .put(id.topicId(), "partition " + id.partition() + " is " + state.state()));
            }
        }
        // With prefixes, two mirrors can claim one source topic under different names.
        Map<UUID, String> ownNames = new HashMap<>();
        view.topics(mirror).forEach((topic, desired) -> {
            if (desired.topicId() != null) {
                ownNames.put(desired.topicId(), topic);
            }
        });
        Map<String, String> taken = new TreeMap<>();
        for (String other : view.mirrors()) {
            if (other.equals(mirror)) {
                continue;
            }
            Map<UUID, String> open = unstopped.getOrDefault(other, Map.of());
            view.topics(other).forEach((topic, desired) -> {
                String state = desired.topicId() == null ? null : open.get(desired.topicId());
                if (desired.state() != Desired.STOPPED) {
                    String why = "it belongs to mirror '" + other + "', desired state " + desired.state();
                    taken.put(topic, why);
                    String ownName = desired.topicId() == null ? null : ownNames.get(desired.topicId());
                    if (ownName != null) {
                        taken.putIfAbsent(ownName, why + ", as '" + topic + "'");
                    }
                } else if (state != null) {
                    taken.put(topic, "mirror '" + other + "' has not stopped it yet: " + state);
                }
            });
        }
        return taken;
    }

    /** Returns whether a topic belongs to the mirror only as the recovered topic of another, so that it must never block a move. */
    public boolean isFollower(String topic) {
        return !definition.includes().contains(topic)
                && Names.ofRecovered(topic).filter(own::containsKey).isPresent();
    }
}
