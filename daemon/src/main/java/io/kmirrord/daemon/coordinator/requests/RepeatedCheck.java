// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.requests;

import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.requests.Obstacle.Cause;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Repeats a comparison with the source until it has a result or its request expires. Confined to one thread; blocks. */
public final class RepeatedCheck {
    /** Time reserved for a last check, and for writing the outcome before the request expires. */
    private static final Duration MARGIN = Duration.ofSeconds(1);

    /** The longest time for which one survey can delay other requests. */
    private static final Duration SURVEY_LIMIT = Duration.ofSeconds(60);

    /** The most time that is reserved because the last check was slow. */
    private static final Duration SLOW_CHECK = Duration.ofSeconds(5);

    /** Survey failures that waiting does not resolve. */
    private static final Set<String> FINAL = Set.of("NO_MIRROR", "BAD_PATTERN");

    private final MirrorCalls calls;
    private final RecordKey.Request key;
    private final long expiresMs;
    private final Check check;

    private List<Obstacle> obstacles =
            List.of(Obstacle.passing(Cause.NOT_CHECKED, "the source has not been checked yet"));
    /** The obstacles of the last check that read the source. */
    private List<Obstacle> found = List.of();

    /** A comparison. */
    public abstract static class Check {
        /**
         * Compares once.
         *
         * @throws RejectedException if the source cannot be read
         * @throws NoAnswerException if the destination cannot be read
         */
        abstract Compared once(Duration limit);

        /** Returns the time between two comparisons. */
        abstract Duration pause();
    }

    /** @param done the outcome if there is no obstacle */
    record Compared(List<Obstacle> obstacles, RecordValue.Outcome done) {}

    public RepeatedCheck(MirrorCalls calls, RecordKey.Request key, long expiresMs, Check check) {
        this.calls = calls;
        this.key = key;
        this.expiresMs = expiresMs;
        this.check = check;
    }

    /** Checks once; returns the time until the next check, or null once the request has its outcome. */
    @Nullable
    public Duration run() {
        long startedMs = calls.nowMs();
        Duration left = Duration.ofMillis(expiresMs - startedMs).minus(MARGIN);
        RecordValue.Outcome outcome = left.compareTo(MARGIN) <= 0
                ? PromotionReport.notDone(calls.mirror(), obstacles, true)
                : attempt(left.compareTo(SURVEY_LIMIT) < 0 ? left : SURVEY_LIMIT);
        if (outcome == null && hasTimeForAnother(calls.nowMs() - startedMs)) {
            return check.pause();
        }
        calls.answer(key, outcome == null ? PromotionReport.notDone(calls.mirror(), obstacles, true) : outcome);
        return null;
    }

    /** An outcome after the expiry is lost: the operator would see an unresponsive coordinator instead of the obstacles. */
    private boolean hasTimeForAnother(long lastMs) {
        long neededMs = check.pause().plus(MARGIN).toMillis() + Math.min(lastMs, SLOW_CHECK.toMillis());
        return expiresMs - calls.nowMs() > neededMs;
    }

    /** Returns the outcome, or null while waiting may help. */
    private RecordValue.@Nullable Outcome attempt(Duration limit) {
        try {
            Compared compared = check.once(limit);
            found = compared.obstacles();
            obstacles = found;
            if (found.isEmpty()) {
                return compared.done();
            }
            return Obstacle.anyLasts(found) ? PromotionReport.notDone(calls.mirror(), found, false) : null;
        } catch (RejectedException e) {
            if (FINAL.contains(e.code())) {
                return e.outcome();
            }
            failed("the source cannot be read: " + e.getMessage());
        } catch (NoAnswerException e) {
            failed(String.valueOf(e.getMessage()));
        }
        return null;
    }

    /** The last check before the timeout has little time and can fail for that reason alone, so earlier findings are kept. */
    private void failed(String why) {
        obstacles = Stream.concat(Stream.of(Obstacle.passing(Cause.NOT_CHECKED, why)), found.stream())
                .toList();
    }
}
