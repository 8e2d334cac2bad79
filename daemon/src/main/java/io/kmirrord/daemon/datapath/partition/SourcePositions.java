// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.view.FormerMirror;
import io.kmirrord.model.view.Hop;
import io.kmirrord.model.view.StateView;
import io.kmirrord.protocol.ClusterMetadata;
import io.kmirrord.protocol.TopicSelection;
import io.kmirrord.protocol.WireClient;
import io.kmirrord.protocol.net.Futures;
import io.kmirrord.protocol.net.SharedRequests;
import io.kmirrord.statemachine.SourcePosition;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statetopic.Health;
import io.kmirrord.statetopic.StateTopic;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.StateTopicException;
import io.kmirrord.statetopic.StateTopicException.Reason;
import io.kmirrord.statetopic.client.StateClients;
import io.kmirrord.statetopic.kafka.Login;
import io.kmirrord.statetopic.kafka.Problems;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Reads the source's own state topic, to learn where the source stopped mirroring from this cluster and through which mirrors it received
 * its topics. The topic counts as absent only if the source's metadata reports it as missing, it has never been written to, or it belongs to Kafka; any read failure is
 * {@link SourcePosition.Unreadable} (hazards.md#full-copy-after-a-drill). Thread-safe.
 */
final class SourcePositions implements AutoCloseable {
    /** The minimum idle time before the reader is closed, so that one reader serves all partitions that prepare together. */
    private static final long KEEP_OPEN_S = 60;

    private final StateTopicConfig config;
    private final String ownClusterId;
    private final SharedRequests<String, ClusterMetadata> metadata;
    private @Nullable CompletableFuture<StateTopic> open;
    /** The id of a topic that was found to be Kafka's own, which need not be opened again. */
    private volatile @Nullable Uuid ofKafka;

    private long uses;
    private boolean closed;

    /**
     * Creates a reader.
     *
     * @param config of the source's state topic
     * @param ownClusterId of the destination
     */
    SourcePositions(WireClient client, StateTopicConfig config, String ownClusterId) {
        this.metadata = new SharedRequests<>(topics -> client.metadata(new TopicSelection.Names(Set.copyOf(topics)))
                .whenComplete((response, rejected) -> {
                    if (rejected != null) {
                        // The reader would otherwise keep reconnecting and authenticating automatically.
                        disconnect();
                    }
                }));
        this.config = config;
        this.ownClusterId = ownClusterId;
    }

    CompletableFuture<SourcePosition> of(MirrorPartition partition) {
        return ask(
                SourcePosition.Absent::new,
                view -> ReverseMirrors.judge(view, ownClusterId, partition.topic(), partition.id()),
                SourcePosition.Unreadable::new);
    }

    /**
     * Reads the mirrors through which the source received its topics; none if it has no state topic.
     *
     * @return fails if that cannot be read
     */
    CompletableFuture<Map<String, List<Hop>>> upstream(Map<String, UUID> topics) {
        return byTopic(view -> Upstream.of(view, ownClusterId, topics));
    }

    /**
     * Reads which topics the source has mirrored from this cluster; none if it has no state topic.
     *
     * @return fails if that cannot be read
     */
    CompletableFuture<Map<String, FormerMirror>> formerMirrors(Map<String, UUID> topics) {
        return byTopic(view -> FormerMirror.read(view, ownClusterId, topics));
    }

    private <T> CompletableFuture<Map<String, T>> byTopic(Function<StateView, Map<String, T>> question) {
        return read((view, clusterId) -> question.apply(view)).thenApply(found -> found.orElseGet(Map::of));
    }

    /**
     * Reads the source's state topic; empty if it has none.
     *
     * @param question is also given the destination's cluster id
     * @return fails if the topic cannot be read
     */
    <T> CompletableFuture<Optional<T>> read(BiFunction<StateView, String, T> question) {
        return ask(Optional::empty, view -> Optional.of(question.apply(view, ownClusterId)), why -> {
            throw new CompletionException(new EffectFailure(FailureCode.POSITION_UNREADABLE, why));
        });
    }

    /** Cancelling the result withdraws a question that waits for the source's metadata. */
    private <T> CompletableFuture<T> ask(
            Supplier<T> absent, Function<StateView, T> question, Function<String, T> unreadable) {
        CompletableFuture<ClusterMetadata> greeted = metadata.send(config.stateTopic());
        CompletableFuture<T> result = greeted.thenCompose(answer -> {
            Errors error = error(answer);
            if (error == Errors.UNKNOWN_TOPIC_OR_PARTITION) {
                return CompletableFuture.completedFuture(absent.get());
            }
            if (error != Errors.NONE) {
                String grant = error == Errors.TOPIC_AUTHORIZATION_FAILED
                        ? "; "
                                + Login.grantee(config.clientProperties())
                                        .needs(
                                                Permission.READ_STATE.on(config.stateTopic()),
                                                Permission.DESCRIBE_STATE_CONFIGS.on(config.stateTopic()))
                        : "";
                return CompletableFuture.completedFuture(
                        unreadable.apply(text("the source returned " + error + " for it" + grant)));
            }
            ClusterMetadata.Topic found = answer.topics().stream()
                    .filter(topic -> config.stateTopic().equals(topic.name()))
                    .findFirst()
                    .orElseThrow();
            if (found.id().equals(ofKafka)) {
                return CompletableFuture.completedFuture(absent.get());
            }
            CompletableFuture<StateTopic> opening = topic();
            return opening.thenCompose(topic -> {
                        requireSame(answer.clusterId(), topic, opening);
                        return topic.readToEnd(question);
                    })
                    .exceptionally(problem -> {
                        Throwable cause = Problems.unwrap(problem);
                        if (belongsToKafka(found.internal(), cause)) {
                            ofKafka = found.id();
                            return absent.get();
                        }
                        return isEmpty(cause)
                                ? absent.get()
                                : unreadable.apply(text(String.valueOf(cause.getMessage())));
                    });
        });
        return Futures.cancelling(greeted, result);
    }

    /**
     * Kafka's native mirroring reserves the default name. The flag alone proves nothing: a broker sets it by name, also for
     * a state topic that kmirrord wrote before the upgrade.
     *
     * @param internal the topic's flag in the source's metadata
     * @param failure of opening it
     */
    static boolean belongsToKafka(boolean internal, Throwable failure) {
        return internal
                && failure instanceof StateTopicException known
                && (known.reason() == Reason.NATIVE_MIRRORING
                        || known.reason() == Reason.FOREIGN_FORMAT
                        || known.reason() == Reason.NOT_FOUND
                        || known.reason() == Reason.EMPTY);
    }

    /** The source's daemons create their state topic when they learn of a mirror, which is just when its partitions first read it. */
    static boolean isEmpty(Throwable failure) {
        return failure instanceof StateTopicException known && known.reason() == Reason.EMPTY;
    }

    /** The reader has its own connections, which may have reached another cluster when it was opened. */
    private void requireSame(@Nullable String clusterId, StateTopic topic, CompletableFuture<StateTopic> opening) {
        if (clusterId != null && !clusterId.equals(topic.clusterId())) {
            drop(opening);
            throw new IllegalStateException(
                    "it was read from cluster " + topic.clusterId() + "; accepted: " + clusterId);
        }
    }

    private String text(String why) {
        return config.stateTopic() + " of the source: " + why;
    }

    private Errors error(ClusterMetadata answer) {
        return answer.topics().stream()
                .filter(topic -> config.stateTopic().equals(topic.name()))
                .map(ClusterMetadata.Topic::error)
                .findFirst()
                .orElse(Errors.UNKNOWN_SERVER_ERROR);
    }

    private synchronized CompletableFuture<StateTopic> topic() {
        if (closed) {
            return CompletableFuture.failedFuture(new IllegalStateException("closed"));
        }
        uses++;
        CompletableFuture<StateTopic> present = open;
        if (present != null && isUsable(present)) {
            return present;
        }
        if (present != null) {
            drop(present);
        }
        CompletableFuture<StateTopic> opening = StateClients.openCurrent(config);
        open = opening;
        dropUnused(opening);
        return opening;
    }

    /** A deleted and recreated topic is a different topic. */
    private static boolean isUsable(CompletableFuture<StateTopic> opening) {
        return !opening.isCompletedExceptionally()
                && (!opening.isDone() || opening.join().health().state() != Health.State.LOST);
    }

    /** Repeated requests keep the reader open, because rereading the topic each time costs more. */
    @SuppressWarnings("ReferenceEquality") // A later attempt is another future.
    private synchronized void dropUnused(CompletableFuture<StateTopic> opening) {
        long before = uses;
        CompletableFuture.delayedExecutor(KEEP_OPEN_S, TimeUnit.SECONDS).execute(() -> {
            synchronized (this) {
                if (uses == before) {
                    drop(opening);
                } else if (open == opening) {
                    dropUnused(opening);
                }
            }
        });
    }

    @SuppressWarnings("ReferenceEquality") // A later attempt is another future.
    private synchronized void drop(CompletableFuture<StateTopic> opening) {
        if (open == opening) {
            open = null;
        }
        var _ = opening.thenAccept(StateTopic::close);
    }

    @Override
    public synchronized void close() {
        closed = true;
        disconnect();
    }

    private synchronized void disconnect() {
        CompletableFuture<StateTopic> present = open;
        if (present != null) {
            drop(present);
        }
    }
}
