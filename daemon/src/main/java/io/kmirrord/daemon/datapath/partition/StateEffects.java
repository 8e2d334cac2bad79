// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.TombstoneHistory;
import io.kmirrord.statemachine.Effect;
import io.kmirrord.statemachine.Event;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statetopic.StateTopic;
import io.kmirrord.statetopic.StateTopicException;
import io.kmirrord.statetopic.StateWriter;
import io.kmirrord.statetopic.kafka.Problems;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes states. Thread-safe. */
final class StateEffects {
    private static final Logger LOG = LoggerFactory.getLogger(StateEffects.class);
    /** Long enough for the view to have read what was just written, and for a stop to finish without waiting for the tombstones. */
    private static final long TIDY_AFTER_MS = 4_000;

    /** Longer than the steps between a stop's announced states and its next persisted one normally take. */
    private static final long ANNOUNCE_AFTER_MS = 3_000;

    private static final long RETRY_MS = 1_000;

    private final StateTopic topic;
    private final StateWriter writer;
    private final RepeatedCauses causes = new RepeatedCauses();
    /** The announced states that have been neither written nor replaced. */
    private final Map<PartitionId, StateRecord> announced = new ConcurrentHashMap<>();
    /** The write of each partition that has not been acknowledged. */
    private final Map<PartitionId, Cancellation> unacknowledged = new ConcurrentHashMap<>();

    StateEffects(StateTopic topic, StateWriter writer) {
        this.topic = topic;
        this.writer = writer;
    }

    /**
     * Writes a state, and retries until it is acknowledged. Never completes if that has become impossible (fenced, lost, closed): the
     * daemon then stops acting, and the waiting effects are abandoned. Fails only if a later leadership has replaced the state.
     */
    CompletableFuture<Optional<Event>> persist(MirrorPartition partition, Effect.PersistState effect) {
        CompletableFuture<Optional<Event>> done = new CompletableFuture<>();
        announced.remove(partition.id());
        write(partition, record(partition, effect.recorded()), effect.recorded(), replaceWrite(partition.id()), done);
        return done;
    }

    /**
     * A write can only be unacknowledged here if nothing waits for it: it was announced, or its leadership has ended. The next state beats
     * it in every view, so it is neither sent nor retried any more.
     */
    private Cancellation replaceWrite(PartitionId id) {
        Cancellation next = new Cancellation();
        Optional.ofNullable(unacknowledged.put(id, next)).ifPresent(Cancellation::cancel);
        return next;
    }

    /**
     * Hands a state to the writer only if no later one follows soon, because that would include it. It is written once: a retry could
     * land after a later state with the same key, and compaction would then keep the older one (I11).
     */
    void announce(MirrorPartition partition, Effect.AnnounceState effect) {
        if (announced.put(partition.id(), record(partition, effect.recorded())) == null) {
            later(ANNOUNCE_AFTER_MS, () -> writeAnnounced(partition));
        }
    }

    private void writeAnnounced(MirrorPartition partition) {
        // Within the map's lock, so that a persisted state cannot overtake this one.
        announced.computeIfPresent(partition.id(), (id, record) -> {
            Cancellation write = replaceWrite(id);
            var _ = write.untilCancelled(() -> writer.write(List.of(record))).whenComplete((nothing, problem) -> {
                unacknowledged.remove(id, write);
                if (problem != null && !write.isCancelled()) {
                    warn(partition, "failed to write the progress of the stop", problem);
                }
            });
            return null;
        });
    }

    /** Reads the recorded tombstone retention of a partition's source topic. */
    CompletableFuture<TombstoneHistory> tombstones(MirrorPartition partition) {
        return topic.read(view -> view.desiredTopic(partition.id().mirror(), partition.topic())
                .map(desired -> TombstoneHistory.ofSource(view, desired))
                .orElse(TombstoneHistory.NONE));
    }

    private static StateRecord record(MirrorPartition partition, Recorded recorded) {
        RecordKey key = new RecordKey.MirrorPartitionState(
                partition.id().mirror(),
                partition.id().topicId(),
                partition.id().partition(),
                recorded.id().generation(),
                recorded.id().leaderEpoch());
        return new StateRecord(key, new RecordValue.MirrorPartitionState(partition.topic(), recorded));
    }

    private void write(
            MirrorPartition partition,
            StateRecord record,
            Recorded recorded,
            Cancellation write,
            CompletableFuture<Optional<Event>> done) {
        var _ = write.untilCancelled(() -> writer.write(List.of(record))).whenComplete((nothing, problem) -> {
            if (problem == null) {
                unacknowledged.remove(partition.id(), write);
                later(TIDY_AFTER_MS, () -> tidy(partition.id(), recorded));
                done.complete(Optional.empty());
            } else if (write.isCancelled()) {
                done.completeExceptionally(problem);
            } else if (isFinal(problem)) {
                unacknowledged.remove(partition.id(), write);
                warn(partition, "the state can no longer be written", problem);
            } else {
                warn(partition, "failed to write the state; retrying", problem);
                later(RETRY_MS, () -> write(partition, record, recorded, write, done));
            }
        });
    }

    private void warn(MirrorPartition partition, String what, Throwable problem) {
        if (causes.shouldWarn(what, System.nanoTime())) {
            LOG.warn("{}: {}: {}", partition, what, problem.getMessage());
        } else {
            LOG.info("{}: {}: {}", partition, what, problem.getMessage());
        }
    }

    private static void later(long delayMs, Runnable task) {
        // On the timer's own thread: tasks do not block, and thousands of partitions arrive simultaneously.
        CompletableFuture.delayedExecutor(delayMs, TimeUnit.MILLISECONDS, Runnable::run)
                .execute(task);
    }

    /** Writes tombstones for the states that this one replaced, once all readers can see this one. */
    private void tidy(PartitionId id, Recorded recorded) {
        var _ = topic.read(view -> view.partition(id)
                        .filter(winner -> winner.id().generation()
                                        == recorded.id().generation()
                                && winner.id().leaderEpoch() == recorded.id().leaderEpoch())
                        .map(winner -> view.beaten(id))
                        .orElse(List.of()))
                .thenCompose(beaten -> beaten.isEmpty()
                        ? CompletableFuture.<Void>completedFuture(null)
                        : writer.write(beaten.stream()
                                .map(key -> new StateRecord(key, null))
                                .toList()))
                .whenComplete((nothing, problem) -> {
                    if (problem != null && !isFinal(problem)) {
                        // The next state of this partition retries.
                        LOG.debug("{}: older states were not tombstoned: {}", id, problem.getMessage());
                    }
                });
    }

    /** Returns whether a failure is permanent. */
    private static boolean isFinal(Throwable problem) {
        return Problems.unwrap(problem) instanceof StateTopicException known
                && switch (known.reason()) {
                    case FENCED, LOST, CLOSED, INVALID -> true;
                    default -> false;
                };
    }
}
