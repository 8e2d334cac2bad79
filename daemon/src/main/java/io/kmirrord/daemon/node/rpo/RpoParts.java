// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.rpo;

import io.kmirrord.model.view.RecordValue;
import io.kmirrord.protocol.Backoff;
import io.kmirrord.statetopic.StateTopic;
import io.kmirrord.statetopic.StateWriter;
import java.util.Map;
import java.util.Optional;

/** Collaborators of this package, which closes none of them. */
public record RpoParts(StateTopic topic, StateWriter writer, int nodeId, Backoff backoff) {
    static final String UNWRITTEN = "RPO limit of mirror {}: failed to write an outcome: {}";

    Optional<RecordValue.Outcome> done(Map<String, String> details) {
        return Optional.of(new RecordValue.Outcome(true, "done", nodeId, System.currentTimeMillis(), details));
    }

    Optional<RecordValue.Outcome> failed(Exception problem) {
        return Optional.of(new RecordValue.Outcome(
                false, String.valueOf(problem.getMessage()), nodeId, System.currentTimeMillis(), Map.of()));
    }
}
