// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.report;

import io.kmirrord.cli.base.io.Durations;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import org.jspecify.annotations.Nullable;

/**
 * Reason why a partition is FAILED. Immutable.
 *
 * @param attempt 1 or more
 * @param maxAttempts after which an operator is needed
 * @param nextRetry in UTC; null if it is not retried
 * @param previousState the state that is resumed
 */
public record FailureReport(
        String code,
        String detail,
        int attempt,
        int maxAttempts,
        @Nullable String nextRetry,
        String previousState,
        String whatToDo) {

    /** Returns null for a state that is not a failure. */
    static @Nullable FailureReport of(String mirror, Recorded state, int maxAttempts) {
        var failure = state.failure();
        if (failure == null || state.state() != StateName.FAILED) {
            return null;
        }
        return new FailureReport(
                failure.code().name(),
                failure.detail(),
                state.attempt(),
                maxAttempts,
                state.nextRetryMs() < 0 ? null : Durations.utc(state.nextRetryMs()),
                state.resume().name(),
                failure.code().remedy(mirror));
    }

    /** Returns when the next retry is due. */
    public String retry() {
        return nextRetry == null
                ? "not retried automatically"
                : "attempt " + attempt + " of " + maxAttempts + ", next retry " + nextRetry;
    }
}
