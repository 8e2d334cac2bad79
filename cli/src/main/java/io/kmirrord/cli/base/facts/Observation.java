// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.facts;

import io.kmirrord.cli.base.cluster.DestinationTopic;
import io.kmirrord.cli.base.io.Durations;
import io.kmirrord.model.assessment.Evidence;
import io.kmirrord.model.assessment.NodeReports;
import io.kmirrord.model.assessment.PartitionEvidence;
import io.kmirrord.model.assessment.Rehearsals;
import io.kmirrord.model.assessment.SourceEnd;
import io.kmirrord.model.verify.VerifyPass;
import io.kmirrord.model.view.BridgeCondition;
import io.kmirrord.model.view.Coordinated;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Rehearsal;
import io.kmirrord.model.view.StateView;
import io.kmirrord.model.view.Suspicion;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statetopic.PartitionProgress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects the evidence about a mirror from what {@code mirrorctl} has read on the destination. Immutable.
 *
 * @param topics of the destination, by name
 * @param minInSync {@code min.insync.replicas} of the topics that have a replica out of sync
 * @param brokers ids of the running brokers
 */
public record Observation(
        MirrorSnapshot facts,
        Map<PartitionId, PartitionProgress> progress,
        Heartbeats heartbeats,
        Map<String, DestinationTopic> topics,
        Map<String, Integer> minInSync,
        Set<Integer> brokers) {

    /** The reason why figures from reports are lower bounds. */
    public static final String NOT_QUERIED = "the source was not queried";

    /** A daemon writes progress of each mirror every 10 s; both times are from its own clock. */
    private static final long REPORTS_MS = 30_000;

    public Observation {
        facts = facts.within(topics);
    }

    /** Returns a copy with another state of the mirror. */
    public Observation with(MirrorSnapshot other) {
        return new Observation(other, progress, heartbeats, topics, minInSync, brokers);
    }

    /** Returns the evidence about the topics with matching names. */
    public Evidence evidence(Predicate<String> wanted) {
        return evidence(wanted, Rehearsal.Fault::lasting);
    }

    /** Returns the evidence for a move or its plan. These predict what happens now, so a new fault of a rehearsal counts, as in {@code check}. */
    public Evidence evidenceForMove(Predicate<String> wanted) {
        return evidence(wanted, fault -> true);
    }

    private Evidence evidence(Predicate<String> wanted, Predicate<Rehearsal.Fault> faults) {
        List<PartitionEvidence> partitions = new ArrayList<>();
        for (StateView.DesiredTopic desired : facts.topics().values()) {
            if (!wanted.test(desired.topic())) {
                continue;
            }
            DestinationTopic topic = topics.get(desired.topic());
            NavigableMap<Integer, Recorded> states = facts.statesOf(desired.topicId());
            int count =
                    Math.max(topic == null ? 0 : topic.leaders().size(), states.isEmpty() ? 0 : states.lastKey() + 1);
            for (int partition = 0; partition < count; partition++) {
                partitions.add(partition(desired, partition, states.get(partition)));
            }
            if (count == 0 && desired.state() != Desired.STOPPED) {
                partitions.add(new PartitionEvidence(
                        desired.topic(),
                        PartitionEvidence.WHOLE_TOPIC,
                        desired.state(),
                        null,
                        SourceEnd.UNKNOWN,
                        PartitionEvidence.Local.withoutReplicas(-1, 0),
                        -1,
                        false));
            }
        }
        return new Evidence(
                        partitions,
                        reports(partitions, faults),
                        coordinator().map(this::coordinated).orElse(null),
                        nodes(),
                        new Evidence.NotListed(NOT_QUERIED))
                .only(wanted)
                .withoutOutdatedItems(name ->
                        !topics.getOrDefault(name, DestinationTopic.HIDDEN).isHidden());
    }

    /** Returns the newest report of a partition, null if there is none. */
    public @Nullable PartitionProgress report(StateView.DesiredTopic desired, int partition) {
        UUID id = desired.topicId();
        return id == null ? null : progress.get(new PartitionId(facts.mirror(), id, partition));
    }

    /**
     * Returns the UTC time since which the source has been unreachable for one of these partitions; null while it responds to any of their
     * daemons.
     */
    public @Nullable String sourceAwaySince(Evidence evidence) {
        if (evidence.sourceResponds() || evidence.partitions().stream().anyMatch(this::isObserved)) {
            return null;
        }
        return evidence.partitions().stream()
                .filter(one -> one.partition() != PartitionEvidence.WHOLE_TOPIC)
                .flatMap(one -> Stream.ofNullable(facts.topics().get(one.topic()))
                        .map(desired -> report(desired, one.partition())))
                .filter(Objects::nonNull)
                .map(PartitionProgress::sourceAwaySinceMs)
                .filter(sinceMs -> sinceMs >= 0)
                .min(Comparator.naturalOrder())
                .map(Durations::utc)
                .orElse(null);
    }

    /** Returns whether a running daemon has just read the source's end offset of a partition that does not fetch. */
    private boolean isObserved(PartitionEvidence partition) {
        PartitionProgress report = reportOf(partition);
        if (report == null
                || partition.sourceUnreachable()
                || (partition.state() != StateName.PAUSED && partition.state() != StateName.FAILED)) {
            return false;
        }
        RecordValue.Heartbeat heartbeat = running(report.confirmation().nodeId());
        return heartbeat != null && heartbeat.atMs() - report.confirmation().atMs() <= REPORTS_MS;
    }

    /** Returns whether the last report shows that a partition has caught up at some time, even if it has stopped since. */
    public boolean hasCaughtUp(PartitionEvidence partition) {
        PartitionProgress report = reportOf(partition);
        return report != null && report.lagMs() >= 0;
    }

    private @Nullable PartitionProgress reportOf(PartitionEvidence partition) {
        StateView.DesiredTopic desired = facts.topics().get(partition.topic());
        return desired == null || partition.partition() < 0 ? null : report(desired, partition.partition());
    }

    private PartitionEvidence partition(StateView.DesiredTopic desired, int partition, @Nullable Recorded state) {
        DestinationTopic topic = topics.get(desired.topic());
        int leader = topic == null || partition >= topic.leaders().size()
                ? DestinationTopic.NO_LEADER
                : topic.leaders().get(partition);
        DestinationTopic.Replicas replicas =
                topic == null || partition >= topic.replicas().size()
                        ? new DestinationTopic.Replicas(-1, -1)
                        : topic.replicas().get(partition);
        PartitionProgress report = report(desired, partition);
        boolean following = state != null && state.state() == StateName.MIRRORING;
        // The last report with the source's offsets can outlast the stop, and its lag keeps growing.
        boolean stopped = desired.state() == Desired.STOPPED && state != null && state.state() == StateName.STOPPED;
        boolean fromLeader =
                report != null && (report.confirmation().nodeId() == leader || (topic != null && topic.isHidden()));
        return new PartitionEvidence(
                desired.topic(),
                partition,
                desired.state(),
                state == null || state.id().generation() < desired.generation() ? null : state,
                source(report, following && fromLeader),
                new PartitionEvidence.Local(
                                report == null ? -1 : report.localEnd(),
                                Reason.ofPartition(desired, partition, state, topic, heartbeats),
                                replicas.inSync(),
                                replicas.assigned(),
                                minInSync.getOrDefault(desired.topic(), -1),
                                differences(desired, partition),
                                isDeleted(desired, state, topic))
                        .with(Suspicion.of(state, verification(desired, partition))),
                stopped || report == null || report.lagMs() < 0 ? -1 : report.lagMs() + heartbeats.silentMs(leader),
                report != null && report.sourceAwaySinceMs() >= 0,
                report != null && report.yielding());
    }

    /** Once a partition has stopped, its topic is an ordinary one, which the operator may delete. */
    private static boolean isDeleted(
            StateView.DesiredTopic desired, @Nullable Recorded state, @Nullable DestinationTopic topic) {
        return state != null
                && state.state() != StateName.STOPPED
                && state.id().generation() >= desired.generation()
                && !Reason.ofTopic(desired, true, topic).isEmpty();
    }

    /** @param replicating whether the report is from the daemon that replicates the partition now */
    private SourceEnd source(@Nullable PartitionProgress report, boolean replicating) {
        if (report == null || report.sourceEnd() < 0) {
            return SourceEnd.UNKNOWN;
        }
        int node = report.confirmation().nodeId();
        RecordValue.Heartbeat heartbeat = replicating && report.confirmation().current() ? running(node) : null;
        // Not the time of the report: its daemon takes a silent source for confirming for some seconds more.
        return new SourceEnd(
                report.sourceLogStart(),
                report.sourceEnd(),
                report.sourceEndAtMs(),
                heartbeat == null || heartbeat.atMs() - report.atMs() > REPORTS_MS
                        ? SourceEnd.Basis.UNCONFIRMED
                        : SourceEnd.Basis.CONFIRMED);
    }

    /** Returns the heartbeat of a working daemon. One that is dated in the future may be from a daemon that stopped long ago. */
    private RecordValue.@Nullable Heartbeat running(int node) {
        RecordValue.Heartbeat heartbeat = heartbeats.byNode().get(node);
        if (heartbeat == null || !heartbeats.problem(node).isEmpty()) {
            return null;
        }
        boolean undated =
                !heartbeats.heardMs().containsKey(node) && heartbeat.atMs() - heartbeats.nowMs() > Heartbeats.FRESH_MS;
        return undated ? null : heartbeat;
    }

    /** After a change of coordinator, two heartbeats can name the mirror. The younger lease is the valid one. */
    private Optional<RecordValue.Heartbeat> coordinator() {
        return heartbeats.byNode().keySet().stream()
                .map(this::running)
                .filter(heartbeat ->
                        heartbeat != null && heartbeat.coordinated().containsKey(facts.mirror()))
                .min(Comparator.comparingLong(
                        heartbeat -> coordinated(heartbeat).leaseAgeMs()));
    }

    private Coordinated coordinated(RecordValue.Heartbeat coordinator) {
        return Objects.requireNonNull(coordinator.coordinated().get(facts.mirror()));
    }

    /** Returns the coordinator's wall clock at the start of a sync's last successful round; empty if that is unknown. */
    public Optional<Long> syncedMs(String subject) {
        return coordinator()
                .flatMap(heartbeat -> Optional.ofNullable(
                                coordinated(heartbeat).rounds().get(subject))
                        .filter(round -> round.ageMs() >= 0)
                        .map(round -> heartbeat.atMs() - round.ageMs()));
    }

    /** Adds the working daemons' bridges, and their rehearsals while a partition has yet to open. */
    private Map<String, RecordValue.SyncReport> reports(
            List<PartitionEvidence> partitions, Predicate<Rehearsal.Fault> faults) {
        Map<Integer, Rehearsal> rehearsals = new HashMap<>();
        Map<Integer, BridgeCondition> bridges = new HashMap<>();
        for (int node : brokers) {
            RecordValue.Heartbeat heartbeat = running(node);
            if (heartbeat != null) {
                rehearsals.put(node, heartbeat.rehearsal());
                bridges.put(node, heartbeat.bridge());
            }
        }
        boolean fenced = partitions.stream().anyMatch(one -> one.isActive() || one.state() != StateName.STOPPED);
        return new NodeReports(bridges, new Rehearsals(facts.mirror(), fenced ? rehearsals : Map.of()))
                .addedTo(facts.notSynced(), faults);
    }

    private List<Evidence.Node> nodes() {
        List<Evidence.Node> nodes = new ArrayList<>();
        for (int broker : new TreeSet<>(brokers)) {
            RecordValue.Heartbeat heartbeat = heartbeats.byNode().get(broker);
            if (!heartbeats.problem(broker).isEmpty()) {
                nodes.add(new Evidence.Node(
                        broker, heartbeat != null && !heartbeat.bridgeLinked() && heartbeats.silentMs(broker) == 0));
            }
        }
        return nodes;
    }

    private RecordValue.@Nullable Verification verification(StateView.DesiredTopic desired, int partition) {
        UUID id = desired.topicId();
        return id == null ? null : facts.verifications().get(new PartitionId(facts.mirror(), id, partition));
    }

    private int differences(StateView.DesiredTopic desired, int partition) {
        RecordValue.Verification found = verification(desired, partition);
        return found == null
                ? 0
                : found.passes().stream()
                        .filter(pass -> pass.generation() == desired.generation())
                        .mapToInt(VerifyPass::differing)
                        .max()
                        .orElse(0);
    }
}
