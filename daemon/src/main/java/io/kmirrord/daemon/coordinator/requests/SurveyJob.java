// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.requests;

import static io.kmirrord.daemon.shard.Calls.await;

import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.shard.NoAnswerException;
import io.kmirrord.statemachine.codec.OutcomeParts;
import io.kmirrord.statemachine.codec.SurveyCodec;
import io.kmirrord.statemachine.settings.Plural;
import io.kmirrord.statemachine.survey.SourceSurvey;
import io.kmirrord.statemachine.view.DaemonRequest;
import io.kmirrord.statemachine.view.RecordKey;
import io.kmirrord.statemachine.view.RecordValue;
import io.kmirrord.statemachine.view.StateRecord;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves a request for live source offsets, and writes the outcome before the request expires. Blocks.
 *
 * @param checks starts, on other threads, the checks of the destination that can block a promotion
 */
public record SurveyJob(
        Surveyor surveyor,
        Supplier<CompletableFuture<Void>> checks,
        RecordKey.Request key,
        DaemonRequest.SurveyRequest request) {
    private static final Logger LOG = LoggerFactory.getLogger(SurveyJob.class);

    /** A failover may be waiting for the offsets, so the checks get only part of the remaining time. */
    private static final int CHECKS_SHARE = 4;

    /** Time reserved for writing the outcome before the request expires. */
    private static final Duration MARGIN = Duration.ofSeconds(1);

    private static final SurveyCodec CODEC = new SurveyCodec();

    public void run() {
        MirrorCalls calls = surveyor.calls();
        Duration left = Duration.ofMillis(request.expiresMs() - calls.nowMs());
        if (left.isNegative()) {
            return;
        }
        Duration limit = left.compareTo(MARGIN.multipliedBy(2)) > 0 ? left.minus(MARGIN) : left.dividedBy(2);
        RecordValue.Outcome outcome;
        try {
            outcome = store(calls, surveyor.survey(request.topics(), limit).survey());
            renewFindings(calls);
        } catch (RejectedException e) {
            outcome = e.outcome();
        } catch (NoAnswerException e) {
            outcome = DiffOutcome.refused("DESTINATION_UNREADABLE", String.valueOf(e.getMessage()));
        }
        calls.answer(key, outcome);
    }

    /** A promotion repeats these checks, so its plan must not rely on their last periodic result. */
    private void renewFindings(MirrorCalls calls) {
        long limitMs = Math.max(0, request.expiresMs() - calls.nowMs() - MARGIN.toMillis()) / CHECKS_SHARE;
        try {
            await(() -> checks.get().orTimeout(limitMs, TimeUnit.MILLISECONDS));
        } catch (NoAnswerException e) {
            LOG.debug("mirror {}: the plan uses the last periodic checks of the destination", calls.mirror(), e);
        }
    }

    /** Writes one part at a time, so that the states of partitions do not wait behind megabytes. */
    private RecordValue.Outcome store(MirrorCalls calls, SourceSurvey survey) {
        List<RecordValue.Outcome> parts =
                OutcomeParts.split(CODEC.encode(survey), calls.state().nodeId(), survey.atMs());
        for (int number = 0; number < parts.size(); number++) {
            RecordKey part = new RecordKey.RequestOutcome(key.mirror(), OutcomeParts.id(key.requestId(), number));
            calls.state().write(List.of(new StateRecord(part, parts.get(number))));
        }
        return new RecordValue.Outcome(
                true,
                "read the offsets of " + Plural.of(survey.topics().size(), "topic"),
                -1,
                0,
                OutcomeParts.announced(parts.size()));
    }
}
