// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.daemon.source.PartitionFailures;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An effect that failed for a reason that has a code. */
final class EffectFailure extends Exception {
    private static final long serialVersionUID = 1L;
    private static final Logger LOG = LoggerFactory.getLogger(PartitionActor.class);

    private final transient Failure failure;

    EffectFailure(FailureCode code, String detail) {
        super(code + ": " + detail);
        failure = new Failure(code, detail);
    }

    /** Maps any failure of an effect, and logs an unexpected one. */
    static Failure of(Throwable problem) {
        Failure failure = problem instanceof EffectFailure known ? known.failure() : PartitionFailures.of(problem);
        if (failure.code() == FailureCode.UNEXPECTED) {
            LOG.warn("an operation failed with an unexpected error; please report it", problem);
        }
        return failure;
    }

    Failure failure() {
        return failure;
    }
}
