// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.bridge.wire.TopicIdPartition;
import io.kmirrord.daemon.datapath.replication.LimitedTopics;
import io.kmirrord.daemon.datapath.replication.MirrorCopies;
import io.kmirrord.daemon.source.SourceView;
import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.statemachine.Event;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.decision.Failure;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Owns the actors of its partitions. Its state is confined to its queue; methods post and are thread-safe. */
final class EngineShard implements AutoCloseable {
    private static final Duration LOG_STARTS = Duration.ofSeconds(5);
    private static final Duration SOURCE_ENDS = Duration.ofSeconds(5);
    private static final Duration POLL = Duration.ofSeconds(1);

    private final EventQueue queue;
    private final EngineParts parts;
    private final Effects effects;
    private final CompactedTopics compacted;
    private final LimitedTopics limited;
    private final RepeatedCauses causes = new RepeatedCauses();
    private final SplittableRandom random = new SplittableRandom();
    private final Map<PartitionId, PartitionActor> actors = new HashMap<>();
    private final Map<String, MirrorCopies> copies = new HashMap<>();
    private final Map<String, UnfetchedEnds> ends = new HashMap<>();

    /** The topics in a drill, by mirror. */
    private final Map<String, Set<String>> drills = new HashMap<>();

    /** Topics that must not be replicated into, by mirror. */
    private final Map<String, Map<String, Failure>> blocked = new HashMap<>();
    /** See {@link WaitingSettings}, by mirror. */
    private final Map<String, Map<String, Long>> waiting = new HashMap<>();

    EngineShard(
            EventQueue queue, EngineParts parts, Effects effects, CompactedTopics compacted, LimitedTopics limited) {
        this.limited = limited;
        this.compacted = compacted;
        this.queue = queue;
        this.parts = parts;
        this.effects = effects;
        queue.repeat(this::followLogStarts, LOG_STARTS);
        queue.repeat(this::observeEnds, SOURCE_ENDS);
        queue.repeat(() -> copies.values().forEach(MirrorCopies::poll), POLL);
    }

    private void observeEnds() {
        Map<String, List<PartitionActor>> byMirror = actors.values().stream()
                .filter(this::isUnfetched)
                .collect(Collectors.groupingBy(actor -> actor.partition().id().mirror()));
        ends.forEach((mirror, reader) -> reader.poll(byMirror.getOrDefault(mirror, List.of()), this::isUnfetched));
    }

    private boolean isUnfetched(PartitionActor actor) {
        return UnfetchedEnds.concerns(
                actor, drills.getOrDefault(actor.partition().id().mirror(), Set.of()));
    }

    private void followLogStarts() {
        actors.forEach((id, actor) -> actor.followLogStart(() -> waiting.getOrDefault(id.mirror(), Map.of())
                .getOrDefault(actor.partition().topic(), 0L)));
    }

    /**
     * Handles a gained leadership, and creates the partition's actor if it has none.
     *
     * @param mirror null if its settings are unusable: the actor can then stop, but never replicates
     */
    void gained(
            MirrorPartition partition, @Nullable MirrorRuntime mirror, SourceView view, Event.LeadershipGained event) {
        queue.post(() -> {
            MirrorCopies shared = mirror == null ? null : copies(mirror, view);
            PartitionActor actor = actors.computeIfAbsent(
                    partition.id(),
                    id -> new PartitionActor(
                            queue,
                            partition,
                            shared,
                            effects,
                            parts.metrics(),
                            causes,
                            parts.observer(),
                            parts.nowMs(),
                            random));
            actor.handle(event);
            if (view.answers()) {
                actor.sourceAnswers();
            }
        });
    }

    private MirrorCopies copies(MirrorRuntime mirror, SourceView view) {
        return copies.computeIfAbsent(mirror.name(), name -> {
            MirrorCopies made = new MirrorCopies(
                    queue, mirror.copy(parts, topic -> compacted.mayBeCompacted(name, topic), limited));
            ends.put(name, new UnfetchedEnds(queue, mirror));
            made.view(view);
            made.blocked(blocked.getOrDefault(name, Map.of()));
            return made;
        });
    }

    /** Passes a new desired state or new settings to a partition that has an actor. */
    void desired(PartitionId id, Event.DesiredStateChanged event) {
        queue.post(() -> {
            PartitionActor actor = actors.get(id);
            if (actor != null) {
                actor.handle(event);
            }
        });
    }

    /** An actor that kept its state would act on its retry timer, beside its successor. */
    private static void retire(PartitionActor actor) {
        actor.handle(new Event.LeadershipLost());
        actor.close();
    }

    /** Handles lost leaderships. */
    void lost(Collection<TopicIdPartition> partitions) {
        queue.post(() -> List.copyOf(actors.values()).stream()
                .filter(actor -> partitions.contains(actor.partition().bridgeId()))
                .forEach(actor -> {
                    retire(actor);
                    actors.remove(actor.partition().id());
                }));
    }

    /**
     * Stops all work for a mirror that was deleted or whose source has changed.
     *
     * @return completes on the queue once the work has stopped and updates no more metrics; never if the queue is closed
     */
    CompletableFuture<Void> drop(String mirror) {
        CompletableFuture<Void> dropped = new CompletableFuture<>();
        queue.post(() -> {
            actors.values().removeIf(actor -> {
                boolean mine = actor.partition().id().mirror().equals(mirror);
                if (mine) {
                    retire(actor);
                }
                return mine;
            });
            ends.remove(mirror);
            MirrorCopies shared = copies.remove(mirror);
            if (shared != null) {
                shared.close();
            }
            dropped.complete(null);
        });
        return dropped;
    }

    /** Applies a newer view of a mirror's source. */
    void view(String mirror, SourceView view) {
        queue.post(() -> {
            MirrorCopies shared = copies.get(mirror);
            if (shared != null) {
                shared.view(view);
            }
            if (view.answers()) {
                actors.values().stream()
                        .filter(actor -> actor.partition().id().mirror().equals(mirror))
                        .forEach(PartitionActor::sourceAnswers);
            }
        });
    }

    /**
     * Applies the latest results of a mirror's config sync, and its topics in a drill.
     *
     * @param topics that must not be replicated into, and why
     * @param settings of topics, see {@link WaitingSettings}
     */
    void syncChanged(String mirror, Map<String, Failure> topics, Map<String, Long> settings, Set<String> drilled) {
        queue.post(() -> {
            waiting.put(mirror, settings);
            drills.compute(mirror, (name, before) -> drilled.isEmpty() ? null : drilled);
            blocked.put(mirror, topics);
            MirrorCopies shared = copies.get(mirror);
            if (shared != null) {
                shared.blocked(topics);
            }
        });
    }

    /** Requests the current high watermarks. The future never fails, and never completes when the queue is closed. */
    CompletableFuture<Void> refreshHighWatermarks() {
        CompletableFuture<Void> refreshed = new CompletableFuture<>();
        queue.post(() -> queue.then(
                CompletableFuture.allOf(copies.values().stream()
                        .map(MirrorCopies::refreshHighWatermarks)
                        .toArray(CompletableFuture<?>[]::new)),
                (done, problem) -> refreshed.complete(null)));
        return refreshed;
    }

    /** Returns the status of this shard's actors for some topics; never completes when the queue is closed. */
    CompletableFuture<List<ActorStatus>> statuses(Predicate<UUID> topics) {
        CompletableFuture<List<ActorStatus>> statuses = new CompletableFuture<>();
        queue.post(() -> statuses.complete(actors.values().stream()
                .filter(actor -> topics.test(actor.partition().id().topicId()))
                .map(PartitionActor::status)
                .toList()));
        return statuses;
    }

    /** Stops replication. Appends in flight are left to the bridge. */
    @Override
    public void close() {
        queue.post(() -> {
            actors.values().forEach(PartitionActor::close);
            copies.values().forEach(MirrorCopies::close);
        });
        queue.close();
    }
}
