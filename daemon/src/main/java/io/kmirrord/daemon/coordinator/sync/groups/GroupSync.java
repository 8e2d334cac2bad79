// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import io.kmirrord.bridge.wire.MarkerQuery;
import io.kmirrord.daemon.coordinator.sync.MirrorState;
import io.kmirrord.daemon.coordinator.sync.ReportWriter;
import io.kmirrord.daemon.coordinator.sync.Rounds;
import io.kmirrord.daemon.coordinator.sync.configs.ClusterConfigs;
import io.kmirrord.daemon.coordinator.sync.configs.GroupConfigSync;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.assessment.SyncReason;
import io.kmirrord.model.settings.GroupSettings;
import io.kmirrord.model.settings.Printable;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView.DesiredTopic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidPidMappingException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Syncs the offsets of one type of groups of one mirror's source, in rounds, for as long as this daemon coordinates the mirror. One round
 * at a time: read the state topic to its end, read both sides, decide, commit, record. Changes are made only while the mirror's
 * transactional id is held, and are based on data read since it was taken. While nothing changes, nothing is written and the id is not
 * taken. Confined to its rounds, one at a time, except for {@link #status} and {@link #close}; blocks.
 */
public final class GroupSync implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GroupSync.class);

    private final Parts parts;
    private final GroupMemory memory = new GroupMemory();
    private final OffsetOrigins origins = new OffsetOrigins();
    private final LocalGroups locals = new LocalGroups();
    private final OffsetSnapshots snapshots;
    private final GroupsAtGap atGap;
    private final OffsetRefresh refresh;
    private final GroupConfigSync configs;
    private final StreamsCheck streams;
    private final ConnectSinks sinks = new ConnectSinks();
    private final Rounds rounds;
    private final ReportWriter reports;
    /** Topics of this round that were deleted on the destination and recreated externally. */
    private Set<String> replaced = Set.of();

    /** Topics of this round whose progress cannot be recorded. */
    private List<Skipped> unrecorded = List.of();

    /** The partitions of the planned move that this round is for. */
    private Set<TopicPartition> moved = Set.of();

    private GroupFacts lastFacts = GroupFacts.NONE;

    private volatile Status status = new Status(0, -1);

    /**
     * Collaborators.
     *
     * @param source supplies the mirror's current source; may block
     * @param topicIds requests topic ids from the destination; nonexistent topics are omitted
     * @param onlyMarkers requests whether ranges of the destination's logs hold only transaction markers
     * @param configs of the destination's topics
     * @param commits closed when this ends
     */
    public record Parts(
            MirrorState state,
            Supplier<? extends ClusterGroups> source,
            ClusterGroups destination,
            Function<Set<String>, Map<String, UUID>> topicIds,
            Function<Map<TopicPartition, MarkerQuery.Range>, Map<TopicPartition, Boolean>> onlyMarkers,
            ClusterConfigs configs,
            GroupCommits commits,
            GroupType type) {

        GroupFacts facts() {
            return state.read(view -> GroupFacts.read(view, state.mirror(), type))
                    .orElse(GroupFacts.NONE);
        }
    }

    /**
     * Progress so far. Immutable.
     *
     * @param committed offsets
     * @param lastMs since when the offsets on the destination are known to be synced, wall clock: the end of the last successful round,
     *     or the time of the snapshot that it committed if newer offsets are held back; -1 before the first
     */
    public record Status(long committed, long lastMs) {
        /** Combines two statuses, keeping the older time of the last round. */
        public Status and(Status other) {
            return new Status(committed + other.committed, Math.min(lastMs, other.lastMs));
        }
    }

    /**
     * The result of a round.
     *
     * @param round null if there was nothing to sync
     */
    private record Ended(
            GroupFacts facts, @Nullable GroupRound round, GroupPlan plan, Map<String, CommitRefusal> refused) {}

    public GroupSync(Parts parts) {
        this.parts = parts;
        this.snapshots = new OffsetSnapshots(parts);
        this.atGap = new GroupsAtGap(parts);
        this.refresh = new OffsetRefresh(parts, origins);
        this.configs =
                new GroupConfigSync(parts.state().mirror(), parts.destination().configs());
        this.streams = new StreamsCheck(parts);
        this.reports = new ReportWriter(parts.state(), parts.type().subject());
        this.rounds = new Rounds(
                "mirror " + parts.state().mirror() + ": offsets of "
                        + parts.type().subject(),
                this::round,
                reports::failed);
    }

    public Rounds rounds() {
        return rounds;
    }

    /**
     * Runs a round in which the offsets of a planned move's partitions wait for no other partition. Thread-safe.
     *
     * @param closed whether a switchover has closed the partitions on the source, so that clients may be moving
     * @return the skipped items
     * @throws NoAnswerException if the round fails
     */
    public List<Skipped> forMove(Set<TopicPartition> partitions, boolean closed) {
        synchronized (rounds) {
            moved = Set.copyOf(partitions);
            if (closed) {
                moved.forEach(partition ->
                        locals.switching(partition.topic(), parts.state().nowMs()));
            }
            try {
                return rounds.now();
            } finally {
                moved = Set.of();
            }
        }
    }

    /** Releases the transactional id. Thread-safe; blocks. */
    @Override
    public void close() {
        parts.commits().close();
    }

    /** Returns the latest status. Thread-safe. */
    public Status status() {
        return status;
    }

    private List<Skipped> round() {
        GroupRound seen = null;
        replaced = Set.of();
        unrecorded = List.of();
        try {
            Ended done = attemptOrRenew();
            seen = done.round();
            return ended(done);
        } finally {
            atGap.run(lastFacts);
            refresh.run(seen);
        }
    }

    /**
     * Kafka forgets an idle transactional id, and every stop fences it; only the next commit finds out, however much later. The second
     * attempt starts without the id, like a new round, so it takes the id only if there is still something to change.
     */
    private Ended attemptOrRenew() {
        try {
            return attempt(true);
        } catch (NoAnswerException e) {
            if (e.reason() instanceof InvalidPidMappingException || e.reason() instanceof ProducerFencedException) {
                return attempt(true);
            }
            throw e;
        }
    }

    private List<Skipped> ended(Ended done) {
        GroupSettings settings = done.facts().settings();
        if (settings != null) {
            rounds.interval(Duration.ofMillis(settings.intervalMs()));
        }
        if (done.round() != null) {
            memory.remember(done.round(), done.plan(), done.refused());
        }
        long offsets = done.plan().commits().entrySet().stream()
                .filter(entry -> !done.refused().containsKey(entry.getKey()))
                .mapToLong(entry -> entry.getValue().size())
                .sum();
        List<Skipped> skipped = new ArrayList<>(done.plan().skipped());
        skipped.addAll(vanished(done.facts()).report());
        skipped.addAll(unrecorded);
        done.refused()
                .forEach((group, why) -> skipped.add(new Skipped(
                        "group",
                        GroupPlanner.shown(group),
                        why.hasMembers() ? SyncReason.GROUP_ACTIVE.name() : SyncReason.REFUSED.name(),
                        why.text())));
        GroupRound round = done.round();
        if (round != null && settings != null) {
            skipped.addAll(beyondOffsets(round, settings));
        }
        long nowMs = parts.state().nowMs();
        long asOfMs =
                done.plan().asOfMs() < 0 ? nowMs : Math.min(nowMs, done.plan().asOfMs());
        rounds.trailing(Duration.ofMillis(nowMs - asOfMs));
        status = new Status(status.committed() + offsets, asOfMs);
        reports.skipped(done.facts().reports(), skipped);
        return skipped;
    }

    /** Syncs and checks the other things that the groups of a round depend on. */
    private List<Skipped> beyondOffsets(GroupRound round, GroupSettings settings) {
        List<Skipped> skipped = new ArrayList<>(streams.run(round));
        skipped.addAll(sinks.run(round, parts.state().nowMs()));
        Set<String> configured = settings.configs() ? round.configured() : Set.of();
        if (!configured.isEmpty()) {
            skipped.addAll(configs.run(
                    parts.source().get().configs(),
                    configured,
                    round.facts().delay(),
                    parts.state().nowMs()));
        }
        return skipped;
    }

    /** @param mayBegin the id may be taken over, after which everything is read again */
    private Ended attempt(boolean mayBegin) {
        boolean held = parts.commits().holds();
        GroupFacts facts = parts.facts().without(replaced);
        lastFacts = facts;
        if (!facts.mirrors()) {
            return new Ended(facts, null, GroupPlan.NOTHING, Map.of());
        }
        ClusterGroups source = parts.source().get();
        long readMs = parts.state().nowMs();
        GroupRound round = read(facts, source);
        GroupPlan plan = plan(round, source, snapshots.take(round, source, readMs, moved));
        if (findsReplaced(plan)) {
            return attempt(mayBegin);
        }
        if (plan.commits().isEmpty()
                && plan.removals().isEmpty()
                && progress(round, plan, Map.of()).isEmpty()) {
            return new Ended(facts, round, plan, Map.of());
        }
        // Only a commit proves that the id is held; without one, it is taken again. A removal always gets this second
        // reading.
        if (mayBegin && (!held || plan.commits().isEmpty() || !plan.removals().isEmpty())) {
            return begin();
        }
        Map<String, CommitRefusal> refused = carryOut(round, plan);
        List<StateRecord> progress = progress(round, plan, refused);
        // If nothing was committed, nothing has proved that the id is held.
        if (!progress.isEmpty()
                && mayBegin
                && refused.keySet().containsAll(plan.commits().keySet())) {
            return begin();
        }
        // Recorded after the commit, under the same holder: a commit decided before the truncation can no longer
        // arrive.
        parts.state().write(progress);
        return new Ended(facts, round, plan, refused);
    }

    /** Returns the groups that were rejected. */
    private Map<String, CommitRefusal> carryOut(GroupRound round, GroupPlan plan) {
        origins.sending(round, plan);
        locals.sending(plan);
        Map<String, CommitRefusal> refused = new HashMap<>(parts.commits().commit(plan.commits()));
        origins.committed(plan.commits(), refused.keySet());
        if (!plan.removals().isEmpty()) {
            Map<String, CommitRefusal> kept = parts.commits().remove(plan.removals());
            origins.removed(plan.removals(), kept.keySet());
            plan.removals().keySet().stream()
                    .filter(group -> !kept.containsKey(group))
                    .forEach(group -> LOG.info(
                            "mirror {}: removed synced offsets of group {} that the source no longer has: {}",
                            parts.state().mirror(),
                            Printable.line(group),
                            round.presentIn(group, plan.removals().getOrDefault(group, Set.of()))));
            kept.forEach(refused::putIfAbsent);
        }
        return refused;
    }

    /** Returns whether a plan would move groups in topics that have replaced the mirror topics, and records those topics. */
    private boolean findsReplaced(GroupPlan plan) {
        Set<String> topics = new HashSet<>();
        plan.commits().values().forEach(offsets -> offsets.keySet().forEach(one -> topics.add(one.topic())));
        plan.removals().values().forEach(partitions -> partitions.forEach(one -> topics.add(one.topic())));
        if (topics.isEmpty()) {
            return false;
        }
        Map<String, UUID> here = parts.topicIds().apply(Set.copyOf(topics));
        MirrorState state = parts.state();
        Map<String, DesiredTopic> mirrored = state.read(view -> view.topics(state.mirror()));
        topics.removeIf(topic -> {
            DesiredTopic desired = mirrored.get(topic);
            return desired != null && Objects.equals(desired.topicId(), here.get(topic));
        });
        boolean found = !topics.isEmpty();
        topics.addAll(replaced);
        replaced = topics;
        return found;
    }

    private Ended begin() {
        parts.commits().begin();
        return attempt(false);
    }

    private GroupRound read(GroupFacts facts, ClusterGroups source) {
        GroupScope scope = new GroupScope(Objects.requireNonNull(facts.settings()));
        ClusterGroups here = parts.destination();
        origins.enter(facts, parts.state().nowMs());
        Set<String> tracked = origins.groups();
        Set<String> synced = new HashSet<>(memory.groups());
        synced.addAll(tracked);
        GroupList there = source.list(scope);
        OffsetsLog log = there.isComplete() && !scope.of(there).isEmpty() ? source.offsetsLog() : OffsetsLog.UNKNOWN;
        GroupOffsets committed = source.offsets(GroupRound.atSource(scope, there, synced));
        GroupList local = here.list(scope);
        GroupOffsets present = here.offsets(GroupRound.wanted(facts, scope, committed, local, tracked));
        return new GroupRound(facts, scope, there, log, committed, local, present);
    }

    private GroupPlan plan(GroupRound round, ClusterGroups source, OffsetSnapshots.Released released) {
        memory.enter(round.facts());
        ClusterGroups here = parts.destination();
        LogStarts starts = here.logStarts(round.settled());
        LogRanges logs = here.logs(round.needed(starts));
        LogStarts kept = new RetainedRecords(parts.configs())
                .at(source, round.passed(logs), parts.state().nowMs());
        GroupPlanner planner = new GroupPlanner();
        locals.observe(round, assignments(round), parts.state().nowMs());
        locals.onBoth(round).forEach((group, topics) -> planner.onBoth(group, topics, parts.type()));
        round.plan(planner, starts, logs, kept, memory, new Advance(released, locals::isLocal));
        new DeletedOffsets(parts.type(), source, here)
                .plan(planner, round, origins.observe(round, parts.type()), vanished(round.facts()));
        return planner.plan(released);
    }

    /** Returns what the members on the destination read, of the groups that the source has too. */
    private Map<String, Set<TopicPartition>> assignments(GroupRound round) {
        Set<String> active = new HashSet<>(round.active());
        active.retainAll(round.followed());
        try {
            return parts.destination().assignments(active);
        } catch (NoAnswerException e) {
            // One unavailable coordinator must not keep the other groups from being synced.
            LOG.debug(
                    "mirror {}: cannot read the members of groups {}",
                    parts.state().mirror(),
                    active,
                    e);
            return active.stream().collect(Collectors.toMap(group -> group, _ -> Set.of()));
        }
    }

    private VanishedOffsets vanished(GroupFacts facts) {
        return new VanishedOffsets(facts, origins, parts.state().nowMs());
    }

    private List<StateRecord> progress(GroupRound round, GroupPlan plan, Map<String, CommitRefusal> refused) {
        GroupRecords progress = new GroupRecords(round, plan, refused, locals);
        List<StateRecord> records = progress.records(
                parts.state().mirror(), parts.type(), origins, parts.state().nowMs());
        unrecorded = progress.oversized();
        return records;
    }
}
