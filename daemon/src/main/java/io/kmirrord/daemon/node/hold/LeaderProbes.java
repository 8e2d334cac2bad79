// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.hold;

import io.kmirrord.daemon.datapath.partition.ActorStatus;
import io.kmirrord.daemon.datapath.partition.Engine;
import io.kmirrord.daemon.node.dispatch.NodeRequests;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.daemon.threads.TaskThread;
import io.kmirrord.model.view.DaemonRequest.LeaderProbe;
import io.kmirrord.model.view.RecordValue.Outcome;
import io.kmirrord.model.view.RespondingLeaders;
import io.kmirrord.model.view.StatePartitions;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.model.view.Takeover;
import io.kmirrord.model.view.Takeover.Verdict;
import io.kmirrord.protocol.Backoff;
import io.kmirrord.protocol.ClusterMetadata;
import io.kmirrord.protocol.ErrorCategory;
import io.kmirrord.protocol.ListedOffset;
import io.kmirrord.protocol.OffsetSpec;
import io.kmirrord.protocol.TopicSelection;
import io.kmirrord.protocol.WireClient;
import io.kmirrord.protocol.WireException;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statetopic.Health;
import io.kmirrord.statetopic.StateTopic;
import io.kmirrord.statetopic.StateWriter;
import io.kmirrord.statetopic.kafka.Problems;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Supplies a failover with evidence of whether its source is running. It serves this node's {@link LeaderProbe}s, and on the coordinator
 * decides the {@link Takeover}s for which the command got no evidence in time. Thread-safe.
 */
public final class LeaderProbes implements StateTopic.Listener, AutoCloseable {

    /** A source that has not responded on an open connection for this long counts as lost. */
    private static final long OPEN_S = 3;

    /** The same for a daemon that has not been connected yet. */
    private static final long COLD_S = 30;

    private static final Duration CHECK_AGAIN = Duration.ofSeconds(1);

    private final Engine engine;
    private final StateTopic topic;
    private final StateWriter writer;
    private final int nodeId;
    private final TaskThread thread = new TaskThread("kmirrord-takeovers", "failover");
    private final TaskThread.Task verdicts;

    public LeaderProbes(Engine engine, StateTopic topic, StateWriter writer, int nodeId, Backoff backoff) {
        this.engine = engine;
        this.topic = topic;
        this.writer = writer;
        this.nodeId = nodeId;
        verdicts = new TaskThread.Task("check of the source", true, backoff, this::decideAll);
    }

    /** Registers with the dispatcher and the state topic. Does not block. */
    public void start(NodeRequests requests) {
        requests.serve(
                LeaderProbe.class,
                new TaskThread("kmirrord-probes", "failover"),
                "mirror {}: failed to report whether the source responds: {}",
                (view, key, request) ->
                        new Probe(key.mirror(), topicIds(view, key.mirror(), request), request.expiresMs())::poll);
        topic.listen(this);
    }

    private static Set<UUID> topicIds(StateView view, String mirror, LeaderProbe request) {
        return !request.topicIds().isEmpty()
                ? Set.copyOf(request.topicIds())
                : view.topics(mirror).values().stream()
                        .filter(one -> one.state() != Desired.STOPPED || view.isDrilled(one))
                        .flatMap(one -> Stream.ofNullable(one.topicId()))
                        .collect(Collectors.toSet());
    }

    /** Only responses after its creation count. It never waits for the source, because the probes of all mirrors share a thread. */
    private final class Probe {

        private final String mirror;
        private final Set<UUID> topicIds;
        private final long expiresMs;
        private final long arrivedMs = System.currentTimeMillis();
        private CompletableFuture<Map<TopicPartition, ListedOffset>> offsets = new CompletableFuture<>();
        private @Nullable CompletableFuture<ClusterMetadata> metadata;

        Probe(String mirror, Set<UUID> topicIds, long expiresMs) {
            this.mirror = mirror;
            this.topicIds = topicIds;
            this.expiresMs = expiresMs;
        }

        Optional<Outcome> poll() {
            if (System.currentTimeMillis() > expiresMs) {
                return outcome(true, "no evidence", 0);
            }
            List<ActorStatus> led = Calls.await(() -> engine.statusesOf(topicIds::contains)).stream()
                    .filter(status -> status.partition().id().mirror().equals(mirror))
                    .toList();
            CompletableFuture<WireClient> client = engine.client(mirror);
            if (led.isEmpty() || client.state() != Future.State.SUCCESS) {
                return outcome(true, "no evidence", 0);
            }
            if (metadata == null) {
                metadata = within(
                        OPEN_S,
                        engine.clientUnlessLost(mirror).thenCompose(source -> source.metadata(TopicSelection.none())));
                offsets = within(
                        OPEN_S,
                        client.resultNow()
                                .listOffsets(led.stream()
                                        .collect(Collectors.toMap(LeaderProbes::name, _ -> OffsetSpec.latest()))));
            }
            Set<TopicPartition> listed = new HashSet<>();
            if (offsets.state() == Future.State.SUCCESS) {
                offsets.resultNow().forEach((partition, end) -> {
                    if (end.error() == Errors.NONE) {
                        listed.add(partition);
                    }
                });
            }
            // The fetches have open connections to all leaders, but an idle or paused partition has no recent response.
            if (led.stream()
                    .allMatch(status -> status.sourceConfirmedMs() > arrivedMs || listed.contains(name(status)))) {
                return outcome(true, "the source's leaders respond", led.size());
            }
            if (metadata.state() == Future.State.FAILED && isRejection(metadata.exceptionNow())) {
                return outcome(true, "no evidence", 0);
            }
            // That includes the cancellation of a request to a silent source.
            boolean lost = metadata.isCompletedExceptionally()
                    || led.stream().anyMatch(status -> status.sourceAwaySinceMs() >= 0);
            return lost && led.stream().noneMatch(status -> status.sourceConfirmedMs() > arrivedMs)
                    ? outcome(false, "the source is unreachable", 0)
                    : Optional.empty();
        }

        private Optional<Outcome> outcome(boolean done, String message, int partitions) {
            return Optional.of(new Outcome(
                    done, message, nodeId, System.currentTimeMillis(), new RespondingLeaders(partitions).details()));
        }
    }

    private static TopicPartition name(ActorStatus status) {
        return new TopicPartition(
                status.partition().topic(), status.partition().id().partition());
    }

    /** Cancels a request after a time. */
    private static <T> CompletableFuture<T> within(long seconds, CompletableFuture<T> request) {
        CompletableFuture.delayedExecutor(seconds, TimeUnit.SECONDS, Runnable::run)
                .execute(() -> request.cancel(false));
        return request;
    }

    @Override
    public void changed(StateView view, List<StateRecord> records) {
        if (records.isEmpty() || records.stream().anyMatch(one -> one.value() instanceof Takeover)) {
            thread.soon(verdicts);
        }
    }

    @Override
    public void health(Health health) {
        // A verdict that cannot be written is retried.
    }

    /** Returns the time until the next check; null if every verdict is decided. */
    private @Nullable Duration decideAll() {
        Map<String, Map<DesiredTopic, Takeover>> undecided = Calls.await(() -> topic.read(LeaderProbes::undecided));
        if (undecided.isEmpty()) {
            return null;
        }
        Map<Integer, Integer> leaders = Calls.await(topic::leaders);
        var _ = Calls.all(undecided.entrySet().stream()
                .filter(one -> leaders.getOrDefault(StatePartitions.of(one.getKey()), -1) == nodeId)
                .<Supplier<Verdict>>map(one -> () -> decide(one.getKey(), one.getValue()))
                .toList());
        return CHECK_AGAIN;
    }

    private static Map<String, Map<DesiredTopic, Takeover>> undecided(StateView view) {
        Map<String, Map<DesiredTopic, Takeover>> found = new HashMap<>();
        for (String mirror : view.mirrors()) {
            for (DesiredTopic desired : view.topics(mirror).values()) {
                Takeover.of(view, desired)
                        .filter(one -> one.verdict() == Verdict.UNDECIDED)
                        .ifPresent(one -> found.computeIfAbsent(mirror, _ -> new HashMap<>())
                                .put(desired, one));
            }
        }
        return found;
    }

    private Verdict decide(String mirror, Map<DesiredTopic, Takeover> topics) {
        CompletableFuture<WireClient> connecting = engine.client(mirror);
        if (connecting.state() != Future.State.SUCCESS) {
            // The daemon is starting, or its profile is unusable. Neither says anything about the source.
            return Verdict.UNDECIDED;
        }
        WireClient client = connecting.resultNow();
        Set<String> names = topics.keySet().stream().map(DesiredTopic::topic).collect(Collectors.toSet());
        Verdict verdict = Calls.await(() -> within(
                        client.clusterId().isPresent() ? OPEN_S : COLD_S,
                        client.metadata(new TopicSelection.Names(names)))
                .handle(LeaderProbes::verdict));
        // A command may have replaced a record meanwhile.
        List<StateRecord> records = Calls.await(() -> topic.readToEnd(view -> topics.entrySet().stream()
                .filter(one -> Takeover.last(view, one.getKey()).equals(Optional.of(one.getValue())))
                .map(one -> one.getValue().with(verdict).record(one.getKey()))
                .toList()));
        if (!records.isEmpty()) {
            Calls.await(() -> writer.write(records));
        }
        return verdict;
    }

    /** Decides from the source's metadata, or from the failure of its request. */
    static Verdict verdict(@Nullable ClusterMetadata metadata, @Nullable Throwable problem) {
        boolean responded = metadata != null ? !isLeaderless(metadata) : problem != null && isRejection(problem);
        return responded ? Verdict.RESPONDED : Verdict.CLOSE;
    }

    /** A source that rejects the mirror's credentials, or whose token endpoint is down, may well serve its applications. A fatal error without a code is local. */
    private static boolean isRejection(Throwable problem) {
        return Problems.unwrap(problem) instanceof WireException wire
                && (WireException.lacksIssuer(wire)
                        || wire.category() == ErrorCategory.UNAUTHENTICATED
                        || (wire.category() == ErrorCategory.FATAL && wire.error() != Errors.NONE));
    }

    /**
     * With one leader left, the daemons kept fetching and applications may still write. The topics share the verdict, because closing only
     * some would break those applications too.
     */
    private static boolean isLeaderless(ClusterMetadata metadata) {
        List<ClusterMetadata.Partition> partitions = metadata.topics().stream()
                .flatMap(one -> one.partitions().stream())
                .toList();
        return !partitions.isEmpty() && partitions.stream().allMatch(partition -> partition.leaderId() < 0);
    }

    @Override
    public void close() {
        thread.close();
    }
}
