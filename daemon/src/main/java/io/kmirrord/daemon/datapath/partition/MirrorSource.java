// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.bridge.wire.TopicIds;
import io.kmirrord.daemon.source.PartitionFailures;
import io.kmirrord.daemon.source.SourceAdmin;
import io.kmirrord.daemon.source.SourceListing;
import io.kmirrord.daemon.source.SourceTopic;
import io.kmirrord.daemon.source.SourceView;
import io.kmirrord.daemon.source.SourceViews;
import io.kmirrord.daemon.source.profile.SourcePolicy;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.permission.Role;
import io.kmirrord.model.view.FormerMirror;
import io.kmirrord.model.view.Hop;
import io.kmirrord.model.view.StateView;
import io.kmirrord.protocol.BatchHeader;
import io.kmirrord.protocol.EpochEnd;
import io.kmirrord.protocol.EpochQuery;
import io.kmirrord.protocol.FetchPosition;
import io.kmirrord.protocol.FetchResult;
import io.kmirrord.protocol.FetchedPartition;
import io.kmirrord.protocol.ListedOffset;
import io.kmirrord.protocol.OffsetSpec;
import io.kmirrord.protocol.RecordBatches;
import io.kmirrord.protocol.TopicSelection;
import io.kmirrord.protocol.WireClient;
import io.kmirrord.protocol.WireException;
import io.kmirrord.protocol.net.SharedRequests;
import io.kmirrord.statemachine.SourcePosition;
import io.kmirrord.statemachine.TrailingGap;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Reads the current state of one mirror's source. Thread-safe. */
final class MirrorSource {
    /** A size limit in bytes. Kafka and the bridge return the first batch whole, whatever the limit. */
    static final int ONE_BATCH = 1;
    /** On the timer's thread: with two cores, the default executor starts a thread for each task. */
    private static final Executor IN_A_SECOND = CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, Runnable::run);

    private final WireClient client;
    private final SourceAdmin admin;
    private final SourcePositions positions;
    private final SourcePolicy policy;
    private final SingleFetches fetches;
    private final TrailingGapProbe gaps = new TrailingGapProbe(this);
    private final SharedRequests<String, SourceView> views;
    private final @Nullable Cancellation cancellation;

    MirrorSource(WireClient client, SourceAdmin admin, SourcePositions positions, SourcePolicy policy) {
        this.client = client;
        this.policy = policy;
        this.admin = admin;
        this.positions = positions;
        this.fetches = new SingleFetches(broker -> client.openSession(broker, SingleFetches.OPTIONS), IN_A_SECOND);
        this.views = new SharedRequests<>(topics ->
                client.metadata(new TopicSelection.Names(Set.copyOf(topics))).thenApply(SourceViews::once));
        this.cancellation = null;
    }

    private MirrorSource(MirrorSource shared, Cancellation cancellation) {
        this.client = shared.client;
        this.policy = shared.policy;
        this.admin = shared.admin;
        this.positions = shared.positions;
        this.fetches = shared.fetches;
        this.views = shared.views;
        this.cancellation = cancellation;
    }

    /** Returns the same source for one effect or comparison, whose reads of a partition end with its cancellation. */
    MirrorSource until(Cancellation end) {
        return new MirrorSource(this, end);
    }

    private <T> CompletableFuture<T> request(Supplier<CompletableFuture<T>> send) {
        return cancellation == null ? send.get() : cancellation.untilCancelled(send);
    }

    CompletableFuture<Map<TopicPartition, ListedOffset>> listOffsets(TopicPartition partition, OffsetSpec which) {
        return request(() -> client.listOffsets(Map.of(partition, which)));
    }

    CompletableFuture<Map<TopicPartition, EpochEnd>> endOffsetForEpoch(TopicPartition partition, EpochQuery query) {
        return request(() -> client.endOffsetsForEpoch(Map.of(partition, query)));
    }

    WireClient client() {
        return client;
    }

    /** Returns the id of the cluster that responded last; empty before the first response. */
    String clusterId() {
        return client.clusterId().orElse("");
    }

    /** Lists all topics that our principal may describe. */
    CompletableFuture<SourceListing> allTopics() {
        return client.metadata(TopicSelection.all()).thenApply(answer -> new SourceListing(answer, policy));
    }

    /** Returns the Admin client of the source. */
    SourceAdmin admin() {
        return admin;
    }

    /**
     * Requests fresh metadata of the topic.
     *
     * @return fails with {@link EffectFailure} if the topic is missing or has another id, or the cluster id differs
     */
    CompletableFuture<SourceTopic> topic(MirrorPartition partition) {
        Failure blocked = blocked(partition.topic());
        if (blocked != null) {
            return CompletableFuture.failedFuture(new EffectFailure(blocked.code(), blocked.detail()));
        }
        return view(partition).thenApply(view -> found(partition, view));
    }

    /**
     * As {@link #topic}, but repeats the request until a missing topic appears or counts as deleted. The watcher decides that only for
     * partitions that replicate.
     */
    CompletableFuture<SourceTopic> topicUnlessDeleted(MirrorPartition partition) {
        return blocked(partition.topic()) != null
                ? topic(partition)
                : topicUnlessDeleted(partition, System.nanoTime(), 1);
    }

    private CompletableFuture<SourceTopic> topicUnlessDeleted(MirrorPartition partition, long sinceNs, int request) {
        return view(partition).thenCompose(view -> {
            Failure missing = view.unavailable().get(partition.topic());
            if (missing == null || missing.code() != FailureCode.SOURCE_TOPIC_DELETED) {
                return CompletableFuture.completedFuture(found(partition, view));
            }
            if (SourceViews.provesDeletion(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sinceNs), request)) {
                return CompletableFuture.failedFuture(new EffectFailure(missing.code(), missing.detail()));
            }
            return CompletableFuture.runAsync(() -> {}, IN_A_SECOND)
                    .thenCompose(_ -> topicUnlessDeleted(partition, sinceNs, request + 1));
        });
    }

    private CompletableFuture<SourceView> view(MirrorPartition partition) {
        return request(() -> views.send(partition.topic()));
    }

    private static SourceTopic found(MirrorPartition partition, SourceView view) {
        SourceTopic topic = view.topics().get(partition.topic());
        if (topic == null) {
            throw new CompletionException(missing(partition, view.unavailable().get(partition.topic())));
        }
        if (!topic.isMirroredAs(partition.id().topicId(), view.clusterId())) {
            throw new CompletionException(new EffectFailure(
                    FailureCode.SOURCE_TOPIC_RECREATED,
                    "topic '" + partition.topic() + "' has id " + TopicIds.toText(topic.id())
                            + " on the source; expected: "
                            + TopicIds.toText(partition.id().topicId())));
        }
        return topic;
    }

    /** Returns why this host may not mirror a topic from the source; null if it may. */
    @Nullable
    Failure blocked(String topic) {
        String refusal = policy.refusal(topic);
        return refusal == null ? null : new Failure(FailureCode.SOURCE_TOPIC_NOT_ALLOWED, refusal);
    }

    /** Returns a denial of a topic with the principal, and the command that grants it access. */
    Failure withGrant(String topic, Failure denial) {
        String advice = Permission.onTopic(Role.MIRROR, sourceName(topic)).advice(Role.MIRROR);
        return new Failure(denial.code(), admin.grantee().complete(Role.MIRROR, denial.detail() + "; " + advice));
    }

    /** One broker's report of a missing topic is not conclusive, so the failure is retriable. */
    private static EffectFailure missing(MirrorPartition partition, @Nullable Failure reported) {
        return reported == null || reported.code() == FailureCode.SOURCE_TOPIC_DELETED
                ? new EffectFailure(
                        FailureCode.SOURCE_UNREACHABLE,
                        "topic '" + partition.topic() + "' does not exist on the source")
                : new EffectFailure(reported.code(), reported.detail());
    }

    /** The first batch that ends at or above an offset, empty if there is none. */
    CompletableFuture<Optional<BatchHeader>> batchAt(MirrorPartition partition, SourceTopic topic, long offset) {
        return fetchAt(partition, topic, offset).thenApply(result -> first(result, offset));
    }

    /** See {@link TrailingGapProbe#confirms}. */
    CompletableFuture<Boolean> endsIn(MirrorPartition partition, TrailingGap gap) {
        return gaps.confirms(partition, gap);
    }

    /** Fetches one batch of one partition. The caller must close the response. */
    CompletableFuture<FetchResult> fetchAt(MirrorPartition partition, SourceTopic topic, long offset) {
        SourceTopic.Partition atSource;
        try {
            atSource = SourceEffects.partition(topic, partition);
        } catch (CompletionException e) {
            return CompletableFuture.failedFuture(e);
        }
        FetchPosition position = new FetchPosition(
                new TopicIdPartition(topic.idThere(), SourceEffects.name(partition)),
                offset,
                atSource.epoch(),
                -1,
                ONE_BATCH);
        return request(() -> fetches.fetch(atSource.leaderId(), position));
    }

    private static Optional<BatchHeader> first(FetchResult result, long offset) {
        try (result) {
            for (FetchedPartition fetched : result.partitions()) {
                if (fetched.error() == Errors.OFFSET_OUT_OF_RANGE) {
                    return Optional.empty();
                }
                if (PartitionFailures.ofSource(fetched.error()) == FailureCode.SOURCE_UNAUTHORIZED) {
                    // Keeps the source's error code, which the comparison of a log's tail must distinguish from a
                    // transient error.
                    throw WireException.found(fetched.error(), "the source returned " + fetched.error());
                }
                if (fetched.error() != Errors.NONE) {
                    throw new CompletionException(
                            SourceEffects.refused(fetched.error(), "the source returned " + fetched.error()));
                }
                for (BatchHeader batch : RecordBatches.headers(fetched.records())) {
                    if (batch.lastOffset() >= offset) {
                        return Optional.of(batch);
                    }
                }
            }
            return Optional.empty();
        }
    }

    /** Reads from the source's state topic how far a mirror on the source has replicated this partition from our cluster. */
    CompletableFuture<SourcePosition> position(MirrorPartition partition) {
        return request(() -> positions.of(new MirrorPartition(partition.id(), sourceName(partition.topic()))));
    }

    /** See {@link ReverseMirrors#evidence}. Fails if the source's state topic cannot be read. */
    CompletableFuture<Optional<ReverseMirrors.StopEvidence>> stopEvidence(MirrorPartition partition) {
        return state((view, own) -> ReverseMirrors.evidence(view, own, sourceName(partition.topic()), partition.id()))
                .thenApply(found -> found.flatMap(evidence -> evidence));
    }

    /** Returns the chain of mirrors through which the source received each topic. Topics that originate on the source are omitted. */
    CompletableFuture<Map<String, List<Hop>>> upstream(Map<String, UUID> topics) {
        return positions.upstream(sourceNames(topics)).thenApply(this::localNames);
    }

    /** Reads which of the topics the source has mirrored from this cluster. */
    CompletableFuture<Map<String, FormerMirror>> formerMirrors(Map<String, UUID> topics) {
        return positions.formerMirrors(sourceNames(topics)).thenApply(this::localNames);
    }

    private Map<String, UUID> sourceNames(Map<String, UUID> topics) {
        Map<String, UUID> renamed = new HashMap<>();
        topics.forEach((topic, id) -> renamed.put(sourceName(topic), id));
        return renamed;
    }

    private <T> Map<String, T> localNames(Map<String, T> byTopic) {
        Map<String, T> renamed = new HashMap<>();
        byTopic.forEach((topic, value) -> policy.names().local(topic).ifPresent(name -> renamed.put(name, value)));
        return renamed;
    }

    <T> CompletableFuture<Optional<T>> state(BiFunction<StateView, String, T> question) {
        return request(() -> positions.read(question));
    }

    /** The records in the source's state topic have the source's names, and no client translates them. */
    private String sourceName(String topic) {
        return policy.names().source(topic).orElse(topic);
    }
}
