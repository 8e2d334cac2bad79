// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.kafka.BrokerNode;
import io.kmirrord.bridge.kafka.SuspendedCleaning;
import io.kmirrord.bridge.kafka.TruncationQueries;
import io.kmirrord.bridge.truncation.Obstacle;
import io.kmirrord.bridge.truncation.Obstacle.Kind;
import io.kmirrord.bridge.truncation.Truncation;
import io.kmirrord.bridge.truncation.TruncationQuery;
import io.kmirrord.bridge.truncation.TruncationQuery.Scope;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.TopicIdPartition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.common.Node;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.metadata.PartitionRegistration;
import org.jspecify.annotations.Nullable;

/**
 * Checks truncations on every reachable replica: for a plan, and again just before a truncation. A replica on a fenced broker checks its
 * log itself when it returns. Thread-safe; blocks, so no lock may be held.
 */
final class TruncationChecks implements TruncationQueries.Service {
    /** For each of the two rounds; together below the 30 s that clients of the bridge wait. */
    static final long TIMEOUT_SECONDS = 10;

    private final BrokerNode node;
    private final Supplier<MetadataImage> metadata;
    private final ReplicaCheck local;
    private final Map<Integer, PeerLink> peers = new ConcurrentHashMap<>();

    /** Two pools, because a query of a partition waits for the queries of its replicas. */
    private final ExecutorService partitionQueries = ControllerThreads.pool("check-partition", 1);

    private final ExecutorService replicaQueries = ControllerThreads.pool("check-replica", 2);

    /** The query of one partition, and its result so far. */
    private static final class Check {
        final TruncationQuery query;
        final @Nullable PartitionRegistration partition;
        /** Out-of-sync replicas that must respond too, because Kafka would truncate them before they check themselves. */
        final List<Integer> fetching;

        Obstacle result = Obstacle.NONE;

        Check(TruncationQuery query, MetadataImage image, List<Integer> fetching) {
            this.fetching = fetching;
            TopicIdPartition id = TopicIdPartition.of(query.truncation());
            this.query = query;
            this.partition = image.topics().getPartition(TopicRules.uuid(id.topicId()), id.partition());
        }

        void add(int broker, Obstacle found) {
            boolean inSync = partition != null && IntStream.of(partition.isr).anyMatch(id -> id == broker);
            if (inSync || fetching.contains(broker) || found.kind() != Kind.UNKNOWN) {
                result = result.or(found);
            }
        }
    }

    TruncationChecks(BrokerNode node, Supplier<MetadataImage> metadata, ReplicaCheck local) {
        this.node = node;
        this.metadata = metadata;
        this.local = local;
    }

    @Override
    public CompletableFuture<List<Obstacle>> check(List<TruncationQuery> queries) {
        try {
            return queries.get(0).scope() == Scope.PARTITION
                    ? CompletableFuture.supplyAsync(
                            () -> survey(queries.stream()
                                    .map(TruncationQuery::truncation)
                                    .toList()),
                            partitionQueries)
                    : CompletableFuture.supplyAsync(
                            () -> queries.stream().map(local::check).toList(), replicaQueries);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    Response.Obstacles check(Request.CheckTruncations request) throws BridgeException {
        if (request.truncations().size() > TruncationQuery.MAX_PER_REQUEST
                || request.truncations().stream().anyMatch(one -> one.offset() < 0)) {
            throw new BridgeException(
                    ErrorCode.INVALID_REQUEST,
                    "a check of " + request.truncations().size() + " truncations; accepted: up to "
                            + TruncationQuery.MAX_PER_REQUEST + ", with offsets of 0 or more");
        }
        return new Response.Obstacles(survey(request.truncations()));
    }

    private List<Obstacle> survey(List<Truncation> truncations) {
        return onAllReplicas(
                truncations.stream()
                        .map(one -> new TruncationQuery(Scope.REPLICA, one, -1))
                        .toList(),
                List.of());
    }

    /**
     * Suspends compaction on the replicas of a partition that this broker leads, and requires that all of them can be truncated.
     *
     * @throws BridgeException {@link ErrorCode#CUT_NOT_ALLOWED}, or {@link ErrorCode#REPLICA_NOT_IN_SYNC} if a retry can succeed
     */
    void prepare(Replica replica, long offset) throws BridgeException {
        TruncationQuery query = new TruncationQuery(
                Scope.PREPARE, replica.id().truncatedTo(offset), SuspendedCleaning.epochAt(replica.log(), offset));
        Obstacle found = onAllReplicas(List.of(query), replica.fetching()).get(0);
        String text = "truncation of " + replica.name() + " at " + offset + ": " + found.reason();
        if (found.kind() == Kind.FROM_SCRATCH) {
            throw new BridgeException(ErrorCode.CUT_NOT_ALLOWED, text + "; replicate the partition in full");
        }
        if (found.kind() != Kind.NONE && found.kind() != Kind.CLEANING) {
            throw new BridgeException(ErrorCode.REPLICA_NOT_IN_SYNC, text);
        }
    }

    private List<Obstacle> onAllReplicas(List<TruncationQuery> queries, List<Integer> fetching) {
        MetadataImage image = metadata.get();
        List<Check> checks =
                queries.stream().map(query -> new Check(query, image, fetching)).toList();
        Map<Integer, List<Check>> leaders = new HashMap<>();
        for (Check check : checks) {
            if (check.partition == null || check.partition.leader < 0) {
                check.result = new Obstacle(Kind.UNKNOWN, "it has no leader");
            } else if (check.partition.elr.length > 0) {
                check.result = new Obstacle(Kind.WAITS, DistrustOp.eligible(check.partition));
            } else {
                leaders.computeIfAbsent(check.partition.leader, broker -> new ArrayList<>())
                        .add(check);
            }
        }
        round(image, leaders, Kind.UNKNOWN);
        Map<Integer, List<Check>> followers = new HashMap<>();
        for (Check check : checks) {
            if (check.partition != null
                    && (check.result.kind() == Kind.CHECK_OTHERS || check.result.kind() == Kind.CLEANING)) {
                for (int replica : check.partition.replicas) {
                    if (replica != check.partition.leader) {
                        followers
                                .computeIfAbsent(replica, broker -> new ArrayList<>())
                                .add(check);
                    }
                }
            }
        }
        round(image, followers, Kind.FROM_SCRATCH);
        return checks.stream()
                .map(check -> check.result.kind() == Kind.CHECK_OTHERS
                        ? new Obstacle(Kind.NONE, "", check.result.createdMs())
                        : check.result)
                .toList();
    }

    /** Queries brokers concurrently. {@code ifUnsupported} is the result for a broker without a linked bridge. */
    private void round(MetadataImage image, Map<Integer, List<Check>> byBroker, Kind ifUnsupported) {
        Map<Integer, Future<List<String>>> sent = new TreeMap<>();
        byBroker.forEach((broker, checks) -> sent.put(
                broker,
                send(image, broker, checks.stream().map(check -> check.query).toList())));
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        sent.forEach((broker, response) -> {
            List<Check> checks = Objects.requireNonNull(byBroker.get(broker));
            List<Obstacle> results = await(broker, response, checks.size(), deadline);
            Obstacle unsupported = new Obstacle(
                    ifUnsupported,
                    "broker " + broker + " needs a linked storage bridge to report its log cleaner's position");
            for (int i = 0; i < checks.size(); i++) {
                checks.get(i).add(broker, results.size() == checks.size() ? results.get(i) : unsupported);
            }
        });
    }

    private Future<List<String>> send(MetadataImage image, int broker, List<TruncationQuery> queries) {
        if (broker == node.nodeId()) {
            return CompletableFuture.completedFuture(
                    queries.stream().map(local::check).map(Obstacle::toText).toList());
        }
        Optional<Node> address = PeerLink.address(node, image.cluster().broker(broker));
        return address.isEmpty()
                ? CompletableFuture.failedFuture(new IOException("it is offline"))
                : peers.computeIfAbsent(broker, id -> new PeerLink(node))
                        .send(
                                address.get(),
                                queries.stream().map(TruncationQuery::toName).toList());
    }

    private static List<Obstacle> await(int broker, Future<List<String>> response, int queries, long deadlineNanos) {
        String problem;
        try {
            return response.get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS).stream()
                    .map(Obstacle::parse)
                    .toList();
        } catch (ExecutionException e) {
            problem = String.valueOf(Objects.requireNonNullElse(e.getCause(), e).getMessage());
        } catch (TimeoutException e) {
            response.cancel(false);
            problem = "no response within " + TIMEOUT_SECONDS + " s";
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            problem = "the bridge is shutting down";
        }
        return Collections.nCopies(
                queries, new Obstacle(Kind.UNKNOWN, "broker " + broker + " cannot be queried: " + problem));
    }
}
