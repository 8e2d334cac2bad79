// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.topics;

import io.kmirrord.daemon.controller.DrainReport;
import io.kmirrord.daemon.coordinator.job.DestinationAccess;
import io.kmirrord.daemon.coordinator.job.DownNodes;
import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.job.Refusal;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.permission.Role;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.statemachine.RefusalCode;
import io.kmirrord.statemachine.decision.ProducerIdRange;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the destination's new producer ids apart from those in mirrored batches (hazards.md#producer-id-collision). It
 * reserves a range at the controller, then checks that every broker has used up its older ids. Runs before each start,
 * because only a request shows whether a broker still holds older ids. Blocks.
 *
 * @param nodes of the destination
 * @param expiresMs of the start request
 */
record ProducerIdJob(MirrorCalls calls, DestinationAccess.Nodes nodes, long expiresMs) {
    private static final Logger LOG = LoggerFactory.getLogger(ProducerIdJob.class);
    /** Timeout for the controller's response, including an election. */
    private static final Duration ANSWER = Duration.ofSeconds(15);
    /** Timeout for a few thousand responses from each broker, on a busy cluster. */
    private static final Duration DRAIN = Duration.ofSeconds(30);
    /** An overloaded broker needs longer. Each drain continues where the last one ended. */
    private static final int MOST_DRAINS = 5;
    /** Time reserved for writing the outcome before the start request expires. */
    private static final Duration MARGIN = Duration.ofSeconds(1);

    /**
     * @param sourceClusterId null only if the source has none
     * @throws RefusedException if ids may still be the source's
     */
    void run(@Nullable String sourceClusterId) {
        ProducerIdRange range = range(sourceClusterId);
        long present = reserve(range.base());
        ProducerIdRange.Verdict verdict = range.judge(present);
        while (verdict instanceof ProducerIdRange.Raise raise) {
            LOG.info(
                    "mirror {}: the next producer id {} may be one of the source's, goes on to {}",
                    calls.mirror(),
                    present,
                    raise.next());
            present = reserve(raise.next());
            verdict = range.judge(present);
        }
        if (verdict instanceof ProducerIdRange.Keep keep) {
            LOG.info(
                    "mirror {}: producer ids of the destination's own are from {} on{}",
                    calls.mirror(),
                    keep.least(),
                    keep.least() == range.base()
                            ? ""
                            : ", above its own range: reserved earlier, or the source's came in between");
            drain(keep.least() == range.base(), keep.least(), keep.least());
        }
    }

    /**
     * Fails where {@link #run} would, but reserves nothing: it reads the next id at the controller, and takes any id from each
     * broker, as an idempotent producer does.
     */
    void check(@Nullable String sourceClusterId) {
        ProducerIdRange range = range(sourceClusterId);
        // The next id is never below 0, so the controller only reports it.
        ProducerIdRange.Verdict verdict = range.judge(reserve(0));
        while (verdict instanceof ProducerIdRange.Raise raise) {
            verdict = range.judge(raise.next());
        }
        if (verdict instanceof ProducerIdRange.Keep keep) {
            drain(keep.least() == range.base(), keep.least(), 1);
        }
    }

    private ProducerIdRange range(@Nullable String sourceClusterId) {
        return ProducerIdRange.of(calls.parts().topic().clusterId(), sourceClusterId == null ? "" : sourceClusterId);
    }

    /** Returns the id from which the cluster now assigns producer ids. */
    private long reserve(long next) {
        Duration within = atMost(ANSWER);
        try {
            return calls.parts().controller().reserveProducerIds(next, within);
        } catch (NoAnswerException e) {
            throw new RefusedException(
                    RefusalCode.PRODUCER_IDS_NOT_RESERVED,
                    "cannot reserve producer ids: "
                            + (e.reason() instanceof TimeoutException
                                    ? "no active controller responded within " + within.toMillis() + " ms"
                                    : e.getMessage()));
        }
    }

    /** Takes ids until each broker assigns {@code until} or more; {@code least} is the first id of the reserved range. */
    private void drain(boolean sameRange, long least, long until) {
        DownNodes down = calls.downNodes();
        DestinationAccess.Nodes brokers = down.toDrain(nodes, sameRange);
        DrainReport report;
        try {
            int attempts = 0;
            do {
                report = calls.parts().destination().drainProducerIds(brokers, until, atMost(DRAIN));
            } while (report.needsMoreTime()
                    && ++attempts < MOST_DRAINS
                    && atMost(DRAIN).compareTo(MARGIN) > 0);
        } catch (NoAnswerException e) {
            throw notDrained("cannot request producer ids from the brokers: " + e.getMessage(), false);
        }
        if (report.undrained().values().stream().anyMatch(why -> why.unauthorized())) {
            throw new RefusedException(
                    RefusalCode.PRODUCER_IDS_UNAUTHORIZED,
                    "the daemons' principal is not authorized to request producer ids: " + report.text() + "; "
                            + Permission.IDEMPOTENT_WRITE.onCluster().advice(Role.DAEMON) + ", then retry the start");
        }
        if (!report.undrained().isEmpty()) {
            boolean untilDown = down.toDrain(nodes.allDown(), sameRange).brokers().stream()
                    .noneMatch(report.undrained()::containsKey);
            String text = report.undrained().size() + " of "
                    + Plural.of(report.brokers().size(), "registered broker") + " may still assign producer ids below "
                    + least + ", which can collide with those in mirrored batches: " + report.text()
                    + ". Restore these brokers, or unregister any that were permanently removed, then retry the start"
                    + DownNodes.override(brokers.down());
            throw notDrained(text, untilDown);
        }
    }

    private static RefusedException notDrained(String text, boolean untilDown) {
        return new RefusedException(new Refusal(RefusalCode.PRODUCER_IDS_NOT_DRAINED, text, untilDown));
    }

    private Duration atMost(Duration patience) {
        long left = expiresMs - calls.nowMs() - MARGIN.toMillis();
        return Duration.ofMillis(Math.max(0, Math.min(patience.toMillis(), left)));
    }
}
