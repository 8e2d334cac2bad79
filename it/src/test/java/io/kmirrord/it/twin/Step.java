// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.twin;

import java.util.List;
import java.util.stream.Stream;

/** An operation, and the id of the broker that it applies to. */
record Step(Operation operation, int broker) {
    /** Parses a comma-separated list of steps, such as {@code LOW_DISK:2,REASSIGNMENT:2}. The default broker is 1. */
    static List<Step> parse(String steps) {
        return Stream.of(steps.split(",", -1))
                .map(step -> step.strip().split(":", 2))
                .map(parts -> new Step(Operation.valueOf(parts[0]), parts.length == 1 ? 1 : Integer.parseInt(parts[1])))
                .toList();
    }

    @Override
    public String toString() {
        return operation + ":" + broker;
    }
}
