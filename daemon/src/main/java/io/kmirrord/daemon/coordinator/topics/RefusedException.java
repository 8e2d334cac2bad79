// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.topics;

import io.kmirrord.daemon.coordinator.job.Refusal;
import io.kmirrord.statemachine.RefusalCode;
import java.util.Map;

/** Ends a job with a reason that is reported to the operator. */
final class RefusedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Refusal refusal;
    private final transient Map<String, String> details;

    RefusedException(Refusal refusal) {
        this(refusal, Map.of());
    }

    /** @param details of the outcome, for tools */
    RefusedException(Refusal refusal, Map<String, String> details) {
        super(refusal.text());
        this.refusal = refusal;
        this.details = details;
    }

    RefusedException(RefusalCode code, String text) {
        this(new Refusal(code, text));
    }

    Refusal refusal() {
        return refusal;
    }

    Map<String, String> details() {
        return details;
    }
}
