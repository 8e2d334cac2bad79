// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.bridge.client.BridgeClient;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.daemon.source.BridgeReads;
import io.kmirrord.statemachine.Effect;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.Event;
import io.kmirrord.statemachine.OffsetGaps;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statetopic.kafka.Problems;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes or omits the marks of a stop (decisions 0015 and 0016). Thread-safe; does not block. */
final class MarkEffects {
    private static final Logger LOG = LoggerFactory.getLogger(MarkEffects.class);

    /** How long followers get to confirm the log end offset, and the bridge to describe the log. */
    static final Duration PATIENCE = Duration.ofSeconds(10);

    private static final long POLL_MS = 100;

    private enum Decision {
        WRITE,
        /** One mark, whatever the gap. */
        MARK_ONLY,
        OMIT,
        RETRY
    }

    /** A follower flushes its leader epochs for each mark (decision 0020). */
    static final int AT_ONCE = 16;

    private final Turns turns;
    private final BridgeClient bridge;
    private final BridgeEffects local;
    private final MarkPolicy policy;
    private final Duration patience;
    private final RepeatedCauses causes = new RepeatedCauses();

    MarkEffects(BridgeClient bridge, MarkPolicy policy, Duration patience) {
        this.turns = turns(patience);
        this.bridge = bridge;
        this.local = new BridgeEffects(bridge, policy::isUpgraded, turns::pass);
        this.policy = policy;
        this.patience = patience;
    }

    /** A mark's turn lasts a tenth of the patience at most, so a partition that is stuck holds up no other for long. */
    static Turns turns(Duration patience) {
        return new Turns(AT_ONCE, patience.dividedBy(10));
    }

    CompletableFuture<Event> put(MirrorPartition partition, Effect.PutMark effect) {
        // Only a first partition can be that of a state log.
        return turns.send(
                partition,
                () -> (effect.lmo() > 0 || effect.gap() > 0)
                                && omits(partition, effect, partition.id().partition() == 0)
                        ? put(partition, effect, System.nanoTime() + patience.toNanos())
                        : write(partition, effect));
    }

    /** Cancels a partition's mark, unless it has been sent. */
    void withdraw(MirrorPartition partition) {
        turns.withdraw(partition);
    }

    private boolean omits(MirrorPartition partition, Effect.PutMark effect, boolean stateLog) {
        // A gap needs its marks, and wins: a skipped record is worse than a visible extra one.
        return effect.gap() == OffsetGaps.LOSSLESS
                || (effect.gap() == 0 && policy.isDelivered(partition))
                || policy.selects(partition, stateLog);
    }

    private CompletableFuture<Event> put(MirrorPartition partition, Effect.PutMark effect, long deadlineNs) {
        boolean last = System.nanoTime() - deadlineNs >= 0;
        return describe(partition, effect.id(), effect.lmo())
                .thenCompose(log -> decide(partition, effect, log))
                .exceptionally(problem -> failed(partition, Problems.unwrap(problem), last))
                .thenCompose(decision -> switch (decision) {
                    case WRITE -> write(partition, effect);
                    case MARK_ONLY -> writeMark(partition, effect);
                    case OMIT -> CompletableFuture.completedFuture(new Event.MarkPut(effect.id(), effect.lmo() - 1));
                    case RETRY -> retry(partition, effect, deadlineNs, last);
                });
    }

    private CompletableFuture<Event> write(MirrorPartition partition, Effect.PutMark effect) {
        return effect.gap() > 0 ? local.putGap(partition, effect.id(), effect.gap()) : writeMark(partition, effect);
    }

    private CompletableFuture<Event> writeMark(MirrorPartition partition, Effect.PutMark effect) {
        return local.putMark(partition, effect.id())
                .thenCompose(put -> withEarlierGap(partition, effect.lmo(), (Event.MarkPut) put));
    }

    /**
     * An earlier attempt may have left a gap that is no longer requested. Only statistics depend on it, so the stop continues regardless.
     */
    private CompletableFuture<Event> withEarlierGap(MirrorPartition partition, long lmo, Event.MarkPut put) {
        if (put.offset() - lmo < OffsetGaps.MIN) {
            return CompletableFuture.completedFuture(put);
        }
        return describe(partition, put.id(), lmo)
                .<Event>thenApply(log -> gapIn(log, put.id())
                        .filter(gap -> gap.offset() == put.offset())
                        .orElse(put))
                .exceptionally(problem -> {
                    LOG.info("{}: no offset gap is recorded: {}", partition, Problems.text(Problems.unwrap(problem)));
                    return put;
                });
    }

    private static Optional<Event.MarkPut> gapIn(Response.StopFacts log, EffectId id) {
        return Optional.of(new Event.MarkPut(id, log.marks().last(), log.marks().gap()))
                .filter(put -> put.gap() >= OffsetGaps.MIN);
    }

    private CompletableFuture<Decision> decide(
            MirrorPartition partition, Effect.PutMark effect, Response.StopFacts log) {
        long lmo = effect.lmo();
        if (!omits(partition, effect, log.stateLog())) {
            return CompletableFuture.completedFuture(Decision.WRITE);
        }
        if (log.logEndOffset() != lmo || log.logStartOffset() >= lmo) {
            return CompletableFuture.completedFuture(Decision.MARK_ONLY);
        }
        if (!log.replicated()) {
            return CompletableFuture.completedFuture(Decision.RETRY);
        }
        // No transaction is open, so a transactional log ends with a marker, which its readers must already skip.
        return local.headerAt(partition, lmo - 1)
                .thenApply(last -> last.stream().anyMatch(batch -> batch.isControl() && batch.producerId() >= 0)
                        ? Decision.MARK_ONLY
                        : Decision.OMIT);
    }

    /** A mark is permanent, so a failure is retried first. */
    private Decision failed(MirrorPartition partition, Throwable problem, boolean last) {
        if (!last) {
            return Decision.RETRY;
        }
        String cause = "the storage bridge cannot describe the log";
        String text =
                "{}: the stop writes the mark instead of omitting it, because {} ({}); see docs/applications/applications.md";
        if (causes.shouldWarn(cause, System.nanoTime())) {
            LOG.warn(text, partition, cause, Problems.text(problem));
        } else {
            LOG.info(text, partition, cause, Problems.text(problem));
        }
        return Decision.WRITE;
    }

    /** The mark would have to wait for the same replicas. */
    private CompletableFuture<Event> retry(
            MirrorPartition partition, Effect.PutMark effect, long deadlineNs, boolean last) {
        if (last) {
            return CompletableFuture.failedFuture(new EffectFailure(
                    FailureCode.NOT_ENOUGH_REPLICAS,
                    "the ISR is below min.insync.replicas, or one of its replicas has not fetched at offset "
                            + effect.lmo()));
        }
        return BridgeReads.after(POLL_MS).thenCompose(due -> put(partition, effect, deadlineNs));
    }

    /** An offset that has expired holds no client's record either. */
    CompletableFuture<Event> find(MirrorPartition partition, Effect.FindMark effect) {
        return describe(partition, effect.id(), effect.lmo())
                .thenApply(log -> gapIn(log, effect.id())
                        .orElse(new Event.MarkPut(
                                effect.id(),
                                log.controlAtLmo() || effect.lmo() < log.logStartOffset() ? -1 : effect.lmo() - 1)));
    }

    private CompletableFuture<Response.StopFacts> describe(MirrorPartition partition, EffectId id, long lmo) {
        return bridge.send(
                new Request.DescribeStop(partition.bridgeId(), id.leaderEpoch(), lmo), Response.StopFacts.class);
    }
}
