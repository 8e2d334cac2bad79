// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.requests;

import static io.kmirrord.daemon.threads.Calls.await;

import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.sync.diff.Reading;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.codec.OutcomeParts;
import io.kmirrord.model.codec.SurveyCodec;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.survey.SourceSurvey;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.DaemonRequest.PromotionCheck;
import io.kmirrord.model.view.ObstacleLines;
import io.kmirrord.model.view.PromotionOutlook;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    /** A failover may be waiting for the offsets, so each further check gets only part of the remaining time. */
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
            outcome = respond(calls, surveyor.survey(request.topics(), limit));
        } catch (RejectedException e) {
            outcome = e.outcome();
        } catch (NoAnswerException e) {
            outcome = DiffOutcome.refused("DESTINATION_UNREADABLE", String.valueOf(e.getMessage()));
        }
        calls.answer(key, outcome);
    }

    private RecordValue.Outcome respond(MirrorCalls calls, Surveyor.Surveyed surveyed) {
        Map<String, String> details = new HashMap<>(OutcomeParts.announced(store(calls, surveyed.survey())));
        boolean renewed = renewFindings(calls);
        Optional<ObstacleLines> obstacles = lastingObstacles(calls, surveyed).map(PromotionReport::lines);
        details.putAll(
                new PromotionOutlook(obstacles.orElse(ObstacleLines.NONE), !renewed || obstacles.isEmpty()).details());
        String message =
                "read the offsets of " + Plural.of(surveyed.survey().topics().size(), "topic");
        return new RecordValue.Outcome(true, message, -1, 0, details);
    }

    /** A promotion repeats these checks, so its plan must not rely on their last periodic result. Returns whether they ended. */
    private boolean renewFindings(MirrorCalls calls) {
        try {
            await(() -> checks.get().orTimeout(share(calls).toMillis(), TimeUnit.MILLISECONDS));
            return true;
        } catch (NoAnswerException e) {
            LOG.info(
                    "mirror {}: a plan uses the last periodic checks of the destination: {}",
                    calls.mirror(),
                    e.reason().toString());
            return false;
        }
    }

    /** Returns the topics and partitions for which a promotion would be rejected without waiting; empty if that is unknown. */
    private Optional<List<Obstacle>> lastingObstacles(MirrorCalls calls, Surveyor.Surveyed surveyed) {
        Reading<List<Obstacle>> read = Reading.of(
                () -> {
                    RecordsLeft records =
                            RecordsLeft.read(calls, surveyed.survey(), surveyed.facts(), PromotionCheck.BEFORE_STOP);
                    return records.withoutReversed(calls).stream()
                            .flatMap(topic -> records.of(topic).stream())
                            .filter(obstacle -> obstacle.kind() != Obstacle.Kind.PASSING)
                            .toList();
                },
                share(calls));
        if (read.value() == null) {
            LOG.info(
                    "mirror {}: a plan lacks the obstacles of a promotion: {}",
                    calls.mirror(),
                    String.valueOf(read.problem()));
        }
        return Optional.ofNullable(read.value());
    }

    private Duration share(MirrorCalls calls) {
        return Duration.ofMillis(Math.max(1, (request.expiresMs() - calls.nowMs() - MARGIN.toMillis()) / CHECKS_SHARE));
    }

    /** Writes one part at a time, so that the states of partitions do not wait behind megabytes. Returns their number. */
    private int store(MirrorCalls calls, SourceSurvey survey) {
        List<RecordValue.Outcome> parts =
                OutcomeParts.split(CODEC.encode(survey), calls.state().nodeId(), survey.atMs());
        for (int number = 0; number < parts.size(); number++) {
            RecordKey part = new RecordKey.RequestOutcome(key.mirror(), OutcomeParts.id(key.requestId(), number));
            calls.state().write(List.of(new StateRecord(part, parts.get(number))));
        }
        return parts.size();
    }
}
