// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.plan;

import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StoredVerb;
import java.util.List;
import java.util.Map;

/**
 * Time, operator and id of an operation. Immutable.
 *
 * @param operationId unique
 * @param nowMs wall clock
 */
public record Stamp(String operationId, long nowMs, Operator operator) {

    /** Returns the stamp for a later step of the same operation. */
    public Stamp at(long laterMs) {
        return new Stamp(operationId, laterMs, operator);
    }

    /** Returns the record of the operation, which is written before it runs. */
    public StateRecord operation(String mirror, String verb, List<String> topics) {
        return new StateRecord(
                new RecordKey.Operation(mirror, operationId),
                new RecordValue.Operation(
                        verb,
                        topics,
                        operator.user(),
                        operator.host(),
                        operator.clientVersion(),
                        nowMs,
                        0,
                        StoredVerb.of(verb).filter(StoredVerb::isFailover).isPresent()));
    }

    /**
     * Returns the record of the operation's outcome.
     *
     * @param details such as those of {@link StopDetails} and {@link CutDetails}
     */
    public StateRecord outcome(String mirror, boolean done, String message, long atMs, Map<String, String> details) {
        return new StateRecord(
                new RecordKey.OperationOutcome(mirror, operationId),
                new RecordValue.Outcome(done, message, -1, atMs, details));
    }
}
