// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import io.kmirrord.bridge.kafka.rpo.DelayedResponse;
import io.kmirrord.bridge.link.Hook;
import io.kmirrord.bridge.wire.Phase;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.UnsupportedForMessageFormatException;
import org.apache.kafka.storage.internals.log.AppendOrigin;
import org.apache.kafka.storage.internals.log.LogAppendInfo;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The check before every append on a leader, under the partition's read lock. An append may have passed the first hook long ago, so it is
 * checked again against the current fence (hazards.md#late-client-append). Thread-safe.
 */
final class Gate {
    private static final Logger LOG = LoggerFactory.getLogger("io.kmirrord.bridge.gate");

    private static final String LATE_WRITE = "a produce request that was in flight when the fence was applied";

    /** Preallocated, because the gate may fail for lack of memory. Clients retry on this error. */
    private final RuntimeException undecided = new NotEnoughReplicasException(
            "the topic is mirrored, and the storage bridge failed to check a write: see the broker's log");

    private final FenceView fences;
    private final ResetKeeper resets;
    private final Refusals refusals;
    private final RejectedBatches rejected;

    Gate(FenceView fences, ResetKeeper resets, Refusals refusals, RejectedBatches rejected) {
        this.fences = fences;
        this.resets = resets;
        this.refusals = refusals;
        this.rejected = rejected;
    }

    /**
     * Returns null to allow the append; otherwise a RuntimeException to throw or a LogAppendInfo to return instead. A failure in this
     * method never allows an append to a topic with a fence.
     */
    @Nullable
    Object decide(UnifiedLog log, Object records, int leaderEpoch, AppendOrigin origin) {
        Object verdict = verdict(log, records, leaderEpoch, origin);
        if (origin != AppendOrigin.CLIENT) {
            return verdict;
        }
        if (verdict == null && rejected.wouldOvertake(log, records)) {
            verdict = new NotEnoughReplicasException(
                    "an earlier batch of this producer was rejected while the partition was closed; retry in order");
        }
        if (verdict instanceof NotEnoughReplicasException) {
            try {
                rejected.note(log.topicPartition(), records);
            } catch (Throwable t) {
                return undecided(Hook.APPEND, log, t);
            }
        }
        return verdict;
    }

    private @Nullable Object verdict(UnifiedLog log, Object records, int leaderEpoch, AppendOrigin origin) {
        RuntimeException held = origin == AppendOrigin.CLIENT && fences.anyHold() ? held(log) : null;
        if (held != null) {
            return held;
        }
        RuntimeException limited =
                origin == AppendOrigin.CLIENT && !fences.rpo().isEmpty() ? limited(log, records, leaderEpoch) : null;
        if (limited != null) {
            return limited;
        }
        MirroredPart part = fences.mirrored(log);
        if (part == null) {
            return null;
        }
        try {
            return decide(log, leaderEpoch, origin, part);
        } catch (Throwable t) {
            return undecided(Hook.APPEND, log, t);
        }
    }

    private @Nullable RuntimeException held(UnifiedLog log) {
        try {
            TopicPartition partition = log.topicPartition();
            String reason = fences.closedByHold(log.topicId().orElse(Uuid.ZERO_UUID), partition);
            return reason == null
                    ? null
                    : new NotEnoughReplicasException(refusals.refused(partition.topic(), LATE_WRITE, reason));
        } catch (Throwable t) {
            return undecided(Hook.APPEND, log, t);
        }
    }

    private @Nullable RuntimeException limited(UnifiedLog log, Object records, int leaderEpoch) {
        Uuid topicId = log.topicId().orElse(Uuid.ZERO_UUID);
        if (!fences.rpo().enforces(topicId)) {
            return null;
        }
        try {
            String reason = fences.rpo().rejection(topicId, log.topicPartition(), leaderEpoch);
            if (reason == null && fences.rpo().isSynchronous(topicId) && !DelayedResponse.covers(records)) {
                reason = "topic '" + log.topicPartition().topic()
                        + "' has an RPO limit of 0 that was not applied to this request; retry";
            }
            return reason == null
                    ? null
                    : new NotEnoughReplicasException(
                            refusals.refused(log.topicPartition().topic(), "a produce request", reason));
        } catch (Throwable t) {
            return undecided(Hook.APPEND, log, t);
        }
    }

    private RuntimeException undecided(Hook hook, UnifiedLog log, Throwable failure) {
        try {
            HookFailures.count(hook);
            LOG.error("{}: rejected a write because the fence check failed", log.topicPartition(), failure);
        } catch (Throwable t) {
            return undecided; // without memory, nothing can be logged
        }
        return undecided;
    }

    private @Nullable Object decide(UnifiedLog log, int leaderEpoch, AppendOrigin origin, MirroredPart part) {
        TopicPartition partition = log.topicPartition();
        FenceEntry fence = part.fence();
        Phase phase = part.phase();
        return switch (GateDecision.of(phase, origin)) {
            case PASS -> null;
            case RESET_AND_PASS -> reset(log, leaderEpoch, origin, part);
            case REFUSE ->
                new PolicyViolationException(
                        refusals.refused(partition.topic(), LATE_WRITE, FenceText.refusal(partition.topic(), fence)));
            case DELAY ->
                new NotEnoughReplicasException(
                        refusals.refused(partition.topic(), LATE_WRITE, FenceText.delay(partition.topic(), fence)));
            case SWALLOW -> swallow(log, FenceText.swallowed(partition.topic(), fence, phase));
        };
    }

    /**
     * Responds to the coordinator as if its marker were written. The coordinator is then done with this partition, and neither side logs
     * anything. Any exception with the same effect would log an ERROR line on this broker and another line on the coordinator, for each
     * rejected transaction below TV2 (hazards.md#log-flood). Any other writer of a marker, such as an operator's tool, gets the error.
     */
    private Object swallow(UnifiedLog log, String reason) {
        refusals.refused(log.topicPartition().topic(), "a transaction marker", reason);
        return refusals.isOfCoordinator()
                ? LogAppendInfo.unknownLogAppendInfoWithLogStartOffset(log.logStartOffset())
                : new UnsupportedForMessageFormatException(reason);
    }

    /** Returns the exception to throw instead of deleting records for a client, or null to delete them. */
    @Nullable
    RuntimeException refuseDelete(UnifiedLog log) {
        MirroredPart part = fences.mirrored(log);
        if (part == null || !part.isFenced()) {
            return null;
        }
        try {
            TopicPartition partition = log.topicPartition();
            String reason = FenceText.refusal(partition.topic(), part.fence());
            return new PolicyViolationException(refusals.refused(partition.topic(), "a DeleteRecords request", reason));
        } catch (Throwable t) {
            return undecided(Hook.LOG_START, log, t);
        }
    }

    private @Nullable RuntimeException reset(UnifiedLog log, int leaderEpoch, AppendOrigin origin, MirroredPart part) {
        try {
            resets.ensure(log, leaderEpoch, part);
            return null;
        } catch (Throwable t) {
            HookFailures.count(Hook.APPEND);
            LOG.error("{}: failed to remove the producer state of the mirrored records", log.topicPartition(), t);
            if (origin != AppendOrigin.CLIENT) {
                return null; // a marker matches no batch; rejecting it would make its coordinator spin
            }
            return new NotEnoughReplicasException(
                    "topic '" + log.topicPartition().topic()
                            + "' cannot accept writes on this broker: see the broker's log, logger io.kmirrord.bridge.gate");
        }
    }
}
