// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.operation;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.cluster.DestinationTopic;
import io.kmirrord.cli.base.facts.Heartbeats;
import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.facts.Reason;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.progress.GoalStatus;
import io.kmirrord.cli.base.progress.PartitionResult;
import io.kmirrord.cli.base.report.ChangeReport;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.view.ClosedPartitions;
import io.kmirrord.model.view.DaemonRequest.WriteCheck;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.Position;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.Touch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Has the leaders confirm that stopped partitions are writable. It runs after they have opened, so it delays only the command's result.
 * For one thread and one use; blocks.
 */
final class LeaderChecks {
    /** Keeps a request, its outcome and the bridge's description far below their size limits. */
    private static final int MAX_PARTITIONS = 500;

    /** After this time, the leaders are looked up again. It doubles whenever a response is missing, up to the timeout. */
    private static final Duration FIRST_ROUND = Duration.ofSeconds(5);

    private static final String INTERRUPTED =
            "the partitions are stopped; run the command again to confirm that they are writable";

    private final Invocation call;
    private final Destination destination;
    private final MirrorSnapshot facts;
    private final boolean awaitsLeaders;
    private final Map<PartitionId, PartitionResult> pending = new LinkedHashMap<>();
    /** The results that replace those of closed and unconfirmed partitions. */
    private final Map<PartitionResult, PartitionResult> failed = new HashMap<>();

    private Duration round = FIRST_ROUND;
    private long endNs;

    private record Batch(int node, List<PartitionId> partitions) {}

    /** @param facts after the stop */
    LeaderChecks(Invocation call, Destination destination, MirrorSnapshot facts, boolean awaitsLeaders) {
        this.call = call;
        this.destination = destination;
        this.facts = facts;
        this.awaitsLeaders = awaitsLeaders;
    }

    /**
     * Returns the report in which only the confirmed partitions are still done. The first round runs whatever the timeout.
     *
     * @param topics as they were described after the stop
     */
    ChangeReport confirm(ChangeReport report, Map<String, DestinationTopic> topics, Duration timeout) {
        for (PartitionResult result : report.partitions()) {
            StateView.DesiredTopic desired = facts.topics().get(result.topic());
            UUID topicId = desired == null ? null : desired.topicId();
            if (result.arrived() == GoalStatus.YES && result.partition() >= 0 && topicId != null) {
                pending.put(new PartitionId(facts.mirror(), topicId, result.partition()), result);
            }
        }
        endNs = System.nanoTime() + timeout.toNanos();
        try {
            if (!check(topics) && !left().isNegative()) {
                call.noteProgress(report.verb() + " " + facts.mirror() + ": stopped; waiting for the leaders of "
                        + Plural.of(pending.size(), "partition") + " to confirm that they accept writes");
                call.waiter(destination, left(), INTERRUPTED)
                        .until(
                                () -> check(destination.topics(pending.values().stream()
                                        .map(PartitionResult::topic)
                                        .distinct()
                                        .toList())),
                                done -> done);
            }
        } catch (CliException e) {
            pending.keySet().forEach(id -> unconfirmed(id, e.detail()));
        }
        return report.withPartitions(report.partitions().stream()
                .map(one -> failed.getOrDefault(one, one))
                .toList());
    }

    /** Checks the pending partitions once, and returns whether none is left. */
    private boolean check(Map<String, DestinationTopic> topics) {
        Heartbeats heartbeats = call.heartbeats(destination);
        Map<Integer, List<PartitionId>> byNode = new TreeMap<>();
        new LinkedHashMap<>(pending).forEach((id, result) -> {
            for (int node : nodes(id, topics.get(result.topic()), heartbeats)) {
                byNode.computeIfAbsent(node, key -> new ArrayList<>()).add(id);
            }
        });
        List<Batch> batches = new ArrayList<>();
        byNode.forEach((node, ids) -> {
            for (int from = 0; from < ids.size(); from += MAX_PARTITIONS) {
                batches.add(new Batch(node, ids.subList(from, Math.min(ids.size(), from + MAX_PARTITIONS))));
            }
        });
        Requests requests = new Requests(call, destination, facts.mirror(), round, true);
        // The daemons' clocks are known only as of their last heartbeats.
        long expiresMs = requests.expiresMs() + Heartbeats.FRESH_MS;
        Map<Integer, RecordValue.Outcome> outcomes = batches.isEmpty()
                ? Map.of()
                : requests.await(
                        call.waiter(destination, round, INTERRUPTED),
                        requests.send(
                                call.stamp().operationId(),
                                IntStream.range(0, batches.size()).boxed().collect(Collectors.toSet()),
                                index -> request(batches.get(index), expiresMs)),
                        outcome -> false,
                        Requests.Cleanup.OUTCOME);
        outcomes.forEach((index, outcome) -> take(batches.get(index), outcome));
        Duration next = outcomes.size() < batches.size() ? round.multipliedBy(2) : round;
        round = next.compareTo(left()) < 0 ? next : FIRST_ROUND;
        if (!awaitsLeaders) {
            // Even a silent daemon gets one request, because this host's clock may be the only reason that it looks
            // silent.
            Heartbeats now = call.heartbeats(destination);
            batches.stream()
                    .filter(batch -> !now.problem(batch.node()).isEmpty())
                    .forEach(batch -> batch.partitions().forEach(pending::remove));
        }
        return pending.isEmpty();
    }

    private Duration left() {
        return Duration.ofNanos(endNs - System.nanoTime());
    }

    /** Returns the nodes that may confirm a partition, and records why it is not confirmed unless one of them does. */
    private List<Integer> nodes(PartitionId id, @Nullable DestinationTopic topic, Heartbeats heartbeats) {
        if (topic == null || !(topic.isHidden() || topic.topicId().equals(id.topicId()))) {
            closed(id, Reason.DELETED, "");
            return List.of();
        }
        int leader = id.partition() < topic.leaders().size()
                ? topic.leaders().get(id.partition())
                : DestinationTopic.NO_LEADER;
        if (leader == DestinationTopic.NO_LEADER && !topic.isHidden()) {
            unconfirmed(id, "it has no leader");
            if (!awaitsLeaders) {
                pending.remove(id);
            }
            return List.of();
        }
        // Without DESCRIBE permission the leader is unknown, so every running daemon gets the request.
        List<Integer> nodes = topic.isHidden()
                ? heartbeats.byNode().keySet().stream()
                        .filter(node -> heartbeats.problem(node).isEmpty())
                        .toList()
                : List.of(leader);
        String problem = topic.isHidden() ? "" : heartbeats.problem(leader);
        unconfirmed(id, problem.isEmpty() ? "no daemon has responded as its leader's" : problem);
        return nodes;
    }

    private WriteCheck request(Batch batch, long expiresMs) {
        Map<UUID, Map<Integer, Long>> ends = new HashMap<>();
        for (PartitionId id : batch.partitions()) {
            Recorded state = facts.statesOf(id.topicId()).get(id.partition());
            // In a log that the mirror never changed, the transactions are this cluster's own.
            Position stop = state == null || state.memory().touch() == Touch.UNTOUCHED ? null : state.position();
            ends.computeIfAbsent(id.topicId(), topicId -> new HashMap<>())
                    .put(id.partition(), stop == null ? 0 : stop.lmo());
        }
        return new WriteCheck(batch.node(), ends, expiresMs);
    }

    private void take(Batch batch, RecordValue.Outcome outcome) {
        List<PartitionId> ids =
                batch.partitions().stream().filter(pending::containsKey).toList();
        if (!outcome.done()) {
            ids.forEach(id -> unconfirmed(id, "node " + batch.node() + ": " + outcome.message()));
            return;
        }
        try {
            ClosedPartitions closed = ClosedPartitions.of(facts.mirror(), outcome.details());
            ids.forEach(id -> take(id, closed.causes().get(id)));
        } catch (IllegalArgumentException e) {
            ids.forEach(id ->
                    unconfirmed(id, "the response of node " + batch.node() + " cannot be read: " + e.getMessage()));
        }
    }

    private void take(PartitionId id, ClosedPartitions.@Nullable Cause cause) {
        if (cause == null) {
            failed.remove(pending.remove(id));
            return;
        }
        switch (cause) {
            case NOT_LEADER -> unconfirmed(id, "its leader is changing");
            case FENCE ->
                closed(
                        id,
                        "its leader still fences it",
                        "fail over the mirror that `mirrorctl describe` shows for it, or else run `kmirrord --failover` on each broker host");
            case HOLD ->
                closed(
                        id,
                        "a switchover away from this cluster keeps it read-only",
                        "run `mirrorctl list` for the command that ends the switchover");
            case RPO_LIMIT ->
                closed(
                        id,
                        "an RPO limit on this cluster rejects its writes",
                        "run `mirrorctl list` for the command that releases the limit");
            case OPEN_TRANSACTION ->
                closed(
                        id,
                        "a mirrored transaction is still open, which blocks read_committed consumers",
                        "abort it with `kafka-transactions.sh abort`");
        }
    }

    private void closed(PartitionId id, String reason, String remedy) {
        PartitionResult result = Objects.requireNonNull(pending.remove(id));
        failed.put(result, result.failed(reason, remedy));
    }

    private void unconfirmed(PartitionId id, String why) {
        PartitionResult result = Objects.requireNonNull(pending.get(id));
        failed.put(
                result,
                result.failed(
                        "not confirmed as writable: " + why,
                        "check its broker and daemon, then run the command again"));
    }
}
