// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.controller;

import io.kmirrord.bridge.client.BridgeClient;
import io.kmirrord.bridge.truncation.Obstacle;
import io.kmirrord.bridge.truncation.Truncation;
import io.kmirrord.bridge.truncation.TruncationQuery;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.MirrorRef;
import io.kmirrord.bridge.wire.Phase;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.TopicIdPartition;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.protocol.Backoff;
import io.kmirrord.statetopic.cluster.Cluster;
import io.kmirrord.statetopic.kafka.Problems;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Sends requests to the active controller to create topics, move fences, raise leader epochs and reserve producer ids. Each call is safe to
 * repeat, and is retried until the controller responds or the timeout expires. Calls for partitions of one topic are merged. Thread-safe.
 * Methods that return a value block, as {@link Calls#await} does. The others do not: their futures complete on a thread of the bridge's
 * client, or fail with a {@link BridgeException} or an {@link java.io.IOException}. Cancelling one withdraws the call, unless it has been sent.
 */
public final class ControllerCalls {
    /** In place of a partition: all partitions of the topic, including future ones. */
    public static final int ALL_PARTITIONS = -1;

    /** The bridge accepts requests of 1 MiB, and a partition takes 20 bytes. */
    private static final int PARTITIONS_PER_REQUEST = 10_000;

    private final RepeatedCalls calls;
    private final MergedCalls<FenceKey, Response.FenceAdvanced> fences;
    private final MergedCalls<EpochKey, Response.Written> epochs;

    private record FenceKey(UUID topicId, MirrorRef ref, Phase phase, boolean decideStop) {}

    private record EpochKey(UUID topicId, MirrorRef ref) {}

    /** Makes calls through the local bridge. */
    public ControllerCalls(BridgeClient bridge, Backoff backoff) {
        this(bridge, backoff, Runnable::run);
    }

    /** @param gathering delays a call for partitions of a topic, so that others can join it */
    public ControllerCalls(BridgeClient bridge, Backoff backoff, Executor gathering) {
        this.calls = new RepeatedCalls(bridge, backoff);
        this.fences = new MergedCalls<>(this::advance, gathering);
        this.epochs = new MergedCalls<>(this::raise, gathering);
    }

    /** Moves a partition, or {@link #ALL_PARTITIONS}, to at least a phase, as described in {@link Request.AdvanceFence}. */
    public CompletableFuture<Response.FenceAdvanced> advanceFence(
            UUID topicId, MirrorRef ref, Phase phase, int partition, boolean decideStop) {
        return fences.add(new FenceKey(topicId, ref, phase, decideStop), partition, 0);
    }

    private CompletableFuture<Response.FenceAdvanced> advance(FenceKey key, Map<Integer, Integer> partitions) {
        List<Integer> named = partitions.containsKey(ALL_PARTITIONS)
                ? List.of()
                : partitions.keySet().stream().sorted().toList();
        return calls.send(
                new Request.AdvanceFence(key.ref(), key.topicId(), key.phase(), named, key.decideStop()),
                Response.FenceAdvanced.class);
    }

    /** Raises the leader epoch of a partition to at least the given one. */
    public CompletableFuture<Response.Written> raiseEpoch(UUID topicId, MirrorRef ref, int partition, int minEpoch) {
        return epochs.add(new EpochKey(topicId, ref), partition, minEpoch);
    }

    private CompletableFuture<Response.Written> raise(EpochKey key, Map<Integer, Integer> minEpochs) {
        return calls.send(new Request.EnsureEpoch(key.ref(), key.topicId(), minEpochs), Response.Written.class);
    }

    /** Creates a topic; also succeeds if the topic exists with the same name and id. */
    public CompletableFuture<Response.Written> createTopic(Request.CreateTopic request) {
        return calls.send(request, Response.Written.class);
    }

    /** Fails as {@link #createTopic} would, and creates nothing.  */
    public CompletableFuture<Response.Written> validateTopic(Request.CreateTopic request) {
        return calls.send(new Request.ValidateTopic(request), Response.Written.class);
    }

    /**
     * Makes the cluster assign producer ids starting at the given one.
     *
     * @return the effective first id, which is higher if a higher one was reserved before
     */
    public long reserveProducerIds(long next, Duration timeout) {
        try {
            Calls.await(() -> calls.send(new Request.ReserveProducerIds(next), Response.Written.class)
                    .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS));
            return next;
        } catch (NoAnswerException e) {
            if (e.reason() instanceof BridgeException refusal
                    && refusal.code() == ErrorCode.NOT_MONOTONIC
                    && refusal.value() >= next) {
                return refusal.value();
            }
            throw e;
        }
    }

    /** Writes the hold of a switchover. */
    public CompletableFuture<Response.Written> putHold(Request.PutHold request) {
        return calls.send(request, Response.Written.class);
    }

    /** Writes an RPO limit, given in its stored form. */
    public CompletableFuture<Response.Written> putRpoLimit(String limit, List<UUID> topicIds) {
        return calls.send(new Request.PutRpoLimit(limit, topicIds), Response.Written.class);
    }

    /** Returns the RPO limits as the local broker sees them. */
    public CompletableFuture<Response.RpoLimits> describeRpoLimits() {
        return calls.send(new Request.DescribeRpoLimits(), Response.RpoLimits.class);
    }

    /** Returns the moved clients as the local broker sees them. */
    public CompletableFuture<Response.Move> describeMove() {
        return calls.send(new Request.DescribeMove(), Response.Move.class);
    }

    /** Returns the holds as the local broker sees them. */
    public CompletableFuture<Response.Holds> describeHolds(List<UUID> topicIds) {
        return calls.send(new Request.DescribeHolds(topicIds), Response.Holds.class);
    }

    /**
     * Sets or raises the cleaner limit of a topic, as described in {@link Request.LimitCleaner}. Calls for many topics may be made
     * together: the bridge sends them to the controller in batches.
     */
    public CompletableFuture<Response.Written> limitCleaner(MirrorRef ref, UUID topicId, Map<Integer, Long> offsets) {
        return calls.send(new Request.LimitCleaner(ref, topicId, Map.copyOf(offsets)), Response.Written.class);
    }

    /** Returns the effective limits on the local node, in the order of the partitions, as described in {@link Response.CleanerLimits}. */
    public List<Long> cleanerLimits(List<TopicIdPartition> partitions) {
        List<Long> offsets = new ArrayList<>();
        for (List<TopicIdPartition> part : Cluster.parts(partitions, PARTITIONS_PER_REQUEST)) {
            offsets.addAll(call(new Request.DescribeCleanerLimits(part), Response.CleanerLimits.class)
                    .offsets());
        }
        return offsets;
    }

    /** Checks truncations, and returns the results in their order. Those of a failed request are unknown. */
    public List<Obstacle> checkTruncations(List<Truncation> truncations) {
        List<Obstacle> obstacles = new ArrayList<>();
        for (List<Truncation> part : Cluster.parts(truncations, TruncationQuery.MAX_PER_REQUEST)) {
            try {
                obstacles.addAll(call(new Request.CheckTruncations(part), Response.Obstacles.class)
                        .obstacles());
            } catch (NoAnswerException e) {
                Obstacle unknown = new Obstacle(Obstacle.Kind.UNKNOWN, Problems.text(e.reason()));
                obstacles.addAll(Collections.nCopies(part.size(), unknown));
            }
        }
        return obstacles;
    }

    /** Places, renews or removes the hold of a drill.  */
    public CompletableFuture<Response.Written> holdCompaction(Request.HoldCompaction request) {
        return calls.send(request, Response.Written.class);
    }

    /** Removes the cleaner limit of a topic; also succeeds if there is none. */
    public CompletableFuture<Response.Written> releaseCleaner(MirrorRef ref, UUID topicId) {
        return calls.send(new Request.ReleaseCleaner(ref, topicId), Response.Written.class);
    }

    /** Returns the problems of the storage bridges of controllers, by node id; healthy bridges are omitted. Never fails. */
    public Map<Integer, String> check(Set<Integer> controllers) {
        try {
            return call(new Request.CheckControllers(List.copyOf(controllers)), Response.ControllersChecked.class)
                    .problems();
        } catch (NoAnswerException e) {
            String why = "the request failed: " + Problems.text(e.reason());
            return controllers.stream().collect(Collectors.toMap(id -> id, _ -> why));
        }
    }

    private <R extends Response> R call(Request request, Class<R> form) {
        return Calls.await(() -> calls.send(request, form));
    }
}
