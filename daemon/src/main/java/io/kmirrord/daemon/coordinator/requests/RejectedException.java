// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.requests;

import io.kmirrord.model.view.ComparisonCode;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Rejection;
import java.time.Duration;
import java.util.Objects;
import org.apache.kafka.common.errors.RetriableException;
import org.jspecify.annotations.Nullable;

/** Ends a request with an outcome that is not done. */
final class RejectedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String code;

    RejectedException(String code, String text) {
        super(text);
        this.code = code;
    }

    /** Returns the failure of a request to the source. */
    static RejectedException ofSource(@Nullable Throwable problem, Duration waited) {
        if (problem instanceof RetriableException) {
            return new RejectedException(ComparisonCode.UNREACHABLE.name(), String.valueOf(problem.getMessage()));
        }
        RecordValue.Outcome outcome = DiffOutcome.noSource(problem, waited);
        return new RejectedException(
                Objects.toString(Rejection.of(outcome.details()).code(), ""), outcome.message());
    }

    String code() {
        return code;
    }

    RecordValue.Outcome outcome() {
        return DiffOutcome.refused(code, String.valueOf(getMessage()));
    }
}
