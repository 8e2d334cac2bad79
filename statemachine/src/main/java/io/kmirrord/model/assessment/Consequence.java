// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.assessment;

/** The meaning of a finding for applications that use the destination, worst first. Reports group their findings by it. */
public enum Consequence {
    UNAVAILABLE("Not available on this cluster"),
    NOT_READY("Not ready to replicate or open"),
    SOURCE_CLOSED("Writes are rejected on the source"),
    DIFFERENT("Different from the source"),
    BEHIND("Recent records may be missing"),
    NOT_COMPARED("Not compared with the source"),
    SURROUNDINGS("Groups, configs or permissions may differ"),
    WEAKER("Less protected against failures");

    private final String heading;

    Consequence(String heading) {
        this.heading = heading;
    }

    /** Returns the heading of the group, without a full stop. */
    public String heading() {
        return heading;
    }
}
