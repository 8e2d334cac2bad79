// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.bridge.wire.TopicIdPartition;
import io.kmirrord.daemon.datapath.replication.LimitedTopics;
import io.kmirrord.daemon.source.SourceAdmin;
import io.kmirrord.daemon.source.SourceListing;
import io.kmirrord.daemon.source.SourceView;
import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.model.view.FormerMirror;
import io.kmirrord.model.view.Hop;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.Releases;
import io.kmirrord.model.view.StatePartitions;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.protocol.WireClient;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.Event;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.SourcePosition;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statetopic.Health;
import io.kmirrord.statetopic.StateTopic;
import io.kmirrord.statetopic.kafka.Threads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one {@link PartitionActor} for each partition that the local broker leads and that has a desired state. Its
 * state is confined to the node queue; {@link StateTopic.Listener} posts there.
 */
public final class Engine implements StateTopic.Listener, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Engine.class);

    /** A status must not wait for a frozen broker. An older high watermark only overstates the lag. */
    private static final long REFRESH_WAIT_MS = 100;

    private static final Duration CHECK_AGAIN = Duration.ofMillis(500);
    /** The interval between checks of the source profile files. */
    private static final Duration PROFILES = Duration.ofSeconds(3);

    private final EngineParts parts;
    private final List<EngineShard> shards = new ArrayList<>();
    private final CompactedTopics compacted = new CompactedTopics();
    private final LimitedTopics limited = new LimitedTopics();
    private final ExecutorService salvaging = Salvage.threads();
    private final ExecutorService rewinding = Salvage.threads();
    private final ExecutorService sampling = Threads.pool("kmirrord-sample", 1);
    private final LeadershipLookup lookup;
    private final MirrorSources sources;
    private final AddedPartitions added;
    private final MarkPolicy marks;
    private final Map<TopicIdPartition, LocalLeadership> led = new HashMap<>();
    private final Map<String, MirrorInfo> mirrors = new HashMap<>();
    /** Partitions with an actor, by the leader epoch that the actor knows. */
    private final Map<MirrorPartition, Integer> acting = new HashMap<>();

    private final Set<MirrorPartition> wanted = new LinkedHashSet<>();
    private boolean reconciling;
    private boolean stopped;

    public Engine(EngineParts parts, List<EventQueue> queues) {
        this.parts = parts;
        added = new AddedPartitions(parts);
        sources = new MirrorSources(parts, this::viewed, this::reconcile);
        BridgeEffects local = new BridgeEffects(parts.bridge());
        marks = new MarkPolicy();
        Effects effects = new Effects(
                local,
                new MarkEffects(parts.bridge(), marks, MarkEffects.PATIENCE),
                new SourceEffects(local, sources::of),
                new ControllerEffects(parts.controller(), local, new FencesInForce(parts.bridge())),
                new StateEffects(parts.topic(), parts.writer()),
                new Salvage(parts.salvages(), parts.salvaged(), local, salvaging, rewinding),
                parts.settling(),
                new DrillEffects(parts.topic(), local, parts.controller(), parts.settling()),
                new LogSampler(local, compacted, sampling));
        queues.forEach(queue -> shards.add(new EngineShard(queue, parts, effects, compacted, limited)));
        lookup = new LeadershipLookup(parts, compacted);
        parts.node()
                .repeat(
                        () -> {
                            var _ = checkProfiles();
                        },
                        PROFILES);
    }

    private EngineShard shardOf(PartitionId id) {
        return shards.get(Math.floorMod(id.hashCode(), shards.size()));
    }

    @Override
    public void changed(StateView view, List<StateRecord> records) {
        Set<String> touched = new HashSet<>();
        Set<String> found = new HashSet<>();
        if (records.isEmpty()) {
            touched.addAll(view.mirrors());
        }
        for (StateRecord record : records) {
            switch (record.key()) {
                case RecordKey.Mirror key -> touched.add(key.mirror());
                case RecordKey.MirrorTopic key -> touched.add(key.mirror());
                case RecordKey.RpoLimit key -> touched.add(key.mirror());
                case RecordKey.JournalStart key -> touched.add(key.mirror());
                case RecordKey.ConfigSync key -> touched.add(key.mirror());
                case RecordKey.Drill key -> found.add(key.mirror());
                case RecordKey.Lineage key -> found.add(key.mirror());
                case RecordKey.Request key
                when RoundRules.announcesMove(record.value())
                        && view.mirror(key.mirror()).isPresent() ->
                    parts.pace().of(key.mirror()).interval().suspend(RoundRules.PLANNED_MOVE);
                default -> {}
            }
        }
        if (records.isEmpty() || records.stream().anyMatch(record -> record.key() instanceof RecordKey.Heartbeat)) {
            marks.upgraded(Releases.isUpgraded(view, parts.nowMs().getAsLong()));
        }
        // Changed desired states count too, because findings about another generation do not apply.
        found.addAll(touched);
        found.forEach(name -> {
            Map<String, Failure> blocked =
                    BlockedTopics.of(view, name, parts.topic().clusterId());
            Map<String, Long> waiting = WaitingSettings.of(view, name);
            compacted.recorded(view, name);
            Set<String> drilled = Set.copyOf(view.drilled(name));
            shards.forEach(shard -> shard.syncChanged(name, blocked, waiting, drilled));
        });
        Map<String, Optional<MirrorInfo>> news = new HashMap<>();
        for (String name : touched) {
            news.put(name, view.mirror(name).map(definition -> MirrorInfo.of(view, name, definition)));
        }
        marks.changed(view, records);
        news.forEach((name, info) -> marks.configure(name, info.map(MirrorInfo::settings)));
        if (!news.isEmpty()) {
            parts.node().post(() -> mirrors(news));
        }
    }

    @Override
    public void health(Health health) {
        if (health.state() == Health.State.LOST) {
            LOG.error("the state topic is lost; the daemon has stopped all work: {}", health.text());
            parts.node().post(this::stopActing);
        }
    }

    /** Stops all actors, because the recorded state cannot be trusted any more. Call it on the node queue. */
    public void stopActing() {
        stopped = true;
        wanted.clear();
        shards.forEach(shard -> shard.lost(Set.copyOf(led.keySet())));
        acting.clear();
    }

    private void mirrors(Map<String, Optional<MirrorInfo>> news) {
        news.forEach((name, info) -> {
            MirrorInfo before = mirrors.get(name);
            if (before != null) {
                forgetTopics(
                        before, info.map(MirrorInfo::topics).orElse(Map.of()).keySet());
            }
            if (info.isEmpty()) {
                mirrors.remove(name);
                parts.pace().of(name).limit(0);
                // Runs after the mirror's last replication has stopped, because a later event would recreate its
                // counters.
                var _ = end(name).thenRun(() -> parts.metrics().forget(name));
                return;
            }
            MirrorInfo now = info.get();
            parts.pace().of(name).limit(now.fetchBytesPerSecond());
            parts.pace().of(name).interval().set(now.fetchIntervalMs());
            if (before != null && now.beginsAnewAfter(before)) {
                LOG.info("mirror {}: other settings", name);
                var _ = end(name);
            } else if (listensElsewhere(now)) {
                LOG.info(
                        "mirror {}: its source is cluster {}; responses of other clusters are ignored",
                        name,
                        now.sourceClusterId());
                var _ = end(name);
            }
            mirrors.put(name, now);
            if (!sources.isKnown(name)) {
                sources.connect(now);
            }
            MirrorRuntime runtime = sources.runtime(name);
            if (runtime != null && before != null && now.resumesAfter(before)) {
                runtime.retryAuthentication();
            }
            desired(now, before);
        });
        reconcile();
    }

    /** A topic that this broker leads can still have an actor. */
    private void forgetTopics(MirrorInfo before, Set<String> remaining) {
        if (remaining.containsAll(before.topics().keySet())) {
            return;
        }
        Set<String> gone = new HashSet<>(before.topics().keySet());
        gone.removeAll(remaining);
        led.values().forEach(leadership -> gone.remove(leadership.topic()));
        compacted.forget(gone);
        MirrorRuntime runtime = sources.runtime(before.name());
        if (runtime != null) {
            runtime.forget(gone);
        }
    }

    /** The first cluster that responded to this daemon may differ from the one that responded when the mirror was started. */
    private boolean listensElsewhere(MirrorInfo info) {
        MirrorRuntime runtime = sources.runtime(info.name());
        String source = info.sourceClusterId();
        return runtime != null && source != null && runtime.mayKnowAnother(source);
    }

    /** Stops all work for a mirror. Completes when it no longer updates any metric. */
    private CompletableFuture<Void> end(String name) {
        acting.keySet().removeIf(partition -> partition.id().mirror().equals(name));
        wanted.removeIf(partition -> partition.id().mirror().equals(name));
        CompletableFuture<?>[] dropped =
                shards.stream().map(shard -> shard.drop(name)).toArray(CompletableFuture[]::new);
        sources.end(name);
        added.forget(name);
        return CompletableFuture.allOf(dropped);
    }

    /** Reconnects the mirrors whose source profile files have changed. Thread-safe. */
    private CompletableFuture<Void> checkProfiles() {
        return sources.checkProfiles(mirrors::values, info -> {
            LOG.info("mirror {}: its source profile has changed; reconnecting", info.name());
            var _ = end(info.name());
            sources.connect(info);
            desired(info, null);
        });
    }

    private void viewed(String mirror, SourceView view) {
        shards.forEach(shard -> shard.view(mirror, view));
        added.viewed(mirror, view, topic -> leadsFirstPartition(mirror, topic));
    }

    private boolean leadsFirstPartition(String mirror, String topic) {
        MirrorInfo info = mirrors.get(mirror);
        StateView.DesiredTopic desired = info == null ? null : info.topics().get(topic);
        UUID id = desired == null || desired.state() == Desired.STOPPED ? null : desired.topicId();
        return id != null && led.containsKey(new TopicIdPartition(id, 0));
    }

    /** Passes changed desired states to actors, and requests actors for partitions that have none. */
    private void desired(MirrorInfo info, @Nullable MirrorInfo before) {
        for (LocalLeadership leadership : led.values()) {
            StateView.DesiredTopic desired = desiredFor(info, leadership);
            if (desired == null) {
                continue;
            }
            MirrorPartition partition = partition(info.name(), leadership);
            if (!acting.containsKey(partition)) {
                wanted.add(partition);
            } else if (before == null
                    || !desired.equals(before.topics().get(leadership.topic()))
                    || before.limited().contains(leadership.topic())
                            != info.limited().contains(leadership.topic())
                    || before.ownRetention().contains(leadership.topic())
                            != info.ownRetention().contains(leadership.topic())
                    || !java.util.Objects.equals(before.settings(), info.settings())) {
                shardOf(partition.id())
                        .desired(
                                partition.id(),
                                new Event.DesiredStateChanged(
                                        desired.desired(), lookup.settings(info, leadership.topic())));
            }
        }
    }

    private static StateView.@Nullable DesiredTopic desiredFor(MirrorInfo info, LocalLeadership leadership) {
        StateView.DesiredTopic desired = info.topics().get(leadership.topic());
        boolean other = desired != null
                && desired.topicId() != null
                && !desired.topicId().equals(leadership.partition().topicId());
        return other ? null : desired;
    }

    private static MirrorPartition partition(String mirror, LocalLeadership leadership) {
        TopicIdPartition id = leadership.partition();
        return new MirrorPartition(new PartitionId(mirror, id.topicId(), id.partition()), leadership.topic());
    }

    /** Handles leadership changes. To be called on the node queue. */
    public void leaderships(Collection<LocalLeadership> changed) {
        Set<TopicIdPartition> lost = new HashSet<>();
        for (LocalLeadership leadership : changed) {
            if (leadership.isLed()) {
                led.put(leadership.partition(), leadership);
                mirrors.values().stream()
                        .filter(info -> desiredFor(info, leadership) != null)
                        .forEach(info -> wanted.add(partition(info.name(), leadership)));
            } else {
                led.remove(leadership.partition());
                lost.add(leadership.partition());
            }
        }
        if (!lost.isEmpty()) {
            acting.keySet().removeIf(partition -> lost.contains(partition.bridgeId()));
            wanted.removeIf(partition -> lost.contains(partition.bridgeId()));
            shards.forEach(shard -> shard.lost(lost));
        }
        reconcile();
    }

    /**
     * Looks up the recorded states of all partitions that need an actor, in one batch. A partition whose records cannot be read now waits,
     * without delaying the others.
     */
    private void reconcile() {
        if (reconciling || stopped || wanted.isEmpty()) {
            return;
        }
        reconciling = true;
        Set<Integer> unreadable = parts.topic().unreadable();
        Set<MirrorPartition> requested = wanted.stream()
                .filter(partition -> sources.isSettled(partition.id().mirror()))
                .filter(partition ->
                        StatePartitions.withMirror(partition.id()).stream().noneMatch(unreadable::contains))
                .collect(Collectors.toUnmodifiableSet());
        if (requested.isEmpty()) {
            parts.node().schedule(this::reconcileAgain, CHECK_AGAIN);
            return;
        }
        wanted.removeAll(requested);
        parts.node().then(lookup.find(requested), (found, problem) -> {
            if (found == null) {
                LOG.warn("failed to read the recorded state; retrying: {}", String.valueOf(problem));
                wanted.addAll(requested);
                parts.node().schedule(this::reconcileAgain, CHECK_AGAIN);
                return;
            }
            reconciling = false;
            requested.forEach(partition -> begin(partition, found.get(partition)));
            reconcile();
        });
    }

    private void reconcileAgain() {
        reconciling = false;
        reconcile();
    }

    private void begin(MirrorPartition partition, LeadershipLookup.@Nullable Found found) {
        LocalLeadership leadership = led.get(partition.bridgeId());
        MirrorInfo info = mirrors.get(partition.id().mirror());
        if (stopped || leadership == null || info == null || found == null || found.desired() == null) {
            return;
        }
        if (!sources.isSettled(info.name())) {
            // The mirror began to reconnect during the lookup. An actor keeps the runtime that it starts with.
            wanted.add(partition);
            return;
        }
        if (found.ownedByAnother()) {
            LOG.info("{}: skipped, the fence belongs to another mirror", partition);
            return;
        }
        Integer epochBefore = acting.put(partition, leadership.leaderEpoch());
        if (epochBefore != null && epochBefore == leadership.leaderEpoch()) {
            // The desired state changed while it was read for the first time: the leadership is not new, the desired
            // state is.
            shardOf(partition.id())
                    .desired(
                            partition.id(),
                            new Event.DesiredStateChanged(found.desired(), lookup.settings(info, partition.topic())));
            return;
        }
        MirrorRuntime runtime = sources.runtime(info.name());
        if (runtime != null) {
            runtime.follow(List.of(partition.topic()));
        }
        shardOf(partition.id())
                .gained(
                        partition,
                        runtime,
                        runtime == null ? SourceView.NONE : runtime.view(),
                        new Event.LeadershipGained(
                                leadership.leaderEpoch(),
                                found.desired(),
                                lookup.settings(info, partition.topic()),
                                found.recorded(),
                                found.fence()));
    }

    /**
     * Lists all topics of a mirror's source that its principal may describe. Uses the current profile, because the operator may have
     * written the file just before starting a topic. Thread-safe.
     */
    public CompletableFuture<SourceListing> allTopics(String mirror) {
        return checkProfiles().thenCompose(_ -> sources.unlessLost(mirror)).thenCompose(MirrorSource::allTopics);
    }

    /** Fails within a second if a mirror's source is known to be lost. Uses the current profile. Thread-safe. */
    public CompletableFuture<?> unlessLost(String mirror) {
        return checkProfiles()
                .thenCompose(_ -> sources.runtime(mirror) == null
                        ? CompletableFuture.completedFuture(null)
                        : sources.unlessLost(mirror));
    }

    /** Returns the client with which this daemon replicates a mirror. Thread-safe. */
    public CompletableFuture<WireClient> client(String mirror) {
        return sources.of(mirror).thenApply(MirrorSource::client);
    }

    /** As {@link #client}, but fails within a second if the source is known to be lost. Thread-safe. */
    public CompletableFuture<WireClient> clientUnlessLost(String mirror) {
        return sources.unlessLost(mirror).thenApply(MirrorSource::client);
    }

    /** Returns the Admin client of a mirror's source cluster. Thread-safe. */
    public CompletableFuture<SourceAdmin> admin(String mirror) {
        return sources.of(mirror).thenApply(MirrorSource::admin);
    }

    /** Reads the state topic of a mirror's source, with this cluster's id; empty if the source has none. Thread-safe. */
    public <T> CompletableFuture<Optional<T>> sourceState(String mirror, BiFunction<StateView, String, T> question) {
        return sources.of(mirror).thenCompose(source -> source.state(question));
    }

    /** Requests the chains of mirrors through which a mirror's source received its topics. Thread-safe. */
    public CompletableFuture<Map<String, List<Hop>>> upstream(String mirror, Map<String, UUID> topics) {
        return sources.of(mirror).thenCompose(source -> source.upstream(topics));
    }

    /** Reads which of the topics a mirror's source has mirrored from this cluster. Thread-safe. */
    public CompletableFuture<Map<String, FormerMirror>> formerMirrors(String mirror, Map<String, UUID> topics) {
        return sources.of(mirror).thenCompose(source -> source.formerMirrors(topics));
    }

    /** Requests the position up to which a mirror's source has mirrored a partition from this cluster. Thread-safe. */
    public CompletableFuture<SourcePosition> position(PartitionId id, String topic) {
        return sources.of(id.mirror()).thenCompose(source -> source.position(new MirrorPartition(id, topic)));
    }

    public LimitedTopics limited() {
        return limited;
    }

    /** Returns the status of all actors. Thread-safe. */
    public CompletableFuture<List<ActorStatus>> statuses() {
        return CompletableFuture.allOf(
                        shards.stream().map(EngineShard::refreshHighWatermarks).toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, REFRESH_WAIT_MS, TimeUnit.MILLISECONDS)
                .thenCompose(refreshed -> statusesOf(topicId -> true));
    }

    /** Returns the status of the actors for some topics. Thread-safe. */
    public CompletableFuture<List<ActorStatus>> statusesOf(Predicate<UUID> topics) {
        CompletableFuture<List<ActorStatus>> all = CompletableFuture.completedFuture(List.of());
        for (EngineShard shard : shards) {
            all = all.thenCombine(shard.statuses(topics), (some, more) -> {
                List<ActorStatus> sum = new ArrayList<>(some);
                sum.addAll(more);
                return sum;
            });
        }
        return all;
    }

    /** Stops replication and closes the sources. Takes at most 2 s for each shard. */
    @Override
    public void close() {
        parts.node().post(sources::close);
        shards.forEach(EngineShard::close);
        salvaging.shutdownNow();
        sampling.shutdownNow();
        rewinding.shutdownNow();
    }
}
