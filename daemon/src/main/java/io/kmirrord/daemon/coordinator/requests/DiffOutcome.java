// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.requests;

import io.kmirrord.daemon.source.PartitionFailures;
import io.kmirrord.model.diff.DiffAnswer;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.view.ComparisonCode;
import io.kmirrord.model.view.RecordValue.Outcome;
import io.kmirrord.model.view.Rejection;
import io.kmirrord.statemachine.decision.Failure;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Report of a comparison. Pure; its writer fills in nodes and times. */
final class DiffOutcome {
    private DiffOutcome() {}

    /** @param details of {@link io.kmirrord.model.codec.DiffCodec} */
    static Outcome done(DiffAnswer found, Map<String, String> details) {
        long unintended =
                found.differences().stream().filter(one -> !one.intended()).count();
        return new Outcome(
                true,
                Plural.of(unintended, "difference") + ", "
                        + Plural.of(found.unread().size(), "part") + " could not be read",
                -1,
                0,
                details);
    }

    /**
     * Returns the outcome for a source that does not respond.
     *
     * @param waited the time spent waiting for its response
     */
    static Outcome noSource(@Nullable Throwable problem, Duration waited) {
        if (problem instanceof TimeoutException) {
            return refused(ComparisonCode.UNREACHABLE.name(), "no response within " + waited.toMillis() + " ms");
        }
        Failure failure = PartitionFailures.of(problem == null ? new IllegalStateException("no answer") : problem);
        String code = switch (failure.code()) {
            case SOURCE_UNREACHABLE -> ComparisonCode.UNREACHABLE.name();
            case SOURCE_UNAUTHORIZED, SOURCE_UNAUTHENTICATED -> ComparisonCode.DENIED.name();
            default -> failure.code().name();
        };
        return refused(code, failure.detail());
    }

    static Outcome refused(String code, String text) {
        return new Outcome(false, text, -1, 0, new Rejection(code).details());
    }
}
