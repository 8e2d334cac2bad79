// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.function.BooleanSupplier;

/**
 * Checks that a source which can read its standby again closes the topics of a failover (I31).
 *
 * @param standby the operator of the mirror that was failed over
 * @param topic the source's name of one of its topics
 */
record OneWriter(Operator standby, String source, String topic) {
    private static final String CLOSED = "this cluster rejects writes";
    private static final String OPEN = "both clusters accept writes";

    /**
     * A source that responded again before the daemons had decided may stay open. It must say so, and close after the printed consent.
     *
     * @param insisted whether the failover had that consent
     * @param accepts tries to write to the topic on the source
     */
    void check(boolean insisted, BooleanSupplier accepts) {
        Patience.until(Patience.CLAIM, () -> says(CLOSED) || says(OPEN));
        if (!insisted && says(OPEN)) {
            standby.run("failover", "--accept", Consents.SOURCE_RUNNING, "--yes");
            Patience.until(Patience.CLAIM, () -> says(CLOSED));
        }
        if (!says(CLOSED)) {
            standby.history().violation("after its failover, " + source + " does not report " + topic + " as closed");
        } else if (!Patience.until(Patience.CLAIM, () -> !accepts.getAsBoolean())) {
            standby.history().violation(source + " reports " + topic + " as closed, but accepts writes");
        }
    }

    private boolean says(String text) {
        JsonNode list = standby.of(source, "").report("list");
        return Operator.elements(list.path("unfinishedSwitchovers")).stream()
                .map(JsonNode::toString)
                .anyMatch(finding -> finding.contains(text) && finding.contains(topic));
    }
}
